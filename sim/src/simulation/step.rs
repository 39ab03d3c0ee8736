//! The steps of a simulation.
//!
//! A step identifies its target by id and never by queue position, so a recorded schedule stays
//! valid when steps are removed from it. Due times are in [`crate::simulation::event_queue`].

use std::sync::Arc;

use zablab_core::paxos::PaxosCommand;
use zablab_core::types::ServerId;

use crate::simulation::fault::{Fault, ServerSet};
use crate::simulation::ids::{ClientId, HalfConnectionId, Host};
use crate::simulation::op::ClientOp;

/// One atomic step of a simulation.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub enum Step {
    /// Delivers the first segment of a half-connection, or a datagram.
    Deliver {
        /// The half-connection that carries the segment.
        lane: HalfConnectionId,
        /// The segment's sequence number on that half-connection.
        seq: u64,
    },
    /// Aborts a connection whose data on a blocked link went unacknowledged for too long. The
    /// sender is notified immediately, and the receiver after the link is healed.
    GiveUp {
        /// The blocked half-connection.
        lane: HalfConnectionId,
    },
    /// Fires the earliest timer of a server or client.
    Tick {
        /// The owner of the timer.
        host: Host,
    },
    /// Completes the write batch or read in progress on a server's disk.
    CompleteIo {
        /// The server that owns the disk.
        server: ServerId,
    },
    /// Completes the background snapshot in progress.
    CompleteSnapshot {
        /// The server that is writing the snapshot.
        server: ServerId,
    },
    /// Injects the next scheduled fault: a random one, or the repair of a temporary one.
    Planned,
    /// Performs a client operation.
    Act {
        /// The client that performs the operation.
        client: ClientId,
        /// The operation to perform.
        op: Arc<ClientOp>,
    },
    /// Injects a fault or a repair.
    Fault(Fault),
    /// Injects a crash, power failure, pause or partition, and schedules its repair as a
    /// [`Step::Planned`].
    TemporaryFault {
        /// The fault to inject.
        fault: Fault,
        /// The duration in microseconds.
        us: u64,
    },
    /// Advances time, but not past the next due step, so that a user action can happen between two
    /// steps.
    Wait {
        /// The duration in microseconds.
        us: u64,
    },
    /// Sends a command to a Paxos process.
    Ask {
        /// The id of the process.
        server: ServerId,
        /// The command to execute.
        ask: Arc<PaxosCommand>,
    },
    /// Has a Paxos proposer run one phase with some of the acceptors.
    AskPhase {
        /// The id of the proposer.
        server: ServerId,
        /// `Prepare` or `Accept`.
        ask: Arc<PaxosCommand>,
        /// The acceptors that get the request.
        to: ServerSet,
    },
}

impl Step {
    /// Returns the step that injects `fault`, for `duration_us` if that is set.
    pub(crate) fn fault_for(fault: Fault, duration_us: Option<u64>) -> Step {
        duration_us.map_or(Step::Fault(fault), |us| Step::TemporaryFault { fault, us })
    }

    /// Returns the fault that this step injects, unless the step is a scheduled one.
    pub fn fault(&self) -> Option<Fault> {
        match *self {
            Step::Fault(fault) | Step::TemporaryFault { fault, .. } => Some(fault),
            _ => None,
        }
    }
}

impl From<Fault> for Step {
    fn from(fault: Fault) -> Step {
        Step::Fault(fault)
    }
}
