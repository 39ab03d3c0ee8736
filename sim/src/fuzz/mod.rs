//! The schedule fuzzer. Each seed determines one run of an ensemble under load and faults.
//!
//! A schedule has a fault phase and a healing phase. In the healing phase all faults are repaired
//! and the ensemble must recover: one leader, every server serving, and every acknowledged write on
//! every server. All invariants are checked after every step. Only faults that a correct ensemble
//! must survive are injected: a quorum of voters always keeps its synced data and its member list.
//!
//! [`shrink()`] minimizes a failing schedule. The method follows swarm testing (Groce et al., 2012)
//! and TigerBeetle's simulator.

mod backlogs;
mod coverage;
mod execution;
mod fault_names;
pub(crate) mod fault_phase;
pub(crate) mod healing;
mod incidents;
mod portable_step;
mod random;
mod reconnects;
mod remedies;
mod rolling_restart;
pub(crate) mod schedule;
pub(crate) mod shrink;
mod site_faults;
mod standalone;
mod swarm;
mod targets;
mod voter_wipes;
mod workload;

use std::fmt;

use zablab_core::config::Defaults;
use zablab_core::types::ServerId;

pub use coverage::{Coverage, FaultSet, Kind, WIPE_VOTER};
pub(crate) use coverage::{DATA_SIZE, unexpected_stop};
pub use fault_names::fault_aliases;
pub use fault_phase::{FuzzReport, run, run_with_requests, run_with_settings};
pub(crate) use portable_step::PortableStep;
pub use schedule::Schedule;
pub use shrink::{ShrinkResult, shrink};

use crate::invariants::Violation;
use zablab_core::injected_bugs::Bugs;

/// The parameters of a fuzzer run. Equal parameters produce identical runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FuzzParams {
    /// The number of servers, including observers. With an even seed, a single one is standalone.
    pub servers: u32,
    /// The seed for all random choices.
    pub seed: u64,
    /// The bugs injected into the servers.
    pub bugs: Bugs,
    /// The enabled faults.
    pub faults: FaultSet,
    /// The servers' defaults.
    pub defaults: Defaults,
}

/// The ways in which a run can fail.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Failure {
    /// An invariant was violated.
    Broken(Violation),
    /// A server stopped, and no injected fault explains it.
    Gone {
        /// The server that stopped.
        server: ServerId,
        /// The reason that the server reported.
        why: String,
    },
    /// The ensemble did not recover in time after all faults were repaired.
    Stuck {
        /// The timeout in simulated milliseconds.
        waited_ms: u64,
        /// A description of the unmet recovery condition.
        missing: String,
    },
    /// An acknowledged write is missing.
    Lost {
        /// The server that lacks the znode.
        server: ServerId,
        /// The path of the missing znode.
        path: String,
    },
}

impl Failure {
    /// Returns the id of the violated invariant, or a one-word name for any other failure.
    pub fn name(&self) -> &'static str {
        match self {
            Failure::Broken(violation) => violation.invariant.id(),
            Failure::Gone { .. } => "gone",
            Failure::Stuck { .. } => "stuck",
            Failure::Lost { .. } => "lost",
        }
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Failure::Broken(violation) => write!(f, "{violation}"),
            Failure::Gone { server, why } => {
                write!(f, "server {server} stopped unexpectedly: {why}")
            }
            Failure::Stuck { waited_ms, missing } => {
                write!(f, "the ensemble did not recover within {waited_ms} ms: {missing}")
            }
            Failure::Lost { server, path } => {
                write!(f, "acknowledged znode {path} is missing on server {server}")
            }
        }
    }
}
