//! The bugs that are injected into one server.

use core::ops::Deref;

use super::InjectedBugs;
use super::set::Bugs;
use super::table::Bug;

/// The bugs of one server. Dereferences to the [`InjectedBugs`] that released functions take.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct ActiveBugs {
    bugs: Bugs,
    switches: InjectedBugs,
}

impl ActiveBugs {
    /// Combines the bugs that `switches` select with `others`, which need not have a switch.
    pub(crate) fn new(switches: InjectedBugs, others: Bugs) -> ActiveBugs {
        ActiveBugs { bugs: Bugs::from(switches).union(others), switches }
    }

    /// Returns whether `bug` is injected.
    #[inline(always)]
    pub(crate) fn has(&self, bug: Bug) -> bool {
        self.bugs.has(bug)
    }
}

impl From<InjectedBugs> for ActiveBugs {
    fn from(switches: InjectedBugs) -> ActiveBugs {
        ActiveBugs::new(switches, Bugs::NONE)
    }
}

impl Deref for ActiveBugs {
    type Target = InjectedBugs;

    fn deref(&self) -> &InjectedBugs {
        &self.switches
    }
}
