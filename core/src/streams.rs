//! Framing and handshakes: decodes each connection's bytes into typed messages.
//!
//! Client, election and quorum connections each have their own framing. Invalid input closes the
//! connection but never stops the server. This module contains no protocol logic.

use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use bytes::Bytes;

use crate::conn_map::ConnMap;
use crate::limits::HANDSHAKE_MESSAGE_MAX;
use crate::peer::Peer;
use crate::process::{Effect, Output, PortKind};
use crate::reason::Reason;
use crate::request::clients::RefusalCause;
use crate::server::Context;
use crate::sorted::SortedSet;
use crate::storage::snapshot::{SnapStreamDecoder, SnapshotError};
use crate::text::shorten;
use crate::trace::Event;
use crate::tree::Database;
use crate::types::ConnId;
use crate::wire::election::{ElectionError, InitialMessage, Notification};
use crate::wire::frame::{FrameBuffer, FrameError};
use crate::wire::quorum::{PacketKind, QuorumError, QuorumPacket};
use crate::wire::{SET_TRACE_MASK, is_four_letter_word};

/// The decoding state of all connections of a server.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Streams {
    connections: ConnMap<Stream>,
    /// Incoming connections that have not completed their handshake.
    unidentified: SortedSet<ConnId>,
    /// Whether `stmk` is missing from the whitelist, in which case its argument is not read.
    pub(crate) refuses_trace_mask: bool,
}

/// The receive buffer and framing state of one connection.
#[derive(Clone, Debug, Hash)]
enum Stream {
    /// Length-prefixed frames, or one four-letter word.
    Client { buffer: FrameBuffer, is_started: bool },
    /// An initial message (on incoming connections only), followed by notifications.
    Election { buffer: FrameBuffer, has_initial_message: bool },
    /// Packets without a length prefix. A snapshot follows SNAP.
    Quorum { buffer: FrameBuffer, snapshot: Option<Box<SnapStreamDecoder>> },
}

/// The result of decoding the next message of a stream.
enum Decoded {
    /// No complete message is buffered.
    Incomplete,
    /// A four-letter word and its argument, which is 0 if it takes none.
    FourLetterWord([u8; 4], i64),
    Frame(Bytes),
    InitialMessage(InitialMessage),
    Notification(Notification),
    Packet(QuorumPacket),
    Snapshot(Database),
    /// A notification that cannot be decoded was skipped.
    BadNotification(ElectionError),
    /// The next packet has this unknown type.
    UnknownPacket(i32),
    /// The input is malformed. The reason contains no client data.
    Malformed(String),
    /// A client's frame exceeds the size limit.
    TooLong(FrameError),
}

impl Streams {
    /// Registers a new connection.
    pub(crate) fn on_connected(
        &mut self,
        peer: &mut Peer,
        ctx: &mut Context,
        conn: ConnId,
        port: PortKind,
        (remote, subject): (String, Option<String>),
    ) {
        let buffer = FrameBuffer::default();
        let stream = match port {
            PortKind::Client => Stream::Client { buffer, is_started: false },
            PortKind::Election => {
                Stream::Election { buffer, has_initial_message: conn.is_outgoing() }
            }
            PortKind::Quorum => Stream::Quorum { buffer, snapshot: None },
        };
        self.connections.insert(conn, stream);
        if !conn.is_outgoing() {
            self.unidentified.insert(conn);
        }

        match port {
            PortKind::Client => ctx.clients.on_connected(conn, remote, subject, ctx.out),
            PortKind::Election if conn.is_outgoing() => peer.on_election_connected(ctx, conn),
            PortKind::Election => {}
            PortKind::Quorum => peer.on_quorum_connected(ctx, conn),
        }
    }

    /// Handles a closed connection. One that failed to connect was never registered, so its kind is
    /// unknown.
    pub(crate) fn on_disconnected(&mut self, peer: &mut Peer, ctx: &mut Context, conn: ConnId) {
        match self.forget(conn) {
            Some(Stream::Client { .. }) => ctx.clients.on_disconnected(conn, ctx.out),
            Some(Stream::Election { .. }) => peer.on_election_disconnected(ctx, conn),
            Some(Stream::Quorum { .. }) => peer.on_quorum_disconnected(ctx, conn),
            None => {
                peer.on_election_disconnected(ctx, conn);
                peer.on_quorum_disconnected(ctx, conn);
            }
        }
    }

    /// Buffers received bytes and processes the complete messages. Returns the index of the first
    /// effect that [`Streams::resume_paused`] has not seen.
    ///
    /// Clients are resumed after each message from a server, so that the result does not depend on
    /// how many messages arrive in one chunk.
    pub(crate) fn on_bytes(
        &mut self,
        peer: &mut Peer,
        ctx: &mut Context,
        conn: ConnId,
        chunk: Bytes,
    ) -> usize {
        let mut seen = ctx.out.effects.len();
        let Some(stream) = self.connections.get_mut(&conn) else { return seen };
        stream.buffer().push(chunk);

        let is_quorum = matches!(stream, Stream::Quorum { .. });
        if let Stream::Client { .. } = stream {
            self.process_buffered(peer, ctx, conn);
            return seen;
        }

        loop {
            if is_quorum {
                peer.on_quorum_activity(ctx, conn);
            }
            if !self.process_next(peer, ctx, conn) || !self.has_buffered(conn) {
                return seen;
            }
            self.resume_paused(peer, ctx, seen);
            seen = ctx.out.effects.len();
        }
    }

    /// Processes all complete messages unless the connection is throttled.
    fn process_buffered(&mut self, peer: &mut Peer, ctx: &mut Context, conn: ConnId) {
        let is_client = matches!(self.connections.get(&conn), Some(Stream::Client { .. }));
        while !(is_client && peer.is_throttled(ctx, conn)) {
            if is_client && self.waits_for_turn(ctx, conn) {
                return;
            }
            if !self.process_next(peer, ctx, conn) {
                return;
            }
        }
        if self.has_buffered(conn) {
            peer.pause(ctx, conn);
        }
    }

    /// Returns whether a client's next frame is complete, but must wait for other clients.
    fn waits_for_turn(&self, ctx: &mut Context, conn: ConnId) -> bool {
        let Some(Stream::Client { buffer, .. }) = self.connections.get(&conn) else { return false };
        let Some(frame) = buffer.peek_frame() else { return false };
        ctx.clients.waits_for_turn(ctx.now.mono, conn, frame, ctx.out)
    }

    /// See [`crate::endpoint::Endpoint::packets_len`].
    pub(crate) fn packets_len(&self, conn: ConnId, chunk: &[u8], count: usize) -> Option<usize> {
        let Stream::Quorum { buffer, snapshot: None } = self.connections.get(&conn)? else {
            return None;
        };
        if buffer.is_empty() {
            QuorumPacket::len_of_first(chunk, count)
        } else {
            QuorumPacket::remaining_len(buffer, chunk)
        }
    }

    fn has_buffered(&mut self, conn: ConnId) -> bool {
        self.connections.get_mut(&conn).is_some_and(|stream| !stream.buffer().is_empty())
    }

    /// Processes one message, and returns whether another may follow. A handler may close the
    /// connection at any point.
    fn process_next(&mut self, peer: &mut Peer, ctx: &mut Context, conn: ConnId) -> bool {
        let Some(stream) = self.connections.get_mut(&conn) else { return false };
        let seen = ctx.out.effects.len();
        let length_max = match stream {
            Stream::Quorum { .. } => peer.max_packet_len(conn),
            Stream::Client { .. } if self.unidentified.contains(&conn) => HANDSHAKE_MESSAGE_MAX,
            Stream::Client { .. } | Stream::Election { .. } => ctx.config.jute_max_buffer,
        };

        match stream.next(length_max, self.refuses_trace_mask) {
            Decoded::Incomplete => {
                stream.buffer().release_chunk();
                return false;
            }
            Decoded::FourLetterWord(word, argument) => {
                self.forget(conn);
                ctx.clients.on_disconnected(conn, ctx.out);
                ctx.push(Effect::Command { conn, word, argument });
                return false;
            }
            Decoded::Frame(frame) => peer.on_client_frame(ctx, conn, frame),
            Decoded::InitialMessage(initial) => peer.on_initial_message(ctx, conn, &initial),
            Decoded::Notification(notification) => peer.on_notification(ctx, conn, &notification),
            Decoded::Packet(packet) => peer.on_quorum_packet(ctx, conn, &packet),
            Decoded::Snapshot(database) => peer.on_snapshot(ctx, conn, database),
            Decoded::BadNotification(error) => {
                peer.on_election_error(ctx, conn, &format!("{error}"), false);
            }
            Decoded::UnknownPacket(kind) => {
                let what = describe_next(stream.buffer(), kind);
                let Some(from) = peer.established_peer(conn) else {
                    self.reject(peer, ctx, conn, &what);
                    return false;
                };
                match QuorumPacket::skip(stream.buffer(), length_max) {
                    Ok(true) => ctx.report_ignored(from, peer.phase(), &what),
                    Ok(false) => return false,
                    Err(error) => {
                        self.reject(peer, ctx, conn, &format!("{what}: {error}"));
                        return false;
                    }
                }
            }
            Decoded::Malformed(what) => {
                self.reject(peer, ctx, conn, &what);
                return false;
            }
            Decoded::TooLong(error) => {
                let FrameError::BadLength { length, max } = error;
                ctx.clients.record_refusal(conn, RefusalCause::FrameLength { length, max });
                let why = if self.unidentified.contains(&conn) {
                    format!("{error} (until a session is established)").into()
                } else {
                    Reason::RequestTooLarge.message(&[&length, &max])
                };
                ctx.milestone(Event::ClientRefused { conn, why });
                self.disconnect(peer, ctx, conn);
                return false;
            }
        }

        self.forget_disconnected(seen, ctx.out);
        if self.unidentified.remove(&conn) {
            ctx.push(Effect::Known { conn });
        }
        true
    }

    /// Closes a connection to another server whose bytes cannot be decoded.
    fn reject(&mut self, peer: &mut Peer, ctx: &mut Context, conn: ConnId, what: &str) {
        let seen = ctx.out.effects.len();
        match self.connections.get(&conn) {
            Some(Stream::Quorum { .. }) => peer.on_quorum_error(ctx, conn, what),
            _ => peer.on_election_error(ctx, conn, what, true),
        }
        // A learner that leaves its role closes the connection itself.
        self.forget_disconnected(seen, ctx.out);
        if self.connections.get(&conn).is_some() {
            self.disconnect(peer, ctx, conn);
        }
    }

    fn disconnect(&mut self, peer: &mut Peer, ctx: &mut Context, conn: ConnId) {
        self.on_disconnected(peer, ctx, conn);
        ctx.push(Effect::Disconnect { conn });
    }

    fn forget(&mut self, conn: ConnId) -> Option<Stream> {
        self.unidentified.remove(&conn);
        self.connections.remove(&conn)
    }

    /// Removes the streams that were disconnected by the effects from index `seen` on.
    pub(crate) fn forget_disconnected(&mut self, seen: usize, out: &Output<Effect>) {
        for effect in &out.effects[seen..] {
            if let Effect::Disconnect { conn } = effect {
                self.forget(*conn);
            }
        }
    }

    /// Processes the buffered frames of connections that are no longer throttled, and then of
    /// those whose turn has come.
    pub(crate) fn resume_paused(&mut self, peer: &mut Peer, ctx: &mut Context, seen: usize) {
        let mut at = seen;
        loop {
            while at < ctx.out.effects.len() {
                if let Effect::ResumeReads { conn } = ctx.out.effects[at] {
                    self.process_buffered(peer, ctx, conn);
                }
                at += 1;
            }
            if !ctx.clients.start_next_turn(ctx.out) {
                return;
            }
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

    fn next(&mut self, length_max: usize, refuses_trace_mask: bool) -> Decoded {
        match self {
            Stream::Client { buffer, is_started } => {
                decode_client_message(buffer, is_started, length_max, refuses_trace_mask)
            }
            Stream::Election { buffer, has_initial_message: has_initial_message @ false } => {
                let initial = InitialMessage::decode(buffer);
                *has_initial_message = matches!(initial, Ok(Some(_)));
                to_decoded(initial, Decoded::InitialMessage, |error| {
                    // Truncate the message, because it may quote an address from an unauthenticated
                    // peer.
                    Decoded::Malformed(shorten(&format!("{error}"), 100))
                })
            }
            Stream::Election { buffer, has_initial_message: true } => {
                to_decoded(Notification::decode(buffer), Decoded::Notification, |error| match error
                {
                    ElectionError::Frame(_) => Decoded::Malformed(format!("{error}")),
                    error => Decoded::BadNotification(error),
                })
            }
            Stream::Quorum { buffer, snapshot: snapshot @ None } => {
                let packet = QuorumPacket::decode_within(buffer, length_max);
                if let Ok(Some(packet)) = &packet
                    && packet.kind == PacketKind::Snap
                {
                    *snapshot = Some(Box::default());
                }
                to_decoded(packet, Decoded::Packet, |error| {
                    match (error, QuorumPacket::peek_header(buffer)) {
                        (QuorumError::UnknownKind { kind }, _) => Decoded::UnknownPacket(kind),
                        (_, Some((kind, _))) => {
                            Decoded::Malformed(format!("{}: {error}", describe_next(buffer, kind)))
                        }
                        (_, None) => Decoded::Malformed(format!("{error}")),
                    }
                })
            }
            Stream::Quorum { buffer, snapshot: snapshot @ Some(_) } => {
                let Some(decoder) = snapshot else { return Decoded::Incomplete };
                let mut chunk = buffer.take(buffer.len());
                let database = decoder.push(&mut chunk);
                buffer.push(chunk);
                if matches!(database, Ok(Some(_))) {
                    *snapshot = None;
                }
                to_decoded(database, Decoded::Snapshot, |error| {
                    Decoded::Malformed(match error {
                        // Omit the error text, because it contains a znode path.
                        SnapshotError::Tree { offset, .. } => {
                            format!(
                                "received a snapshot whose data tree is invalid at byte {offset}"
                            )
                        }
                        error => format!("an invalid snapshot: {error}"),
                    })
                })
            }
        }
    }
}

fn decode_client_message(
    buffer: &mut FrameBuffer,
    is_started: &mut bool,
    frame_max: usize,
    refuses_trace_mask: bool,
) -> Decoded {
    if !*is_started {
        let Some(word) = buffer.peek().first_chunk::<4>() else { return Decoded::Incomplete };
        let word = *word;
        if &word == SET_TRACE_MASK && !refuses_trace_mask {
            let Some(mask) = buffer.peek()[4..].first_chunk::<8>() else {
                return Decoded::Incomplete;
            };
            let mask = i64::from_be_bytes(*mask);
            *is_started = true;
            return Decoded::FourLetterWord(word, mask);
        }
        *is_started = true;
        if is_four_letter_word(word) {
            return Decoded::FourLetterWord(word, 0);
        }
    }

    match buffer.next_frame(frame_max) {
        Ok(frame) => frame.map_or(Decoded::Incomplete, Decoded::Frame),
        Err(error) => Decoded::TooLong(error),
    }
}

/// Describes the packet of type `kind` at the front of `buffer`, for the log.
fn describe_next(buffer: &FrameBuffer, kind: i32) -> String {
    match QuorumPacket::peek_header(buffer) {
        Some((_, zxid)) => format!("a packet of type {kind} with zxid {zxid}"),
        None => format!("a packet of type {kind}"),
    }
}

fn to_decoded<T, E>(
    decoded: Result<Option<T>, E>,
    make: impl FnOnce(T) -> Decoded,
    fail: impl FnOnce(E) -> Decoded,
) -> Decoded {
    match decoded {
        Ok(Some(value)) => make(value),
        Ok(None) => Decoded::Incomplete,
        Err(error) => fail(error),
    }
}
