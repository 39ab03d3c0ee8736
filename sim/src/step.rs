//! The names of what may happen next.
//!
//! A step names what it acts on, never its place in a list, so that a recorded schedule keeps its
//! meaning when steps are taken out of it. Not here: when a step is due (see [`crate::agenda`]).

use std::sync::Arc;

use zablab_core::paxos::Ask;
use zablab_core::types::ServerId;

use crate::fault::Fault;
use crate::names::{ClientId, Host, LaneId};
use crate::op::ClientOp;

/// One thing that may happen next.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
pub enum Step {
    /// The first item on a lane arrives: a message, or news of the connection itself.
    Deliver {
        /// Where it travels.
        lane: LaneId,
        /// Its number on that lane.
        seq: u64,
    },
    /// The transport gives a connection up: what it sent on a cut lane was not acknowledged for
    /// too long. The sender learns it now, the receiver when the cut is healed.
    GiveUp {
        /// The lane that is cut.
        lane: LaneId,
    },
    /// The earliest timer of a server or client fires.
    Tick {
        /// The host.
        host: Host,
    },
    /// The disk has finished the batch of writes (or the reload) that is under way.
    CompleteIo {
        /// Whose disk.
        server: ServerId,
    },
    /// The background snapshot that is under way is durable.
    CompleteSnapshot {
        /// Whose disk.
        server: ServerId,
    },
    /// The next of the faults that were planned before happens, such as random trouble.
    Planned,
    /// A client is asked to do something.
    Act {
        /// Which client.
        client: ClientId,
        /// What it shall do.
        op: Arc<ClientOp>,
    },
    /// Something breaks, or is mended.
    Fault(Fault),
    /// Time passes, but not past what is due next: whoever acts between two steps does so at his
    /// own moment.
    Wait {
        /// How long, in microseconds.
        us: u64,
    },
    /// A Paxos process is asked for something.
    Ask {
        /// The server.
        server: ServerId,
        /// What it shall do.
        ask: Arc<Ask>,
    },
}
