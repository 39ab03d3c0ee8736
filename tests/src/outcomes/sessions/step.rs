//! The steps of a sequence with sessions, and their text in a transcript.

use std::fmt;
use std::time::Duration;

use zablab_harness::Fault;

use super::Owner;
use crate::outcomes::step::{Step, list};

/// An action after which the servers and the clients settle.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SessionStep {
    /// Each client opens a session and creates its ephemeral znode.
    Open(Vec<Owner>),
    /// Each client closes its session.
    Close(Vec<Owner>),
    /// Injects a fault that lasts until a later step repairs it.
    Lasting(Fault, u16),
    /// Injects a fault, and repairs it after this time.
    Temporary(Fault, Vec<u16>, Duration),
    /// Starts servers, repairs a fault, or writes.
    Plain(Step),
}

/// Returns the action that ends `fault`.
///
/// # Panics
/// Panics if no sequence contains the fault.
pub(super) fn repair(fault: Fault) -> Fault {
    match fault {
        Fault::Crash => Fault::Start,
        Fault::Pause => Fault::Resume,
        Fault::Firewall(_) => Fault::Heal,
        Fault::SlowDisk(_) => Fault::SlowDisk(Duration::ZERO),
        _ => panic!("a sequence cannot contain {fault}"),
    }
}

impl fmt::Display for SessionStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SessionStep::Open(owners) => write!(f, "open {}", list(owners)),
            SessionStep::Close(owners) => write!(f, "close {}", list(owners)),
            SessionStep::Lasting(fault, id) => Step::Inject(*fault, vec![*id]).fmt(f),
            SessionStep::Temporary(fault @ Fault::SlowDisk(latency), ids, duration) => {
                write!(f, "{fault} {} {latency:?} for {duration:?}", list(ids))
            }
            SessionStep::Temporary(fault, ids, duration) => {
                write!(f, "{fault} {} for {duration:?}", list(ids))
            }
            SessionStep::Plain(step) => step.fmt(f),
        }
    }
}
