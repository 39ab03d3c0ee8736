//! Turns files into events.

mod client_forms;
mod clients;
mod entries;
mod entry;
mod forms;
mod layout;
mod notices;
pub(crate) mod pattern;
mod servers;
mod text;
mod unrecognized;

use std::io::{self, BufRead, Read};

use self::entries::Entries;
pub(crate) use self::layout::DAY_MS;
pub(crate) use self::servers::MIXED_LOG;
pub(crate) use self::text::Lines;
pub use self::unrecognized::Unrecognized;
use crate::event::Event;

/// The limit on the text of all files, after decompression.
pub const BYTES_MAX: u64 = 250_000_000;
const LINES_MAX: u32 = 10_000_000;
const EVENTS_MAX: usize = 1_000_000;
/// The rest of a longer line is skipped.
const LINE_LEN_MAX: usize = 1 << 20;

/// The reason that the input cannot be explained.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// The input exceeds a limit.
    #[error(
        "the logs exceed the limit of 250 MB, 10 million lines or 1 million recognized lines; \
         select the hours around the incident"
    )]
    TooLarge,
    /// Nothing in the input comes from ZooKeeper.
    #[error(
        "found no ZooKeeper line; expected a server log as text or gzip, or the output of srvr, \
         stat, mntr or zkServer.sh status"
    )]
    NotALog,
    /// A file cannot be read or decompressed.
    #[error(transparent)]
    Unreadable(#[from] io::Error),
}

/// Collects the files of one ensemble.
#[derive(Default)]
pub struct Reader {
    lines: Lines,
    entries: Entries,
    bytes: u64,
}

pub(crate) struct Input {
    pub lines: Lines,
    /// Sorted by log, and in the order of writing within each log.
    pub events: Vec<Event>,
    pub words: Vec<String>,
    pub unrecognized: Unrecognized,
}

impl Reader {
    /// Reads a file or an excerpt, which may hold the lines of several servers.
    ///
    /// # Errors
    /// Fails if the input cannot be read, or exceeds a limit.
    pub fn add(&mut self, input: &mut dyn Read) -> Result<(), Error> {
        self.lines.file_starts.push(self.lines.count);
        let mut input = text::decode(input)?.take((BYTES_MAX + 1).saturating_sub(self.bytes));
        let mut buffer = Vec::new();
        while input.by_ref().take(LINE_LEN_MAX as u64).read_until(b'\n', &mut buffer)? > 0 {
            if buffer.len() == LINE_LEN_MAX && !buffer.ends_with(b"\n") {
                if buffer.contains(&b'\r') {
                    // The lines end with CR alone.
                    input.by_ref().take(LINE_LEN_MAX as u64).read_until(b'\r', &mut buffer)?;
                } else {
                    input.skip_until(b'\n')?;
                }
            }

            // `contains` is much faster than `split`.
            let parts = if buffer.contains(&b'\r') { usize::MAX } else { 1 };
            for bytes in buffer.trim_ascii_end().splitn(parts, |byte| *byte == b'\r') {
                let line = text::clean(bytes);
                self.entries.add_line(self.lines.count, &line);
                self.lines.push(&line);
            }
            buffer.clear();

            self.bytes = BYTES_MAX + 1 - input.limit();
            let has_too_many =
                self.lines.count > LINES_MAX || self.entries.events.len() > EVENTS_MAX;
            if self.bytes > BYTES_MAX || has_too_many {
                return Err(Error::TooLarge);
            }
        }

        self.entries.end_file();
        Ok(())
    }

    pub(crate) fn finish(self) -> Result<Input, Error> {
        if !self.entries.is_zookeeper() {
            return Err(Error::NotALog);
        }
        let Entries { mut events, words, unrecognized, .. } = self.entries;
        servers::assign_logs(&mut events);
        let mut table = vec![String::new(); words.len()];
        for (word, index) in words {
            table[index as usize] = word;
        }
        Ok(Input { lines: self.lines, events, words: table, unrecognized: unrecognized.total() })
    }
}

/// Returns a line from its message on, or the whole line if it matches no form.
pub(crate) fn without_header(line: &str) -> &str {
    let message = forms::find(line).filter(|(_, form, _)| !form.is_fragment());
    message.map_or(line, |(at, ..)| &line[at..])
}
