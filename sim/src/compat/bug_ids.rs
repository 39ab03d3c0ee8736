//! The released enum of bug ids, as a view of the core's table of known bugs.
//!
//! Nothing here changes when a bug is added.

use std::fmt;
use std::str::FromStr;

use zablab_core::injected_bugs::{Bug, Bugs, InjectedBugs};
use zablab_core::paxos::PaxosRules;

use crate::bugs::{BugSet, UnknownBug};

macro_rules! bug_ids {
    ($($id:ident)*) => {
        /// The id of a [known bug](zablab_core::injected_bugs::Bug) up to M55. Parse a [`BugSet`]
        /// to inject any bug by its id.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
        pub enum BugId {
            $(#[doc = concat!("The bug ", stringify!($id), ".")] $id,)*
        }

        impl BugId {
            /// All variants.
            pub const ALL: &'static [BugId] = &[$(BugId::$id),*];

            /// Returns the bug's id, such as `M01`.
            pub fn name(self) -> &'static str {
                match self {
                    $(BugId::$id => stringify!($id),)*
                }
            }
        }
    };
}

bug_ids! {
    M01 M02 M03 M04 M05 M06 M07 M08 M09 M10 M11 M12 M13 M14 M15 M16 M17 M18 M18c M19 M20 M21 M22
    M23 M24 M24b M25 M26 M27 M28 M29 M30 M31 M32 M33 M34 M35 M36 M37 M38 M39 M40 M41 M42 M43 M44
    M45 M46 M47 M48 M49 M50 M51 M52 M53 M54 M55
}

impl From<BugId> for Bug {
    fn from(id: BugId) -> Bug {
        Bug::from_id(id.name()).expect("the table keeps every released id")
    }
}

impl fmt::Display for BugId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

impl FromStr for BugId {
    type Err = UnknownBug;

    fn from_str(name: &str) -> Result<BugId, UnknownBug> {
        let found = BugId::ALL.iter().find(|id| id.name().eq_ignore_ascii_case(name));
        found.copied().ok_or_else(|| UnknownBug { name: name.to_owned() })
    }
}

impl BugSet {
    /// Returns this set with `bug` added.
    #[must_use]
    pub fn with(self, bug: BugId) -> BugSet {
        Bugs::from(self).with(bug.into()).into()
    }

    /// Returns true if the set contains `bug`.
    pub fn contains(self, bug: BugId) -> bool {
        self.has_bug(bug.into())
    }

    /// Iterates over the bugs up to M55 in the set, ordered by id.
    pub fn iter(self) -> impl Iterator<Item = BugId> {
        self.names().filter_map(|name| name.parse().ok())
    }

    /// Returns the server behavior flags that inject these bugs.
    pub fn to_injected_bugs(self) -> InjectedBugs {
        Bugs::from(self).into()
    }

    /// Returns the Paxos behavior flags that inject these bugs.
    pub fn paxos_rules(self) -> PaxosRules {
        Bugs::from(self).into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_released_id_selects_its_row() {
        for &id in BugId::ALL {
            let set = BugSet::default().with(id);
            assert!(set.contains(id));
            assert_eq!(Vec::from_iter(set.names()), [id.name()]);
        }
        assert_eq!(Vec::from_iter(BugSet::ALL.iter()), BugId::ALL);
    }
}
