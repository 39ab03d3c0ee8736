//! The sans-IO contract: a server's inputs, its effects, and their ordering guarantees.
//!
//! 1. A driver may execute an effect immediately. The core holds back anything that depends on the
//!    disk (an ACK, a new epoch) until [`Input::Persisted`] arrives.
//! 2. The effects of one connection are FIFO, as are all [`Effect::Persist`] and [`Effect::Reload`]
//!    effects. No other order is guaranteed.
//! 3. `Persisted` is cumulative: the driver performs all queued writes, syncs once, and reports the
//!    last sequence number.
//! 4. The core manages its own timers and exposes only the earliest deadline.
//! 5. All effects of an input are in the output when [`Process::handle`] returns.
//!
//! By design there are no callbacks and no storage or clock traits. Time enters only with an input.

use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;
use bytes::Bytes;

use crate::config::HostPort;
use crate::reason::Diagnostic;
use crate::storage::{LogChunk, LogRequest, Recovered, Write};
use crate::trace::Event;
use crate::tree::Database;
use crate::types::{ConnId, MonoTime, Now, ServerId, WriteSeq, Zxid};
use crate::wire::message::Message;

/// A deterministic state machine: the same inputs produce the same effects on every platform.
pub trait Process: Clone {
    /// An event that the driver delivers to the process.
    type Input;
    /// An action that the process asks the driver to perform.
    type Effect;
    /// The state as plain data, for the UI and tests.
    type View;

    /// Handles one input and appends all resulting effects to `out`.
    fn handle(&mut self, now: Now, input: Self::Input, out: &mut Output<Self::Effect>);

    /// Returns the earliest timer deadline. The driver sends `Tick` at or after that time.
    fn deadline(&self) -> Option<MonoTime>;

    /// Returns a view of the current state.
    fn view(&self) -> Self::View;

    /// Hashes all state that affects future behavior.
    fn fingerprint(&self, hasher: &mut dyn core::hash::Hasher);
}

/// Collects the effects and trace events that a process emits.
#[derive(Clone, Debug)]
pub struct Output<E> {
    /// The effects, in execution order.
    pub effects: Vec<E>,
    /// The trace events, in order. Contains only milestones unless `traced` is set.
    pub events: Vec<Event>,
    /// Whether to record all events, not just milestones.
    pub traced: bool,
}

impl<E> Output<E> {
    /// Creates an empty output. If `traced` is false, a non-milestone event costs one branch.
    pub fn new(traced: bool) -> Self {
        Output { effects: Vec::new(), events: Vec::new(), traced }
    }

    /// Adds an effect.
    pub(crate) fn push(&mut self, effect: E) {
        self.effects.push(effect);
    }

    /// Records an infrequent event that every server logs, such as a vote or a role change.
    pub fn milestone(&mut self, event: Event) {
        self.events.push(event);
    }

    /// Records an event if tracing is enabled.
    pub(crate) fn event(&mut self, make: impl FnOnce() -> Event) {
        if self.traced {
            self.events.push(make());
        }
    }
}

/// The three kinds of ports that a server listens on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Hash)]
pub enum PortKind {
    /// The client port.
    Client,
    /// The quorum port, on which the leader accepts learners.
    Quorum,
    /// The election port, on which every server receives notifications.
    Election,
}

/// An event that the driver delivers to a server.
#[derive(Clone, Debug)]
pub enum Input {
    /// Starts the server, which opens its ports and enters its first role. Always the first input.
    Start,
    /// A connection was accepted, or established after [`Effect::Connect`].
    ConnUp {
        /// The connection id.
        conn: ConnId,
        /// The kind of port that the connection belongs to.
        port: PortKind,
        /// The remote `address:port`.
        remote: String,
        /// The subject of the client's verified certificate, in RFC 2253 format.
        subject: Option<String>,
    },
    /// A connection closed or could not be opened. Never sent after [`Effect::Disconnect`].
    ConnDown {
        /// The connection id.
        conn: ConnId,
    },
    /// The quorum port could not be opened.
    ListenFailed,
    /// Data arrived on a connection. It need not be aligned with message boundaries.
    Bytes {
        /// The connection id.
        conn: ConnId,
        /// The received bytes.
        chunk: Bytes,
    },
    /// The first `through` bytes sent on a connection were flushed to the operating system. A
    /// driver repeats this input if a paused client still sends, which keeps its session alive.
    Drained {
        /// The connection id.
        conn: ConnId,
        /// The total number of bytes flushed. Snapshot bodies need not be counted.
        through: u64,
    },
    /// A chunk of an [`Effect::SendSnapshot`] was flushed, which shows that the learner is alive.
    SnapshotSent {
        /// The connection id.
        conn: ConnId,
        /// Whether this was the last chunk.
        whole: bool,
    },
    /// A datagram arrived. Used only by the election algorithms that predate FastLeaderElection.
    Datagram {
        /// The sender, as identified by the source address.
        from: ServerId,
        /// The payload.
        bytes: Bytes,
    },
    /// The deadline from [`Process::deadline`] has expired.
    Tick,
    /// All writes up to a sequence number are durable. If a batch needs several syncs, a driver may
    /// repeat the last number after each extra one, which shows that the disk is not stuck.
    Persisted {
        /// The sequence number of the last durable write.
        through: WriteSeq,
    },
    /// A write or fsync failed. It is never retried.
    PersistFailed {
        /// The sequence number of the failed write.
        ticket: WriteSeq,
        /// The operating system's error message.
        error: Diagnostic,
    },
    /// The result of [`Effect::Reload`].
    Reloaded {
        /// The sequence number of the reload.
        ticket: WriteSeq,
        /// The state recovered from disk.
        recovered: Box<Recovered>,
    },
    /// The result of [`Effect::ReadLog`].
    LogRead {
        /// The connection of the learner for which the log was read.
        conn: ConnId,
        /// The records that were read from the log, if any.
        part: Option<LogChunk>,
    },
    /// A background snapshot is complete and durable.
    SnapshotDone {
        /// The snapshot's zxid.
        zxid: Zxid,
    },
    /// A background snapshot failed. No data is lost, because the log is intact.
    SnapshotFailed {
        /// The snapshot's zxid.
        zxid: Zxid,
        /// The operating system's error message.
        error: String,
    },
}

/// An action that a server asks its driver to perform.
#[derive(Clone, Debug)]
pub enum Effect {
    /// Accept connections.
    Listen {
        /// The kind of port to open.
        port: PortKind,
        /// The address to bind.
        addr: HostPort,
    },
    /// Stop accepting connections on a port. Existing connections stay open.
    Unlisten {
        /// The kind of port to close.
        port: PortKind,
    },
    /// Open a connection. The driver responds with `ConnUp` or `ConnDown`.
    Connect {
        /// The id of the new outgoing connection.
        conn: ConnId,
        /// The kind of port to connect to.
        port: PortKind,
        /// The address to connect to.
        addr: HostPort,
    },
    /// An incoming connection completed its handshake. Until then, the driver may close it on a
    /// timeout or to free capacity.
    Known {
        /// The connection id.
        conn: ConnId,
    },
    /// Flush a connection's send queue and close it. The driver delivers no further input for it.
    Disconnect {
        /// The connection id.
        conn: ConnId,
    },
    /// Send one complete, framed message: a quorum packet, a notification or a client reply.
    Send {
        /// The connection id.
        conn: ConnId,
        /// The message to send.
        message: Message,
    },
    /// Send a datagram to a server's election address. Used only by the algorithms that predate
    /// FastLeaderElection, which `zoo.cfg` cannot select.
    Datagram {
        /// The recipient.
        to: ServerId,
        /// The payload.
        bytes: Bytes,
    },
    /// Stream the snapshot that follows SNAP, in chunks because it can be as large as the tree. The
    /// driver responds with `SnapshotSent`.
    SendSnapshot {
        /// The connection id.
        conn: ConnId,
        /// The state to encode, as a cheap clone.
        state: Box<Database>,
    },
    /// Persist a write after all earlier ones.
    Persist {
        /// The write's sequence number. These are consecutive.
        ticket: WriteSeq,
        /// The write to persist.
        write: Write,
    },
    /// Run recovery after all earlier writes, and respond with `Reloaded`.
    Reload {
        /// The reload's sequence number in the order of writes.
        ticket: WriteSeq,
    },
    /// Read a chunk of the transaction log in the background, and respond with `LogRead`.
    ReadLog {
        /// The connection of the learner that needs the transactions.
        conn: ConnId,
        /// The range to read.
        wanted: LogRequest,
    },
    /// Write a snapshot in the background, and respond with `SnapshotDone` or `SnapshotFailed`.
    Snapshot {
        /// The state to write, as a cheap clone.
        state: Box<Database>,
    },
    /// Stop reading from a connection until `ResumeReads`.
    PauseReads {
        /// The connection id.
        conn: ConnId,
    },
    /// Resume reading from a paused connection.
    ResumeReads {
        /// The connection id.
        conn: ConnId,
    },
    /// A client sent a four-letter word. The driver takes over the connection.
    Command {
        /// The connection id.
        conn: ConnId,
        /// The word, such as `*b"srvr"`.
        word: [u8; 4],
        /// The command's argument, or 0 if it takes none.
        argument: i64,
    },
    /// Stop the server permanently.
    Halt {
        /// A human-readable reason.
        why: Diagnostic,
    },
}
