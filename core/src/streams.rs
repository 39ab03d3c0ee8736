//! Framing and handshakes: decodes each connection's bytes into typed messages.
//!
//! Client, election and quorum connections each have their own framing. Invalid input closes the
//! connection but never stops the server. This module contains no protocol logic.

use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use bytes::Bytes;

use crate::conn_map::ConnMap;
use crate::limits::INTRODUCTION_MAX;
use crate::peer::Peer;
use crate::process::{Effect, Out, PortKind};
use crate::server::Turn;
use crate::sorted::SortedSet;
use crate::storage::snapshot::{BodyDecoder, SnapshotError};
use crate::trace::Event;
use crate::tree::Database;
use crate::types::ConnId;
use crate::wire::election::{ElectionError, InitialMessage, Notification};
use crate::wire::frame::{FrameBuffer, FrameError};
use crate::wire::quorum::{PacketKind, QuorumError, QuorumPacket};
use crate::wire::{SET_TRACE_MASK, four_letter_word};

/// The decoding state of all connections of a server.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Streams {
    connections: ConnMap<Stream>,
    /// Incoming connections that have not completed their handshake.
    unknown: SortedSet<ConnId>,
    /// Whether `stmk` is missing from the whitelist, in which case its argument is not read.
    pub(crate) refuses_trace_mask: bool,
}

/// The receive buffer and framing state of one connection.
#[derive(Clone, Debug, Hash)]
enum Stream {
    /// Length-prefixed frames, or one four-letter word.
    Client { buffer: FrameBuffer, spoke: bool },
    /// An initial message (on incoming connections only), followed by notifications.
    Election { buffer: FrameBuffer, greeted: bool },
    /// Packets without a length prefix. A snapshot follows SNAP.
    Quorum { buffer: FrameBuffer, snapshot: Option<Box<BodyDecoder>> },
}

/// The result of decoding the next message of a stream.
enum Next {
    /// No complete message is buffered.
    Nothing,
    /// A four-letter word and its argument, which is 0 if it takes none.
    Word([u8; 4], i64),
    Frame(Bytes),
    Greeting(InitialMessage),
    Notification(Notification),
    Packet(QuorumPacket),
    Snapshot(Database),
    /// A notification that cannot be decoded was skipped.
    BadNotification(ElectionError),
    /// The next packet has this unknown type.
    UnknownPacket(i32),
    /// The input is malformed. The reason contains no client data.
    Broken(String),
    /// A client's frame exceeds the size limit.
    TooLong(FrameError),
}

impl Streams {
    /// Registers a new connection.
    pub(crate) fn on_up(
        &mut self,
        peer: &mut Peer,
        turn: &mut Turn,
        conn: ConnId,
        port: PortKind,
        (remote, subject): (String, Option<String>),
    ) {
        let buffer = FrameBuffer::default();
        let stream = match port {
            PortKind::Client => Stream::Client { buffer, spoke: false },
            PortKind::Election => Stream::Election { buffer, greeted: conn.is_outgoing() },
            PortKind::Quorum => Stream::Quorum { buffer, snapshot: None },
        };
        self.connections.insert(conn, stream);
        if !conn.is_outgoing() {
            self.unknown.insert(conn);
        }
        match port {
            PortKind::Client => turn.clients.on_up(conn, remote, subject, turn.out),
            PortKind::Election if conn.is_outgoing() => peer.on_election_dialed(turn, conn),
            PortKind::Election => {}
            PortKind::Quorum => peer.on_quorum_up(turn, conn),
        }
    }

    /// Handles a closed connection. One that failed to connect was never registered, so its kind is
    /// unknown.
    pub(crate) fn on_down(&mut self, peer: &mut Peer, turn: &mut Turn, conn: ConnId) {
        match self.forget(conn) {
            Some(Stream::Client { .. }) => turn.clients.on_down(conn, turn.out),
            Some(Stream::Election { .. }) => peer.on_election_down(turn, conn),
            Some(Stream::Quorum { .. }) => peer.on_quorum_down(turn, conn),
            None => {
                peer.on_election_down(turn, conn);
                peer.on_quorum_down(turn, conn);
            }
        }
    }

    /// Buffers received bytes and processes the complete messages.
    pub(crate) fn on_bytes(
        &mut self,
        peer: &mut Peer,
        turn: &mut Turn,
        conn: ConnId,
        chunk: Bytes,
    ) {
        let Some(stream) = self.connections.get_mut(&conn) else { return };
        stream.buffer().push(chunk);
        if let Stream::Quorum { .. } = stream {
            peer.on_quorum_heard(turn, conn);
        }
        self.read_on(peer, turn, conn);
    }

    /// Processes all complete messages unless the connection is throttled. A handler may close the
    /// connection at any point.
    fn read_on(&mut self, peer: &mut Peer, turn: &mut Turn, conn: ConnId) {
        let is_client = matches!(self.connections.get(&conn), Some(Stream::Client { .. }));
        while !(is_client && peer.is_held_up(turn, conn)) {
            let Some(stream) = self.connections.get_mut(&conn) else { return };
            let seen = turn.out.effects.len();
            let length_max = match stream {
                Stream::Quorum { .. } => peer.packet_max(conn),
                Stream::Client { .. } if self.unknown.contains(&conn) => INTRODUCTION_MAX,
                Stream::Client { .. } | Stream::Election { .. } => turn.config.jute_max_buffer,
            };
            match stream.next(length_max, self.refuses_trace_mask) {
                Next::Nothing => return,
                Next::Word(word, argument) => {
                    self.forget(conn);
                    turn.clients.on_down(conn, turn.out);
                    return turn.push(Effect::Command { conn, word, argument });
                }
                Next::Frame(frame) => peer.on_client_frame(turn, conn, frame),
                Next::Greeting(greeting) => peer.on_greeting(turn, conn, &greeting),
                Next::Notification(heard) => peer.on_notification(turn, conn, &heard),
                Next::Packet(packet) => peer.on_quorum_packet(turn, conn, &packet),
                Next::Snapshot(database) => peer.on_snapshot(turn, conn, database),
                Next::BadNotification(error) => {
                    peer.on_election_error(turn, conn, &format!("{error}"), false);
                }
                Next::UnknownPacket(kind) => {
                    let what = describe_next(stream.buffer(), kind);
                    let Some(from) = peer.established_peer(conn) else {
                        return self.reject(peer, turn, conn, &what);
                    };
                    match QuorumPacket::skip(stream.buffer(), length_max) {
                        Ok(true) => turn.report_ignored(from, peer.phase(), &what),
                        Ok(false) => return,
                        Err(error) => {
                            return self.reject(peer, turn, conn, &format!("{what}: {error}"));
                        }
                    }
                }
                Next::Broken(what) => return self.reject(peer, turn, conn, &what),
                Next::TooLong(error) => {
                    let limit = match self.unknown.contains(&conn) {
                        true => "before there is a session",
                        false => "by jute.maxbuffer",
                    };
                    let why = format!("{error} {limit}");
                    turn.milestone(Event::ClientRefused { conn, why });
                    return self.hang_up(peer, turn, conn);
                }
            }
            self.forget_disconnected(seen, turn.out);
            if self.unknown.remove(&conn) {
                turn.push(Effect::Known { conn });
            }
        }
        let waits = |stream: &mut Stream| !stream.buffer().is_empty();
        if self.connections.get_mut(&conn).is_some_and(waits) {
            peer.pause(turn, conn);
        }
    }

    /// Closes a connection to another server whose bytes cannot be decoded.
    fn reject(&mut self, peer: &mut Peer, turn: &mut Turn, conn: ConnId, what: &str) {
        let seen = turn.out.effects.len();
        match self.connections.get(&conn) {
            Some(Stream::Quorum { .. }) => peer.on_quorum_error(turn, conn, what),
            _ => peer.on_election_error(turn, conn, what, true),
        }
        // A learner that leaves its role closes the connection itself.
        self.forget_disconnected(seen, turn.out);
        if self.connections.get(&conn).is_some() {
            self.hang_up(peer, turn, conn);
        }
    }

    fn hang_up(&mut self, peer: &mut Peer, turn: &mut Turn, conn: ConnId) {
        self.on_down(peer, turn, conn);
        turn.push(Effect::Disconnect { conn });
    }

    fn forget(&mut self, conn: ConnId) -> Option<Stream> {
        self.unknown.remove(&conn);
        self.connections.remove(&conn)
    }

    /// Removes the streams that were disconnected by the effects from index `seen` on.
    pub(crate) fn forget_disconnected(&mut self, seen: usize, out: &Out<Effect>) {
        for effect in &out.effects[seen..] {
            if let Effect::Disconnect { conn } = effect {
                self.forget(*conn);
            }
        }
    }

    /// Processes the buffered frames of connections that are no longer throttled.
    pub(crate) fn resume_paused(&mut self, peer: &mut Peer, turn: &mut Turn, seen: usize) {
        let mut at = seen;
        while at < turn.out.effects.len() {
            if let Effect::ResumeReads { conn } = turn.out.effects[at] {
                self.read_on(peer, turn, conn);
            }
            at += 1;
        }
    }
}

impl Stream {
    fn buffer(&mut self) -> &mut FrameBuffer {
        match self {
            Stream::Client { buffer, .. }
            | Stream::Election { buffer, .. }
            | Stream::Quorum { buffer, .. } => buffer,
        }
    }

    fn next(&mut self, length_max: usize, refuses_trace_mask: bool) -> Next {
        match self {
            Stream::Client { buffer, spoke } => {
                next_of_client(buffer, spoke, length_max, refuses_trace_mask)
            }
            Stream::Election { buffer, greeted: greeted @ false } => {
                let greeting = InitialMessage::decode(buffer);
                *greeted = matches!(greeting, Ok(Some(_)));
                to_next(greeting, Next::Greeting, |error| {
                    // Truncate the message, because it may quote an address from an unauthenticated
                    // peer.
                    Next::Broken(format!("{error}").chars().take(100).collect())
                })
            }
            Stream::Election { buffer, greeted: true } => {
                to_next(Notification::decode(buffer), Next::Notification, |error| match error {
                    ElectionError::Frame(_) => Next::Broken(format!("{error}")),
                    error => Next::BadNotification(error),
                })
            }
            Stream::Quorum { buffer, snapshot: snapshot @ None } => {
                let packet = QuorumPacket::decode_within(buffer, length_max);
                if let Ok(Some(packet)) = &packet
                    && packet.kind == PacketKind::Snap
                {
                    *snapshot = Some(Box::default());
                }
                to_next(packet, Next::Packet, |error| {
                    match (error, QuorumPacket::peek_header(buffer)) {
                        (QuorumError::UnknownKind { kind }, _) => Next::UnknownPacket(kind),
                        (_, Some((kind, _))) => {
                            Next::Broken(format!("{}: {error}", describe_next(buffer, kind)))
                        }
                        (_, None) => Next::Broken(format!("{error}")),
                    }
                })
            }
            Stream::Quorum { buffer, snapshot: snapshot @ Some(_) } => {
                let Some(decoder) = snapshot else { return Next::Nothing };
                let mut chunk = buffer.take(buffer.len());
                let database = decoder.push(&mut chunk);
                buffer.push(chunk);
                if matches!(database, Ok(Some(_))) {
                    *snapshot = None;
                }
                to_next(database, Next::Snapshot, |error| {
                    Next::Broken(match error {
                        // Omit the error text, because it contains a znode path.
                        SnapshotError::Tree { offset, .. } => {
                            format!("a snapshot with an invalid tree at byte {offset}")
                        }
                        error => format!("an invalid snapshot: {error}"),
                    })
                })
            }
        }
    }
}

fn next_of_client(
    buffer: &mut FrameBuffer,
    spoke: &mut bool,
    frame_max: usize,
    refuses_trace_mask: bool,
) -> Next {
    if !*spoke {
        let Some(word) = buffer.peek().first_chunk::<4>() else { return Next::Nothing };
        let word = *word;
        if &word == SET_TRACE_MASK && !refuses_trace_mask {
            let Some(mask) = buffer.peek()[4..].first_chunk::<8>() else { return Next::Nothing };
            let mask = i64::from_be_bytes(*mask);
            *spoke = true;
            return Next::Word(word, mask);
        }
        *spoke = true;
        if four_letter_word(word) {
            return Next::Word(word, 0);
        }
    }
    match buffer.next_frame(frame_max) {
        Ok(frame) => frame.map_or(Next::Nothing, Next::Frame),
        Err(error) => Next::TooLong(error),
    }
}

/// Describes the packet of type `kind` at the front of `buffer`, for the log.
fn describe_next(buffer: &FrameBuffer, kind: i32) -> String {
    match QuorumPacket::peek_header(buffer) {
        Some((_, zxid)) => format!("a packet of type {kind} with zxid {zxid}"),
        None => format!("a packet of type {kind}"),
    }
}

fn to_next<T, E>(
    decoded: Result<Option<T>, E>,
    make: impl FnOnce(T) -> Next,
    fail: impl FnOnce(E) -> Next,
) -> Next {
    match decoded {
        Ok(Some(value)) => make(value),
        Ok(None) => Next::Nothing,
        Err(error) => fail(error),
    }
}
