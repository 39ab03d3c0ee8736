//! Single-decree Paxos: proposer, acceptor, learner and reader in one sans-IO process.
//!
//! Each process can take any combination of [`Roles`], and together they choose one value. The
//! interface follows [`crate::process`]: each input produces effects and events, and actions that
//! depend on a write are deferred until [`Input::Persisted`]. Messages are datagrams and may be
//! lost, duplicated or delayed.
//!
//! | Module | Contents |
//! | --- | --- |
//! | `node` | the process: input dispatch and persistence |
//! | `proposal` | ballots, values and proposals |
//! | `acceptor` | the rules for promising and accepting |
//! | `proposer` | proposal attempts with unique ballots, and retries |
//! | `learner` | detection of the chosen value |
//! | `reader` | quorum reads with read repair |
//! | `message`, `record` | the wire and disk formats |
//!
//! Multi-Paxos, leader election and membership changes are deliberately omitted. ZooKeeper uses
//! Zab; this module exists for comparison. Source: Lamport, "Paxos Made Simple" (2001), sections
//! 2.2 to 2.4, without the distinguished proposer of section 3. The term "ballot" is from "The
//! Part-Time Parliament" (1998).

mod acceptor;
mod learner;
pub mod message;
mod node;
mod proposal;
mod proposer;
mod reader;
pub mod record;
#[cfg(test)]
mod tests;

use alloc::vec::Vec;
use bytes::Bytes;

use crate::reason::Diagnostic;
use crate::types::{ServerId, WriteSeq};

pub use node::Paxos;
pub use proposal::{Ballot, Proposal, Value};
pub use proposer::Stage;
pub use reader::ReadStatus;

/// The Paxos roles that a process performs.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub struct Roles {
    /// Whether the process proposes values.
    pub proposer: bool,
    /// Whether the process is an acceptor. A value is chosen once a majority of acceptors accept
    /// it.
    pub acceptor: bool,
    /// Whether acceptors report their accepted proposals to the process.
    pub learner: bool,
    /// Whether the process can query the acceptors for the chosen value.
    pub reader: bool,
}

/// The state that a process must persist across crashes; see [`record`].
#[derive(Clone, PartialEq, Eq, Hash, Default, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct DurableState {
    /// The highest round that the proposer has used.
    pub round: u32,
    /// The highest ballot that the acceptor has promised.
    pub promised: Option<Ballot>,
    /// The last proposal that the acceptor accepted.
    pub accepted: Option<Proposal>,
}

/// The static configuration of a Paxos process.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct PaxosConfig {
    /// The id of this process.
    pub me: ServerId,
    /// The roles of this process.
    pub roles: Roles,
    /// The ids of all acceptors, which may include this process.
    pub acceptors: Vec<ServerId>,
    /// The ids of all learners, which may include this process.
    pub learners: Vec<ServerId>,
}

/// An input to a Paxos process.
#[derive(Clone, Debug)]
pub enum Input {
    /// Starts the process. Must be the first input.
    Start,
    /// A datagram was received. Invalid messages are dropped.
    Datagram {
        /// The sender.
        from: ServerId,
        /// The datagram's payload.
        bytes: Bytes,
    },
    /// All writes up to and including `through` are durable.
    Persisted {
        /// The sequence number of the last durable write.
        through: WriteSeq,
    },
    /// A write failed. Failed writes are never retried.
    PersistFailed {
        /// The sequence number of the failed write.
        ticket: WriteSeq,
        /// The operating system's error message.
        error: Diagnostic,
    },
    /// The process's deadline has been reached.
    Tick,
    /// A command from the user.
    Ask(PaxosCommand),
}

/// A user command for a Paxos process. Ignored if it does not fit the process's role or state.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum PaxosCommand {
    /// Runs both phases, retrying with higher ballots and exponential backoff until a majority has
    /// accepted some value.
    Propose {
        /// The preferred value.
        value: Value,
    },
    /// Runs phase 1 once. An explicit round must be higher than any that this proposer has used.
    Prepare {
        /// The round to use, or `None` for the next round not known to be taken.
        round: Option<u32>,
        /// The preferred value.
        value: Value,
    },
    /// Runs phase 2, if a majority has promised.
    Accept,
    /// Reads the chosen value from the acceptors.
    Read,
}

/// An action that a Paxos process requests from its driver.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Effect {
    /// Send a datagram.
    Datagram {
        /// The recipient, which is never the sending process.
        to: ServerId,
        /// The datagram's payload.
        bytes: Bytes,
    },
    /// Replace the persisted state, after all earlier writes.
    Persist {
        /// The sequence number of the write, which increases by one each time.
        ticket: WriteSeq,
        /// The state to persist.
        state: DurableState,
        /// Whether to fsync before reporting completion. False only under bug injection.
        sync: bool,
    },
    /// Stop the process permanently.
    Halt {
        /// A description of the cause.
        why: Diagnostic,
    },
}

/// A snapshot of a Paxos process's state.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct PaxosView {
    /// The id of the process.
    pub me: ServerId,
    /// The highest ballot that the acceptor has promised, even if not yet durable.
    pub promised: Option<Ballot>,
    /// The last proposal that the acceptor accepted, even if not yet durable.
    pub accepted: Option<Proposal>,
    /// The proposer's current stage.
    pub stage: Stage,
    /// The proposer's current ballot, if any.
    pub ballot: Option<Ballot>,
    /// The proposal that the proposer has sent or would send now. `None` until a majority has
    /// promised.
    pub proposal: Option<Proposal>,
    /// The acceptors that have promised (in phase 1) or accepted (in phase 2) the current ballot.
    pub counted: Vec<ServerId>,
    /// The chosen value, if this process has learned it.
    pub learned: Option<Value>,
    /// The status of the current read.
    pub reading: ReadStatus,
    /// The acceptors that have replied to the current read.
    pub answered: Vec<ServerId>,
    /// The number of acceptors that form a majority.
    pub need: u32,
}
