//! The simulation trace: the core's events plus the simulator's own.
//!
//! The core's events are defined in [`zablab_core::trace`]. This module adds those that no server
//! observes, such as message transit, crashes and client calls.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use zablab_core::client::CallId;
use zablab_core::paxos::Value;
use zablab_core::recipes::Notice;
use zablab_core::trace::Event;
use zablab_core::types::{MonoTime, Path, ServerId, SessionId, WriteSeq, Zxid};
use zablab_core::wire::client::{EventType, OpCode};

use crate::client::Outcome;
use crate::ids::{HalfConnectionId, Host};
use crate::op::ClientOp;
use crate::simulation::data_size::SnapshotWork;
use crate::simulation::fault::{CrashOutcome, Fault};
use crate::simulation::port_hosts::stored_fault;

/// One event in the trace of a run.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[non_exhaustive]
pub struct TraceEvent {
    /// The 0-based index of the event in the run.
    pub seq: u64,
    /// The global time of the event.
    pub at: MonoTime,
    /// The host of the event, or `None` if it concerns no single host.
    pub host: Option<Host>,
    /// The kind of event and its data.
    pub what: EventKind,
}

/// The kind of a trace event, with its data.
#[derive(Clone, PartialEq, Eq, Debug, Hash, Serialize, Deserialize)]
#[serde(tag = "event")]
#[non_exhaustive]
pub enum EventKind {
    /// A fault was injected or repaired.
    FaultInjected(#[serde(with = "stored_fault")] Fault),
    /// A server started from its disk.
    Started {
        /// Descriptions of the actions that recovery took.
        notes: Vec<String>,
    },
    /// A server refused to start from its disk.
    StartRefused {
        /// The error message.
        why: String,
    },
    /// A server crashed.
    Crashed {
        /// The unsynced writes that survived.
        keep: CrashOutcome,
        /// The number of lost content and directory changes.
        lost: u32,
    },
    /// A server halted itself.
    Stopped {
        /// The reason for halting.
        why: String,
    },
    /// A disk made a batch of writes durable.
    DiskSynced {
        /// The last write of the batch.
        through: WriteSeq,
    },
    /// A disk sync failed.
    DiskFailed {
        /// The first write of the batch.
        ticket: WriteSeq,
    },
    /// A disk rejected an invalid operation.
    DiskRefused {
        /// The sequence number of the rejected operation.
        ticket: WriteSeq,
        /// The error message.
        why: String,
    },
    /// A disk made a snapshot durable.
    SnapshotWritten {
        /// The zxid of the snapshot.
        zxid: Zxid,
    },
    /// A message was sent.
    MessageSent {
        /// The half-connection that carries the message.
        lane: HalfConnectionId,
        /// The message's sequence number on that half-connection.
        #[serde(rename = "number")]
        seq: u64,
        /// The receiver.
        to: Host,
        /// The message size in bytes.
        bytes: u64,
    },
    /// A message was delivered.
    MessageDelivered {
        /// The half-connection that carried the message.
        lane: HalfConnectionId,
        /// The message's sequence number on that half-connection.
        #[serde(rename = "number")]
        seq: u64,
        /// The sender.
        from: Host,
    },
    /// A message was lost.
    MessageLost {
        /// The half-connection that carried the message.
        lane: HalfConnectionId,
        /// The message's sequence number on that half-connection.
        #[serde(rename = "number")]
        seq: u64,
    },
    /// A host saw a connection become established.
    ConnectionOpened {
        /// The incoming half-connection.
        lane: HalfConnectionId,
        /// The host at the other end.
        peer: Host,
    },
    /// A host saw a connection close or be refused.
    ConnectionClosed {
        /// The incoming half-connection.
        lane: HalfConnectionId,
        /// The host at the other end.
        peer: Host,
    },
    /// A client started an operation other than a single request.
    ClientActed {
        /// The client operation.
        op: Arc<ClientOp>,
    },
    /// A client made a request.
    ClientCalled {
        /// The call id, unique across all clients.
        call: CallId,
        /// The request's opcode.
        op: OpCode,
    },
    /// A client's request completed.
    ClientReturned {
        /// The call id.
        call: CallId,
        /// The result of the request.
        outcome: Box<Outcome>,
    },
    /// A client received a watch notification.
    ClientNotified {
        /// The watch event type.
        kind: EventType,
        /// The path of the changed znode.
        path: Path,
        /// The zxid of the change.
        zxid: Option<Zxid>,
    },
    /// A recipe notified its client of a result.
    RecipeTold {
        /// The recipe's znode path.
        path: Path,
        /// The recipe's notification.
        notice: Notice,
    },
    /// A client established or resumed its session.
    ClientConnected {
        /// The session id.
        session: SessionId,
        /// The server that the client connected to.
        server: ServerId,
    },
    /// A client lost its connection and will try the next server.
    ClientDisconnected,
    /// A client learned that its session has expired.
    ClientExpired,
    /// A client's session was closed.
    ClientClosed,
    /// A Paxos process received a command.
    PaxosAsked {
        /// The command: `Prepare`, `Accept`, `Propose` or `Read`.
        ask: String,
        /// The round, if the command specified one.
        asked_round: Option<u32>,
        /// The value to propose, if any.
        value: Option<Value>,
    },
    /// A server began to load, write or receive a snapshot, in a run whose data has a size.
    SnapshotWorkBegan {
        /// What the server does.
        work: SnapshotWork,
        /// The size of the snapshot in bytes.
        bytes: u64,
        /// The time that the work takes without faults, in µs.
        us: u64,
    },
    /// A server completed that work.
    SnapshotWorkEnded {
        /// What the server has done.
        work: SnapshotWork,
    },
    /// A trace event emitted by the core.
    #[serde(untagged)]
    Core(Event),
}

impl EventKind {
    /// Returns the fault of a [`EventKind::FaultInjected`].
    pub(crate) fn fault(&self) -> Option<Fault> {
        match *self {
            EventKind::FaultInjected(fault) => Some(fault),
            _ => None,
        }
    }

    /// Returns the event's English messages.
    pub(crate) fn messages(&self) -> &[String] {
        match self {
            EventKind::Started { notes } => notes,
            EventKind::StartRefused { why }
            | EventKind::Stopped { why }
            | EventKind::DiskRefused { why, .. }
            | EventKind::Core(
                Event::UnexpectedPacket { why, .. }
                | Event::ClientRefused { why, .. }
                | Event::Halted { why },
            ) => std::slice::from_ref(why),
            _ => &[],
        }
    }

    /// Replaces each of the [`EventKind::messages`].
    pub(crate) fn replace_messages(&mut self, mut replace: impl FnMut(&str) -> String) {
        match self {
            EventKind::Started { notes } => notes.iter_mut().for_each(|it| *it = replace(it)),
            EventKind::StartRefused { why }
            | EventKind::Stopped { why }
            | EventKind::DiskRefused { why, .. }
            | EventKind::Core(
                Event::UnexpectedPacket { why, .. }
                | Event::ClientRefused { why, .. }
                | Event::Halted { why },
            ) => *why = replace(why),
            _ => {}
        }
    }
}
