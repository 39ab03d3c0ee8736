//! Selects the fuzzer's faults by name. A fault that scripts also have is named by its keyword.

use std::str::FromStr;

use super::coverage::{FaultSet, Kind};
use crate::legacy::keywords::current_fault_name;
use crate::script::syntax::actions::PART_OF;
use crate::script::syntax::fault_budget::is_action_keyword;

/// The error returned for a name that selects none of the fuzzer's faults.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}; expected one of everything, all, none, {}", rejection(.name), all_fault_names())]
pub struct UnknownFault {
    /// The rejected name.
    pub name: String,
}

/// Iterates over the script keywords that select faults of another name, each with those faults.
pub fn fault_aliases() -> impl Iterator<Item = (&'static str, &'static str)> {
    PART_OF.iter().copied()
}

impl FromStr for FaultSet {
    type Err = UnknownFault;

    /// Parses a comma-separated list of fault names, `everything`, `all` or `none`.
    fn from_str(list: &str) -> Result<FaultSet, UnknownFault> {
        let mut faults = FaultSet::NONE;
        for name in list.split(',') {
            faults = faults.union(match name {
                "everything" => FaultSet::EVERYTHING,
                "all" => FaultSet::ALL,
                "none" => FaultSet::NONE,
                _ => faults_named(name)?,
            });
        }
        Ok(faults)
    }
}

/// Returns the faults that a current or legacy name selects.
fn faults_named(name: &str) -> Result<FaultSet, UnknownFault> {
    let current = current_fault_name(name);
    if let Some(fault) = Kind::faults().find(|fault| name_of(*fault) == current) {
        return Ok(FaultSet::NONE.with(fault));
    }

    match fault_aliases().find(|(keyword, _)| *keyword == current) {
        Some((_, faults)) => faults.parse(),
        None => Err(UnknownFault { name: name.to_owned() }),
    }
}

fn rejection(name: &str) -> String {
    let is_word = name.starts_with(char::is_alphabetic)
        && name.chars().all(|c| c.is_ascii_alphabetic() || c == '-');
    if is_word && is_action_keyword(current_fault_name(name)) {
        format!("the fuzzer cannot inject the script action {name:?} as a separate fault")
    } else {
        format!("unknown fault {name:?}")
    }
}

fn all_fault_names() -> String {
    let aliases = fault_aliases().map(|(keyword, _)| keyword);
    Kind::faults().map(name_of).chain(aliases).collect::<Vec<_>>().join(", ")
}

fn name_of(fault: Kind) -> &'static str {
    current_fault_name(fault.label())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::syntax::actions::traits::ActionCategory;
    use crate::script::syntax::actions::{FORMS, TRAITS};

    /// The faults that affect only datagrams.
    const NOT_SELECTABLE: [&str; 2] = ["duplicate", "forge"];

    #[test]
    fn every_script_keyword_selects_a_fault_or_is_refused_as_a_script_action() {
        for (word, traits) in FORMS.iter().map(|form| form.word).zip(TRAITS) {
            let faults = word.parse::<FaultSet>().map_err(|error| error.to_string());
            let is_selectable = fault_aliases().any(|(keyword, _)| keyword == word)
                || (traits.category == ActionCategory::Fault && !NOT_SELECTABLE.contains(&word));
            if !is_selectable {
                assert!(faults.expect_err(word).starts_with("the fuzzer cannot inject"), "{word}");
            } else {
                assert!(
                    faults.is_ok(),
                    "`{word}` needs `part_of` in its row, or a fault of that name"
                );
            }
        }
    }

    #[test]
    fn a_keyword_selects_the_same_faults_as_their_released_names() {
        for (keyword, released) in [
            ("wipe", "wipe-disk"),
            ("isolate", "cut"),
            ("block-port", "firewall"),
            ("copy-disk", "mistakes"),
            ("chaos", "crash,pause,cut"),
        ] {
            let expected: FaultSet = released.parse().expect(released);
            assert_eq!(keyword.parse(), Ok(expected), "{keyword}");
        }
    }

    #[test]
    fn other_names_are_unknown() {
        for name in ["wip", "", "1", "-", "crash 1"] {
            let error = name.parse::<FaultSet>().expect_err(name).to_string();
            assert!(error.starts_with("unknown fault") && error.contains(" wipe, "), "{error}");
        }
    }
}
