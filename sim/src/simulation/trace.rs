//! The simulation trace: the core's events plus the simulator's own.
//!
//! The core's events are defined in [`zablab_core::trace`]. This module adds those that no server
//! observes, such as message transit, crashes and client calls.

use std::sync::Arc;

use serde::{Serialize, Serializer};
use zablab_core::client::CallId;
use zablab_core::paxos::Value;
use zablab_core::reason::{Diagnostic, Reason};
use zablab_core::recipes::Notice;
use zablab_core::trace::Event;
use zablab_core::types::{MonoTime, Path, ServerId, SessionId, WriteSeq, Zxid};
use zablab_core::wire::client::{EventType, OpCode};

use crate::simulation::client::Outcome;
use crate::simulation::data_size::SnapshotWork;
use crate::simulation::fault::{CrashOutcome, Fault};
use crate::simulation::ids::{HalfConnectionId, Host, PeerPort};
use crate::simulation::op::ClientOp;

/// One event in the trace of a run.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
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
#[derive(Clone, PartialEq, Eq, Debug, Hash, Serialize)]
#[serde(tag = "event")]
pub enum EventKind {
    /// A fault was injected or repaired.
    FaultInjected(#[serde(serialize_with = "serialize_fault")] Fault),
    /// A server started from its disk.
    Started {
        /// Descriptions of the actions that recovery took.
        notes: Vec<Diagnostic>,
    },
    /// A server refused to start from its disk.
    StartRefused {
        /// The error message.
        why: Diagnostic,
    },
    /// A server crashed.
    Crashed {
        /// The unsynced writes that survived.
        keep: CrashOutcome,
        /// The number of lost content and directory changes.
        lost: u32,
    },
    /// A server halted itself, or its real process exited.
    Stopped {
        /// The reason for stopping.
        why: Diagnostic,
        /// The exit code of a real process that has stopped without halting.
        #[serde(skip)]
        exit_code: Option<i32>,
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
        why: Diagnostic,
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
    pub(crate) fn messages(&self) -> &[Diagnostic] {
        match self {
            EventKind::Started { notes } => notes,
            EventKind::StartRefused { why }
            | EventKind::Stopped { why, .. }
            | EventKind::DiskRefused { why, .. }
            | EventKind::Core(
                Event::UnexpectedPacket { why, .. }
                | Event::ClientRefused { why, .. }
                | Event::Halted { why },
            ) => std::slice::from_ref(why),
            _ => &[],
        }
    }

    /// Returns the code of a refusal or a halt, or of the first damage that a start has tolerated.
    pub(crate) fn reason(&self) -> Option<Reason> {
        let mut reasons = self.messages().iter().filter_map(|message| message.reason);
        reasons.find(|reason| *reason != Reason::EmptyDisk)
    }

    /// Replaces the text of each of the [`EventKind::messages`].
    pub(crate) fn replace_messages(&mut self, mut replace: impl FnMut(&Diagnostic) -> String) {
        match self {
            EventKind::Started { notes } => notes.iter_mut().for_each(|it| it.text = replace(it)),
            EventKind::StartRefused { why }
            | EventKind::Stopped { why, .. }
            | EventKind::DiskRefused { why, .. }
            | EventKind::Core(
                Event::UnexpectedPacket { why, .. }
                | Event::ClientRefused { why, .. }
                | Event::Halted { why },
            ) => why.text = replace(why),
            _ => {}
        }
    }
}

/// A trace has a blocked port as a one-way partition from that port. Stored hashes depend on it.
fn serialize_fault<S: Serializer>(fault: &Fault, out: S) -> Result<S::Ok, S::Error> {
    #[derive(Serialize)]
    enum PortFault {
        CutOneWay { from: &'static str, to: Host },
        HealOneWay { from: &'static str, to: Host },
    }

    let name = |port| match port {
        PeerPort::Quorum => "port:quorum",
        PeerPort::Election => "port:election",
    };
    match *fault {
        Fault::BlockPort { server, port } => {
            PortFault::CutOneWay { from: name(port), to: Host::Server(server) }.serialize(out)
        }
        Fault::UnblockPort { server, port } => {
            PortFault::HealOneWay { from: name(port), to: Host::Server(server) }.serialize(out)
        }
        _ => fault.serialize(out),
    }
}
