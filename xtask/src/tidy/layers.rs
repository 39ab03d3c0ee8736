//! The floor plan: which module of the core and of the simulator may import which.

use std::path::Path;

use super::Problem;
use super::house::{House, Module, module};
use crate::shell::Result;

/// The modules of a crate from the bottom to the top: each imports only what stands before it. One
/// that is named on its own is not meant by the name of the module around it.
const PLANS: [(&str, &str); 2] = [
    (
        "core/src",
        "limits sorted prng types json policy txn quorum config wire recent tree conn_map storage \
         paxos::proposal trace process client election view request server standalone zab peer \
         streams endpoint quorum_auth paxos recipes",
    ),
    (
        "sim/src",
        "fingerprint clock bugs datagram op names fault step agenda disk chooser client paxos given trace link \
         invariants io node world timeline formats::json script formats::zlab script::run \
         script::recording reel formats fuzz check lab typescript",
    ),
];

/// Every import that goes up, and every module without a place.
pub fn check(root: &Path) -> Result<Vec<Problem>> {
    let mut problems = Vec::new();
    for (folder, plan) in PLANS {
        problems.extend(climbers(&House::read(root, folder)?, plan));
    }
    Ok(problems)
}

fn climbers(house: &House, plan: &str) -> Vec<Problem> {
    let plan: Vec<Module> = plan.split_whitespace().map(module).collect();
    let floor = |module: &Module| {
        let around = plan.iter().enumerate().filter(|(_, entry)| module.starts_with(entry));
        around.max_by_key(|(_, entry)| entry.len()).map(|(floor, _)| floor)
    };
    let mut problems = Vec::new();
    // The root only says what there is.
    for (importer, paths) in house.imports.iter().filter(|(importer, _)| !importer.is_empty()) {
        let path = house.files[importer].clone();
        let Some(own) = floor(importer) else {
            let what = format!("{} has no place in the floor plan", importer.join("::"));
            problems.push(Problem { path, line: 0, what });
            continue;
        };
        for home in paths.iter().filter_map(|path| house.home(path)) {
            if floor(home).is_some_and(|floor| floor > own) {
                let what = format!("imports {}, which is above it", home.join("::"));
                problems.push(Problem { path: path.clone(), line: 0, what });
            }
        }
    }
    problems.dedup();
    problems
}

#[cfg(test)]
mod tests {
    use super::*;

    fn problems(plan: &str, files: &[(&str, &str)]) -> Vec<String> {
        climbers(&House::of(files), plan).iter().map(Problem::to_string).collect()
    }

    #[test]
    fn an_import_may_only_go_down() {
        let files = [("a", ""), ("b", "use crate::a::A;\n"), ("b::c", "use super::B;\n")];
        assert_eq!(problems("a b", &files), Vec::<String>::new());
        assert_eq!(problems("b a", &files), ["b: imports a, which is above it"]);
        assert_eq!(problems("a", &files[..2]), ["b: b has no place in the floor plan"]);
    }

    #[test]
    fn a_part_of_a_module_may_have_a_floor_of_its_own() {
        let files = [("a", ""), ("a::b", ""), ("c", "use crate::a::b::B;\n")];
        assert!(problems("a::b c a", &files).is_empty());
        assert_eq!(problems("c a", &files).len(), 1);
    }
}
