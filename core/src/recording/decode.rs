//! Decodes the body of a record. The input is untrusted, so every function returns `None` for a
//! value that no recorder writes.

use alloc::string::String;
use alloc::vec::Vec;
use bytes::{Buf, Bytes};

use super::{
    Batch, Content, EndReason, ExitCause, QUORUM_LISTENER, Record, RecordedInput, SERVERS_MAX,
    Start, kind, tag,
};
use crate::config::Revision;
use crate::process::{Input, PortKind};
use crate::storage::{FileId, LogChunk, LogPosition, StorageDir};
use crate::types::{ConnId, MonoTime, Now, ServerId, WallMs, WriteSeq, Xid, Zxid};
use crate::wire::txn;

/// The bound on times in microseconds, about 285 years. It keeps deadlines from overflowing.
const TIME_US_MAX: u64 = 1 << 53;

/// Reads the fields of one record.
pub(super) struct Decoder {
    rest: Bytes,
    /// The revision in the record, if it is newer than this release.
    pub(super) unknown_revision: Option<u32>,
}

impl Decoder {
    pub(super) fn new(body: Bytes) -> Decoder {
        Decoder { rest: body, unknown_revision: None }
    }

    pub(super) fn record(&mut self) -> Option<Record> {
        let server = self.server()?;
        let time_us = self.time()?;
        let content = self.content(time_us)?;
        if !self.rest.is_empty() {
            return None;
        }
        Some(Record { server, time_us, content })
    }

    fn content(&mut self, time_us: u64) -> Option<Content> {
        Some(match self.number()? {
            kind::ENSEMBLE => {
                let number = self.u32()?;
                let Some(revision) = Revision::from_number(number) else {
                    self.unknown_revision = Some(number);
                    return None;
                };
                let release = self.text()?;
                let configs = self.list(Decoder::text)?;
                if !(1..=SERVERS_MAX).contains(&configs.len()) {
                    return None;
                }
                Content::Ensemble { revision, release, configs }
            }
            kind::START => Content::Start(Start {
                pid: self.u32()?,
                seed: self.number()?,
                zoo_cfg: self.text()?,
                files: self.list(Decoder::file)?,
            }),
            kind::DIAL => Content::Dial {
                conn: self.conn()?,
                local_port: self.number()?.try_into().ok()?,
                remote_port: self.number()?.try_into().ok()?,
            },
            kind::BATCH => {
                let mono = MonoTime(self.time()?);
                let unix_ms = self.signed()?.checked_add((time_us / 1000) as i64)?;
                if !(0..TIME_US_MAX as i64 / 1000).contains(&unix_ms) {
                    return None;
                }
                let now = Now { mono, wall: WallMs(unix_ms) };
                let check = self.u32()?;
                Content::Batch(Batch { now, inputs: self.list(Decoder::recorded_input)?, check })
            }
            kind::EXIT => {
                let pid = self.u32()?;
                let how = self.number()?;
                let value = self.i32()?;
                let causes = [ExitCause::Unknown, ExitCause::Code(value), ExitCause::Signal(value)];
                Content::Exit { pid, cause: *causes.get(usize::try_from(how).ok()?)? }
            }
            kind::ACTION => Content::Action { line: self.text()? },
            kind::PAUSED => Content::Paused,
            kind::RESUMED => Content::Resumed,
            kind::LINKS => {
                Content::Links { blocked: self.list(|it| Some((it.server()?, it.server()?)))? }
            }
            kind::END => Content::End { reason: self.end_reason()?, detail: self.text()? },
            kind::BRANCHES => Content::Branches(self.bytes()?),
            _ => return None,
        })
    }

    fn end_reason(&mut self) -> Option<EndReason> {
        Some(match self.number()? {
            0 => EndReason::Stopped,
            1 => EndReason::Saved,
            2 => EndReason::Full,
            3 => EndReason::DataTooLarge,
            4 => EndReason::TooManyServers,
            5 => EndReason::Unsupported,
            6 => EndReason::WriteFailed,
            7 => EndReason::Password,
            _ => return None,
        })
    }

    fn file(&mut self) -> Option<(FileId, Bytes)> {
        let folder = match self.number()? {
            0 => StorageDir::Data,
            1 => StorageDir::Log,
            2 => StorageDir::Config,
            _ => return None,
        };
        Some((FileId { folder, name: self.text()? }, self.bytes()?))
    }

    fn recorded_input(&mut self) -> Option<RecordedInput> {
        Some(match self.number()? {
            tag::PEER_BYTES => RecordedInput::PeerBytes { conn: self.conn()?, len: self.u32()? },
            tag::RELOADED => RecordedInput::Reloaded { ticket: WriteSeq(self.number()?) },
            tag::LOST_REQUEST => {
                RecordedInput::LostRequest { conn: self.conn()?, frame: self.bytes()? }
            }
            tag::LOST_REPLY => {
                RecordedInput::LostReply { conn: self.conn()?, xid: Xid(self.i32()?) }
            }
            tag => RecordedInput::Input(self.input(tag)?),
        })
    }

    fn input(&mut self, tag: u64) -> Option<Input> {
        Some(match tag {
            tag::START => Input::Start,
            tag::CONN_UP => {
                let conn = self.conn()?;
                let port = match self.number()? {
                    0 => PortKind::Client,
                    1 => PortKind::Quorum,
                    2 => PortKind::Election,
                    _ => return None,
                };
                Input::ConnUp { conn, port, remote: self.text()?, subject: None }
            }
            tag::CONN_DOWN => match self.conn()? {
                QUORUM_LISTENER => Input::ListenFailed,
                conn => Input::ConnDown { conn },
            },
            tag::BYTES => Input::Bytes { conn: self.conn()?, chunk: self.bytes()? },
            tag::DRAINED => Input::Drained { conn: self.conn()?, through: self.number()? },
            tag::SNAPSHOT_SENT => Input::SnapshotSent { conn: self.conn()?, whole: self.flag()? },
            tag::DATAGRAM => Input::Datagram { from: self.server()?, bytes: self.bytes()? },
            tag::TICK => Input::Tick,
            tag::PERSISTED => Input::Persisted { through: WriteSeq(self.number()?) },
            tag::PERSIST_FAILED => Input::PersistFailed {
                ticket: WriteSeq(self.number()?),
                error: self.text()?.into(),
            },
            tag::LOG_READ => {
                let conn = self.conn()?;
                let records = self.list(|it| txn::decode(it.bytes()?).ok())?;
                if records.is_empty() {
                    return Some(Input::LogRead { conn, part: None });
                }
                let last = LogPosition { log: Zxid(self.number()?), offset: self.number()? };
                Input::LogRead { conn, part: Some(LogChunk { records, last, ends: self.flag()? }) }
            }
            tag::SNAPSHOT_DONE => Input::SnapshotDone { zxid: Zxid(self.number()?) },
            tag::SNAPSHOT_FAILED => {
                Input::SnapshotFailed { zxid: Zxid(self.number()?), error: self.text()? }
            }
            _ => return None,
        })
    }

    fn number(&mut self) -> Option<u64> {
        let mut value = 0;
        for (at, byte) in self.rest.iter().enumerate().take(10) {
            value |= u64::from(byte & 0x7f) << (7 * at);
            if *byte < 0x80 {
                self.rest.advance(at + 1);
                return Some(value);
            }
        }
        None
    }

    fn signed(&mut self) -> Option<i64> {
        self.number().map(|value| (value >> 1) as i64 ^ -((value & 1) as i64))
    }

    fn u32(&mut self) -> Option<u32> {
        self.number()?.try_into().ok()
    }

    fn i32(&mut self) -> Option<i32> {
        self.signed()?.try_into().ok()
    }

    fn flag(&mut self) -> Option<bool> {
        self.number().map(|value| value != 0)
    }

    fn time(&mut self) -> Option<u64> {
        self.number().filter(|time| *time < TIME_US_MAX)
    }

    fn server(&mut self) -> Option<ServerId> {
        self.number().filter(|id| *id <= SERVERS_MAX as u64).map(|id| ServerId(id as i64))
    }

    fn conn(&mut self) -> Option<ConnId> {
        self.number().map(|id| ConnId(id.rotate_right(1)))
    }

    fn bytes(&mut self) -> Option<Bytes> {
        let len = usize::try_from(self.number()?).ok()?;
        if len > self.rest.len() {
            return None;
        }
        Some(self.rest.split_to(len))
    }

    fn text(&mut self) -> Option<String> {
        core::str::from_utf8(&self.bytes()?).ok().map(String::from)
    }

    /// Reads a list without trusting its length for an allocation.
    fn list<T>(&mut self, element: fn(&mut Decoder) -> Option<T>) -> Option<Vec<T>> {
        let mut list = Vec::new();
        for _ in 0..self.number()? {
            list.push(element(self)?);
        }
        Some(list)
    }
}
