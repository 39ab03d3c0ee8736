//! Chooses the ensemble and the faults with which `fuzz` searches for injected bugs.
//!
//! Most bugs show within a few schedules of the default search. The others need more servers, or an
//! order of faults that only an incident produces, and their rows in the core's table say so. A
//! test finds every detectable bug with the search that is chosen here.

use zablab_core::injected_bugs::{Bug, Bugs, Definition};

/// Returns the largest number of servers that one of these bugs needs.
pub(crate) fn servers_for(bugs: Bugs) -> u32 {
    let needed = definitions(bugs).map(|bug| bug.search_servers);
    needed.max().unwrap_or(Definition::DEFAULT_SEARCH_SERVERS)
}

/// Returns the faults that show these bugs, as a value of `--faults`.
pub(crate) fn faults_for(bugs: Bugs) -> String {
    let mut names = Vec::new();
    for name in definitions(bugs).flat_map(|bug| bug.search_faults.split(',')) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    if names.is_empty() { Definition::DEFAULT_SEARCH_FAULTS.to_owned() } else { names.join(",") }
}

/// Returns the reason why no schedule fails because of this bug alone, if that is so.
pub(crate) fn why_undetectable(id: &str) -> Option<&'static str> {
    Bug::from_id(id)?.definition().undetectable
}

fn definitions(bugs: Bugs) -> impl Iterator<Item = &'static Definition> {
    bugs.iter().map(Bug::definition)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bugs(names: &[&str]) -> Bugs {
        let each = names.iter().map(|name| name.parse::<Bugs>().expect("a known bug"));
        each.fold(Bugs::default(), Bugs::union)
    }

    #[test]
    fn several_bugs_get_the_largest_ensemble_and_the_faults_of_each() {
        assert_eq!(servers_for(bugs(&["M12", "M49"])), 5);
        assert_eq!(faults_for(bugs(&[])), "all");
        assert_eq!(faults_for(bugs(&["M32", "M33"])), "all");
        assert_eq!(faults_for(bugs(&["M12", "M32", "M51"])), "catch-up,all,client-races");
    }
}
