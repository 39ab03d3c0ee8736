//! Lists what a recording itself holds, for the part that today's core cannot repeat.
//!
//! That is the actions, the processes' starts and exits, the clients' requests, and how many bytes
//! each server received from another. It has no replies and no state, which only a replay produces.

use std::collections::VecDeque;

use bytes::Bytes;
use serde::Serialize;
use zablab_core::limits::JUTE_MAX_BUFFER_MAX;
use zablab_core::process::{Input, PortKind};
use zablab_core::recording::{Content, Record, RecordedInput};
use zablab_core::sorted::SortedMap;
use zablab_core::types::{ConnId, MonoTime, ServerId};
use zablab_core::wire::client::{Request, RequestHeader};
use zablab_core::wire::frame::FrameBuffer;

use super::text::{describe_request, printable};

/// The number of entries that are kept from each end of a long list.
const END_LEN_MAX: usize = 5_000;

/// The records from the first one that could not be replayed.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "RecordingRest"))]
pub struct Rest {
    /// The first entries.
    pub first: Vec<Entry>,
    /// The number of entries between `first` and `last` that are not listed.
    pub omitted: u64,
    /// The remaining entries.
    #[cfg_attr(feature = "ts", ts(as = "Vec<Entry>"))]
    pub last: VecDeque<Entry>,
}

/// One thing that a recording holds.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "RecordedEntry"))]
pub struct Entry {
    /// The time in microseconds since the recording began.
    pub at_us: MonoTime,
    /// The server that it happened to, or 0 for the whole ensemble.
    pub server: ServerId,
    /// What happened.
    pub what: Happening,
}

/// The content of an [`Entry`].
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(tag = "is", rename_all = "kebab-case")]
#[allow(missing_docs, reason = "the fields are described with their variants")]
pub enum Happening {
    /// A `zablab fault` command.
    Action { line: String },
    /// The server's process started.
    Started,
    /// The server's process exited.
    Exited,
    /// The server's process was suspended.
    Paused,
    /// The server's process continued.
    Resumed,
    /// The server received a client's connect request.
    Connect,
    /// The server received a client's request, which `text` names with its path.
    Request { text: String },
    /// The server received packets on an election connection, from a server if that is known.
    Election { from: Option<ServerId>, bytes: u64 },
    /// The same on a quorum connection.
    Quorum { from: Option<ServerId>, bytes: u64 },
}

/// Follows the connections of all records, so that it can list those after any of them.
#[derive(Debug, Default)]
pub(super) struct RestReader {
    connections: SortedMap<(ServerId, ConnId), Connection>,
    /// The connection that was last opened from each local port.
    dials: SortedMap<u16, (ServerId, ConnId)>,
    pub(super) rest: Rest,
}

#[derive(Debug)]
struct Connection {
    port: PortKind,
    peer: Option<ServerId>,
    /// The start of a client's next frame.
    buffer: FrameBuffer,
    has_handshake: bool,
}

impl RestReader {
    /// Adds the entries of the next record.
    pub(super) fn add(&mut self, record: &Record, at_us: MonoTime) {
        let server = record.server;
        let mut happenings = Vec::new();
        match &record.content {
            Content::Start(_) => {
                self.connections.retain(|(owner, _), _| *owner != server);
                happenings.push(Happening::Started);
            }
            Content::Exit { .. } => happenings.push(Happening::Exited),
            Content::Paused => happenings.push(Happening::Paused),
            Content::Resumed => happenings.push(Happening::Resumed),
            // A phrase repeats the preceding action as data.
            Content::Action { line } if !line.starts_with("phrase ") => {
                happenings.push(Happening::Action { line: printable(line) });
            }
            Content::Dial { conn, local_port, .. } => {
                self.dials.insert(*local_port, (server, *conn));
            }
            Content::Batch(batch) => {
                for input in &batch.inputs {
                    self.read_input(server, input, &mut happenings);
                }
            }
            Content::Action { .. }
            | Content::Ensemble { .. }
            | Content::Links { .. }
            | Content::End { .. }
            | Content::Branches(_) => {}
        }

        for what in happenings {
            self.rest.push(Entry { at_us, server, what });
        }
    }

    fn read_input(&mut self, server: ServerId, input: &RecordedInput, out: &mut Vec<Happening>) {
        match input {
            RecordedInput::Input(Input::ConnUp { conn, port, remote, .. }) => {
                self.open(server, *conn, *port, remote);
            }
            RecordedInput::Input(Input::ConnDown { conn }) => {
                self.connections.remove(&(server, *conn));
            }
            RecordedInput::Input(Input::Bytes { conn, chunk }) if !chunk.is_empty() => {
                match self.connections.get_mut(&(server, *conn)) {
                    Some(it) if it.port == PortKind::Client => it.read_requests(chunk, out),
                    Some(it) => out.push(it.packets(chunk.len() as u64)),
                    None => {}
                }
            }
            RecordedInput::PeerBytes { conn, len } => {
                let connection = self.connections.get(&(server, *conn));
                out.extend(connection.map(|it| it.packets(u64::from(*len))));
            }
            _ => {}
        }
    }

    /// The accepting server sees the port that the other one has dialed from, which pairs the ends.
    fn open(&mut self, server: ServerId, conn: ConnId, port: PortKind, remote: &str) {
        let remote_port = remote.rsplit(':').next().and_then(|port| port.parse().ok());
        let is_accepted_from_server = !conn.is_outgoing() && port != PortKind::Client;
        let dialed = remote_port.filter(|_| is_accepted_from_server);

        let own = self.connections.entry((server, conn)).or_insert_with(|| Connection::new(port));
        if let Some(dialer) = dialed.and_then(|port| self.dials.remove(&port)) {
            own.peer = Some(dialer.0);
            self.connections.entry(dialer).or_insert_with(|| Connection::new(port)).peer =
                Some(server);
        }
    }
}

impl Connection {
    fn new(port: PortKind) -> Connection {
        Connection { port, peer: None, buffer: FrameBuffer::default(), has_handshake: false }
    }

    fn packets(&self, bytes: u64) -> Happening {
        match self.port {
            PortKind::Election => Happening::Election { from: self.peer, bytes },
            PortKind::Quorum | PortKind::Client => Happening::Quorum { from: self.peer, bytes },
        }
    }

    /// A four-letter word or a malformed request has no entry.
    fn read_requests(&mut self, chunk: &Bytes, out: &mut Vec<Happening>) {
        self.buffer.push(chunk.clone());
        while let Ok(Some(frame)) = self.buffer.next_frame(JUTE_MAX_BUFFER_MAX) {
            if !std::mem::replace(&mut self.has_handshake, true) {
                out.push(Happening::Connect);
            } else if let Ok((header, body)) = RequestHeader::decode(frame)
                && let Ok(request) = Request::decode(header.op, body)
            {
                out.push(Happening::Request { text: describe_request(&request) });
            }
        }
    }
}

impl Rest {
    /// Returns whether there is nothing to list.
    pub fn is_empty(&self) -> bool {
        self.first.is_empty()
    }

    fn push(&mut self, entry: Entry) {
        if self.first.len() < END_LEN_MAX {
            return self.first.push(entry);
        }
        if self.last.len() == END_LEN_MAX {
            self.last.pop_front();
            self.omitted += 1;
        }
        self.last.push_back(entry);
    }
}
