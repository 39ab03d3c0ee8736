//! Reads a recording incrementally, from chunks that may end anywhere.

use alloc::vec::Vec;

use super::decode::Decoder;
use super::framing::{END, START, unframe};
use super::{Content, ENSEMBLE, FILE_HEADER, FORMAT_VERSION, RECORD_BYTES_MAX, Record};
use crate::types::ServerId;

/// Why a recording cannot be read any further.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub enum RecordingError {
    /// The file does not start with [`FILE_HEADER`].
    #[error("this is not a Zablab recording")]
    NotARecording,
    /// The file has an unknown format version.
    #[error(
        "the recording has format version {found}, but this release reads version {FORMAT_VERSION}"
    )]
    Version {
        /// The version in the file.
        found: u8,
    },
    /// The recorded servers had a behavior that this release does not know.
    #[error("the recording is from a later release (protocol revision {found})")]
    Revision {
        /// The revision in the file.
        found: u32,
    },
    /// A record is invalid or has the wrong checksum.
    #[error("the recording is damaged at byte {offset}")]
    Damaged {
        /// The offset of the record.
        offset: u64,
    },
    /// The file ends inside a record.
    #[error("the recording is truncated: the record at byte {offset} is incomplete")]
    Truncated {
        /// The offset of the record.
        offset: u64,
    },
}

/// An incremental reader. It guarantees that the first record, and no other, is
/// [`Content::Ensemble`], that all server ids belong to that ensemble, and that only
/// [`Content::Branches`] follows [`Content::End`].
#[derive(Clone, Debug, Default)]
pub struct Reader {
    buffer: Vec<u8>,
    /// The number of bytes at the front of `buffer` that have been consumed.
    consumed: usize,
    /// The number of unconsumed bytes that are known not to end the current record.
    scanned: usize,
    /// The file offset of the first unconsumed byte.
    offset: u64,
    /// The size of the ensemble, or 0 before the first record.
    servers: usize,
    /// The unfinished records of servers that have not restarted since, with their offsets.
    unfinished: Vec<(ServerId, u64)>,
    has_ended: bool,
    error: Option<RecordingError>,
}

impl Reader {
    /// Adds the next bytes of the file.
    pub fn push(&mut self, chunk: &[u8]) {
        if self.error.is_some() {
            return;
        }
        if self.consumed >= self.buffer.len() / 2 {
            self.buffer.drain(..core::mem::take(&mut self.consumed));
        }
        self.buffer.extend_from_slice(chunk);
    }

    /// Returns the next record, or `None` if more bytes are needed.
    ///
    /// # Errors
    /// Fails if the file is not a valid recording. All later calls return the same error.
    pub fn next_record(&mut self) -> Result<Option<Record>, RecordingError> {
        if let Some(error) = self.error {
            return Err(error);
        }
        self.read().inspect_err(|error| self.error = Some(*error))
    }

    /// Checks that the file may end here. Call it after `next_record` has returned `None`.
    ///
    /// # Errors
    /// Fails after an earlier error, or if the file ends inside a record or has no records.
    pub fn finish(&self) -> Result<(), RecordingError> {
        match self.error {
            Some(error) => Err(error),
            None if self.offset == 0 => Err(RecordingError::NotARecording),
            None if self.servers == 0 || (!self.has_ended && self.consumed < self.buffer.len()) => {
                Err(RecordingError::Truncated { offset: self.offset })
            }
            None => Ok(()),
        }
    }

    fn read(&mut self) -> Result<Option<Record>, RecordingError> {
        if self.offset == 0 && !self.read_header()? {
            return Ok(None);
        }

        loop {
            let offset = self.offset;
            let rest = &self.buffer[self.consumed..];
            let damaged = RecordingError::Damaged { offset };
            let Some((first, rest)) = rest.split_first() else { return Ok(None) };
            if *first != START || self.scanned > RECORD_BYTES_MAX {
                return Err(damaged);
            }

            let marker = rest[self.scanned..].iter().position(|byte| matches!(*byte, START | END));
            let Some(len) = marker.map(|at| self.scanned + at) else {
                self.scanned = rest.len();
                return Ok(None);
            };
            if rest[len] == START {
                // The writer was killed before it acted on this record, or the file was saved here.
                if let Some(server) = rest[..len].first().map(|id| ServerId((*id).into()))
                    && self.unfinished.iter().all(|(other, _)| *other != server)
                {
                    self.unfinished.push((server, offset));
                }
                self.consume(1 + len);
                continue;
            }

            let mut decoder = Decoder::new(unframe(&rest[..len]).ok_or(damaged)?.into());
            let Some(record) = decoder.record() else {
                let revision = decoder.unknown_revision;
                return Err(revision.map_or(damaged, |found| RecordingError::Revision { found }));
            };

            let is_wanted = !self.has_ended || matches!(record.content, Content::Branches(_));
            if is_wanted {
                self.admit(&record)?;
            }
            self.consume(len + 2);
            if is_wanted {
                return Ok(Some(record));
            }
        }
    }

    /// Consumes the file header, and returns whether it is complete.
    fn read_header(&mut self) -> Result<bool, RecordingError> {
        let magic = &FILE_HEADER[..FILE_HEADER.len() - 1];
        if self.buffer.iter().zip(magic).any(|(found, expected)| found != expected) {
            return Err(RecordingError::NotARecording);
        }
        match self.buffer.get(magic.len()) {
            None => Ok(false),
            Some(&FORMAT_VERSION) => {
                self.consume(FILE_HEADER.len());
                Ok(true)
            }
            Some(&found) => Err(RecordingError::Version { found }),
        }
    }

    /// Checks that a record may follow the earlier ones.
    fn admit(&mut self, record: &Record) -> Result<(), RecordingError> {
        let servers = self.servers;
        let is_member = |server: ServerId| (1..=servers as i64).contains(&server.0);
        let is_valid = match &record.content {
            Content::Ensemble { configs, .. } => {
                self.servers = configs.len();
                servers == 0
            }
            Content::Start(_) => {
                self.unfinished.retain(|(server, _)| *server != record.server);
                is_member(record.server)
            }
            Content::Dial { .. } | Content::Batch(_) => {
                // A process that continues cannot have been killed, so its record was damaged.
                if let Some(&(_, offset)) = self.unfinished.iter().find(|it| it.0 == record.server)
                {
                    return Err(RecordingError::Damaged { offset });
                }
                is_member(record.server)
            }
            Content::Exit { .. } | Content::Paused | Content::Resumed => is_member(record.server),
            Content::Links { blocked } => {
                servers > 0 && blocked.iter().all(|(from, to)| is_member(*from) && is_member(*to))
            }
            Content::Action { .. } | Content::End { .. } | Content::Branches(_) => {
                self.has_ended |= matches!(record.content, Content::End { .. });
                servers > 0 && (record.server == ENSEMBLE || is_member(record.server))
            }
        };
        if is_valid { Ok(()) } else { Err(RecordingError::Damaged { offset: self.offset }) }
    }

    fn consume(&mut self, len: usize) {
        self.consumed += len;
        self.offset += len as u64;
        self.scanned = 0;
    }
}
