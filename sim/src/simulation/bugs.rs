//! The known bugs of a simulated ensemble, used for teaching and to test the invariant checker.
//!
//! The core's [table](zablab_core::injected_bugs::Bug) defines them. Most change a decision in the
//! server, and some change the simulated disk or the handling of its errors. Failures that any real
//! disk or network can have are modeled as faults instead ([`crate::Fault`]).

use std::str::FromStr;

use zablab_core::injected_bugs::{self, Bugs};

pub use crate::compat::bug_ids::BugId as Bug;
#[doc(hidden)]
pub use crate::compat::bugs::*;

/// The bugs of a run. The id of a bug, such as `M56`, parses as the set of only that bug.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Hash)]
pub struct BugSet(Bugs);

impl BugSet {
    /// All injectable bugs.
    pub const ALL: BugSet = BugSet(Bugs::ALL);

    /// Returns the bugs that are in either set.
    #[must_use]
    pub fn union(self, other: BugSet) -> BugSet {
        BugSet(self.0.union(other.0))
    }

    /// Iterates over the ids of all bugs in the set, in order.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        self.0.iter().map(injected_bugs::Bug::id)
    }

    /// Returns true if the set contains `bug`.
    pub(crate) fn has_bug(self, bug: injected_bugs::Bug) -> bool {
        self.0.has(bug)
    }

    /// Returns true if these bugs change the order in which votes are compared.
    pub(crate) fn reorders_votes(self) -> bool {
        self.0.iter().any(injected_bugs::Bug::reorders_votes)
    }
}

impl From<Bugs> for BugSet {
    fn from(bugs: Bugs) -> BugSet {
        BugSet(bugs)
    }
}

impl From<BugSet> for Bugs {
    fn from(set: BugSet) -> Bugs {
        set.0
    }
}

impl FromStr for BugSet {
    type Err = UnknownBug;

    fn from_str(name: &str) -> Result<BugSet, UnknownBug> {
        match injected_bugs::Bug::from_id(name) {
            Some(bug) => Ok(BugSet(Bugs::NONE.with(bug))),
            None => Err(UnknownBug { name: name.to_owned() }),
        }
    }
}

/// The error returned when parsing an unknown bug id.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("unknown bug {name:?}; expected one of {}", all_bug_names())]
pub struct UnknownBug {
    /// The unknown id.
    pub name: String,
}

fn all_bug_names() -> String {
    BugSet::ALL.names().collect::<Vec<_>>().join(", ")
}
