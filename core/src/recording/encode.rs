//! Encodes records. Numbers are LEB128, and strings and lists have a length prefix.

use alloc::vec::Vec;

use super::{
    Batch, Content, ExitCause, QUORUM_LISTENER, Record, RecordedInput, Start, framing, kind, tag,
};
use crate::process::{Input, PortKind};
use crate::storage::{LogChunk, StorageDir};
use crate::types::ConnId;

impl Record {
    /// Appends the record as it is stored in a file.
    pub fn encode(&self, out: &mut Vec<u8>) {
        let mut body = Encoder(Vec::with_capacity(128));
        body.numbers(&[self.server.0 as u64, self.time_us]);
        body.content(&self.content, self.time_us);
        framing::frame(&body.0, out);
    }
}

struct Encoder(Vec<u8>);

impl Encoder {
    fn number(&mut self, mut value: u64) {
        while value >= 0x80 {
            self.0.push(value as u8 | 0x80);
            value >>= 7;
        }
        self.0.push(value as u8);
    }

    fn numbers(&mut self, values: &[u64]) {
        for value in values {
            self.number(*value);
        }
    }

    fn bytes(&mut self, bytes: &[u8]) {
        self.number(bytes.len() as u64);
        self.0.extend_from_slice(bytes);
    }

    /// Writes a code and a connection id, which is rotated to keep outgoing ids short.
    fn on_conn(&mut self, code: u64, conn: ConnId) {
        self.numbers(&[code, conn.0.rotate_left(1)]);
    }

    fn content(&mut self, content: &Content, time_us: u64) {
        match content {
            Content::Ensemble { revision, release, configs } => {
                self.numbers(&[kind::ENSEMBLE, revision.number().into()]);
                self.bytes(release.as_bytes());
                self.number(configs.len() as u64);
                for config in configs {
                    self.bytes(config.as_bytes());
                }
            }
            Content::Start(start) => self.start(start),
            Content::Dial { conn, local_port, remote_port } => {
                self.on_conn(kind::DIAL, *conn);
                self.numbers(&[(*local_port).into(), (*remote_port).into()]);
            }
            Content::Batch(Batch { now, inputs, check }) => {
                let offset = zigzag(now.wall.0.wrapping_sub((time_us / 1000) as i64));
                self.numbers(&[kind::BATCH, now.mono.0, offset, (*check).into()]);
                self.number(inputs.len() as u64);
                for input in inputs {
                    self.recorded_input(input);
                }
            }
            Content::Exit { pid, cause } => {
                let (how, value) = match *cause {
                    ExitCause::Unknown => (0, 0),
                    ExitCause::Code(code) => (1, code),
                    ExitCause::Signal(signal) => (2, signal),
                };
                self.numbers(&[kind::EXIT, (*pid).into(), how, zigzag(value.into())]);
            }
            Content::Action { line } => {
                self.number(kind::ACTION);
                self.bytes(line.as_bytes());
            }
            Content::Paused => self.number(kind::PAUSED),
            Content::Resumed => self.number(kind::RESUMED),
            Content::Links { blocked } => {
                self.numbers(&[kind::LINKS, blocked.len() as u64]);
                for (from, to) in blocked {
                    self.numbers(&[from.0 as u64, to.0 as u64]);
                }
            }
            Content::End { reason, detail } => {
                self.numbers(&[kind::END, *reason as u64]);
                self.bytes(detail.as_bytes());
            }
            Content::Branches(branches) => {
                self.number(kind::BRANCHES);
                self.bytes(branches);
            }
        }
    }

    fn start(&mut self, Start { pid, seed, zoo_cfg, files }: &Start) {
        self.numbers(&[kind::START, (*pid).into(), *seed]);
        self.bytes(zoo_cfg.as_bytes());
        self.number(files.len() as u64);
        for (file, contents) in files {
            self.number(match file.folder {
                StorageDir::Data => 0,
                StorageDir::Log => 1,
                StorageDir::Config => 2,
            });
            self.bytes(file.name.as_bytes());
            self.bytes(contents);
        }
    }

    fn recorded_input(&mut self, input: &RecordedInput) {
        match input {
            RecordedInput::Input(input) => self.input(input),
            RecordedInput::PeerBytes { conn, len } => {
                self.on_conn(tag::PEER_BYTES, *conn);
                self.number((*len).into());
            }
            RecordedInput::Reloaded { ticket } => self.numbers(&[tag::RELOADED, ticket.0]),
            RecordedInput::LostRequest { conn, frame } => {
                self.on_conn(tag::LOST_REQUEST, *conn);
                self.bytes(frame);
            }
            RecordedInput::LostReply { conn, xid } => {
                self.on_conn(tag::LOST_REPLY, *conn);
                self.number(zigzag(xid.0.into()));
            }
        }
    }

    fn input(&mut self, input: &Input) {
        match input {
            Input::Start => self.number(tag::START),
            // There is no subject, because servers with TLS do not record.
            Input::ConnUp { conn, port, remote, subject: _ } => {
                self.on_conn(tag::CONN_UP, *conn);
                self.number(match port {
                    PortKind::Client => 0,
                    PortKind::Quorum => 1,
                    PortKind::Election => 2,
                });
                self.bytes(remote.as_bytes());
            }
            Input::ConnDown { conn } => self.on_conn(tag::CONN_DOWN, *conn),
            Input::ListenFailed => self.on_conn(tag::CONN_DOWN, QUORUM_LISTENER),
            Input::Bytes { conn, chunk } => {
                self.on_conn(tag::BYTES, *conn);
                self.bytes(chunk);
            }
            Input::Drained { conn, through } => {
                self.on_conn(tag::DRAINED, *conn);
                self.number(*through);
            }
            Input::SnapshotSent { conn, whole } => {
                self.on_conn(tag::SNAPSHOT_SENT, *conn);
                self.number((*whole).into());
            }
            Input::Datagram { from, bytes } => {
                self.numbers(&[tag::DATAGRAM, from.0 as u64]);
                self.bytes(bytes);
            }
            Input::Tick => self.number(tag::TICK),
            Input::Persisted { through } => self.numbers(&[tag::PERSISTED, through.0]),
            Input::PersistFailed { ticket, error } => {
                self.numbers(&[tag::PERSIST_FAILED, ticket.0]);
                self.bytes(error.text.as_bytes());
            }
            Input::Reloaded { ticket, recovered: _ } => self.numbers(&[tag::RELOADED, ticket.0]),
            Input::LogRead { conn, part } => {
                self.on_conn(tag::LOG_READ, *conn);
                self.log_chunk(part.as_ref());
            }
            Input::SnapshotDone { zxid } => self.numbers(&[tag::SNAPSHOT_DONE, zxid.0]),
            Input::SnapshotFailed { zxid, error } => {
                self.numbers(&[tag::SNAPSHOT_FAILED, zxid.0]);
                self.bytes(error.as_bytes());
            }
        }
    }

    /// Stores the transactions themselves, because reading the log races with appending to it.
    fn log_chunk(&mut self, chunk: Option<&LogChunk>) {
        let Some(LogChunk { records, last, ends }) = chunk else { return self.number(0) };
        self.number(records.len() as u64);
        for record in records {
            self.bytes(&record.encoded);
        }
        self.numbers(&[last.log.0, last.offset, (*ends).into()]);
    }
}

fn zigzag(value: i64) -> u64 {
    (value << 1 ^ value >> 63) as u64
}
