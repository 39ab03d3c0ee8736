//! Turns files into events.

mod client_forms;
mod clients;
mod copies;
mod entries;
mod entry;
mod forms;
mod layout;
mod logs;
mod notices;
mod pattern;
mod reversed;
mod senders;
mod servers;
mod skipped;
mod text;
mod unpack;
mod unrecognized;
mod zip;

use std::io::{self, BufRead, Read};

use self::entries::Entries;
pub(crate) use self::logs::MIXED_LOG;
use self::reversed::Reversed;
pub use self::skipped::{SkipReason, Skipped};
pub(crate) use self::text::Lines;
use self::unpack::Unpacked;
pub use self::unrecognized::Unrecognized;
use crate::event::Event;

/// The limit on the text of all files, after decompression.
pub const BYTES_MAX: u64 = 250_000_000;
const LINES_MAX: u32 = 10_000_000;
const EVENTS_MAX: usize = 1_000_000;
/// The rest of a longer line is skipped.
const LINE_LEN_MAX: usize = 1 << 20;
const SAMPLE_LINES: usize = 2000;

/// The reason that the input cannot be explained.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The input exceeds a limit.
    #[error(
        "the logs exceed the limit of 250 MB, 10 million lines or 1 million recognized lines; \
         select the hours around the incident"
    )]
    TooLarge,
    /// Nothing in the input comes from ZooKeeper.
    #[error(
        "found no ZooKeeper line; expected the log of a server or client as text, gzip or ZIP, or \
         the output of srvr, stat, mntr or zkServer.sh status"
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
    files: usize,
    bytes: u64,
    buffer: Vec<u8>,
    unpacked: Unpacked,
    skipped: Vec<Skipped>,
    is_reversed: bool,
}

pub(crate) struct Input {
    pub lines: Lines,
    /// Sorted by log, and in the order of writing within each log.
    pub events: Vec<Event>,
    pub words: Vec<String>,
    pub unrecognized: Unrecognized,
    pub skipped: Vec<Skipped>,
    /// Whether a file listed its newest line first.
    pub is_reversed: bool,
}

impl Reader {
    fn add_text(&mut self, input: &mut dyn BufRead) -> Result<(), Error> {
        // The first lines show in which order the file must be read.
        let mut sample = Vec::new();
        let mut sample_len = 0;
        let mut has_more = true;
        while has_more && sample.len() < SAMPLE_LINES && sample_len < LINE_LEN_MAX {
            has_more = read_line(input, &mut self.bytes, &mut self.buffer, &mut |line| {
                sample_len += line.len();
                sample.push(line.to_owned());
            })?;
        }

        if reversed::is_newest_first(&sample) {
            self.add_reversed(&sample, input)?;
        } else {
            self.add_in_order(&sample, input)?;
        }
        self.entries.end_file();
        self.check_counts(0)
    }

    fn add_in_order(&mut self, sample: &[String], rest: &mut dyn BufRead) -> Result<(), Error> {
        for line in sample {
            add_line(&mut self.entries, &mut self.lines, line);
        }
        while read_line(rest, &mut self.bytes, &mut self.buffer, &mut |line| {
            add_line(&mut self.entries, &mut self.lines, line);
        })? {
            self.check_counts(0)?;
        }
        Ok(())
    }

    fn add_reversed(&mut self, sample: &[String], rest: &mut dyn BufRead) -> Result<(), Error> {
        let mut reversed = Reversed::default();
        for line in sample {
            reversed.push(line);
        }
        while read_line(rest, &mut self.bytes, &mut self.buffer, &mut |it| reversed.push(it))? {
            self.check_counts(reversed.count())?;
        }

        self.is_reversed = true;
        reversed.restore(&mut |number, line| {
            // The caller reports the excess.
            if self.entries.events.len() <= EVENTS_MAX {
                self.lines.push_number(number);
                add_line(&mut self.entries, &mut self.lines, line);
            }
        });
        Ok(())
    }

    fn check_counts(&self, pending_lines: u32) -> Result<(), Error> {
        if self.lines.count + pending_lines > LINES_MAX || self.entries.events.len() > EVENTS_MAX {
            return Err(Error::TooLarge);
        }
        Ok(())
    }

    pub(crate) fn finish(mut self) -> Result<Input, Error> {
        if !self.entries.is_zookeeper() {
            return Err(Error::NotALog);
        }
        self.skipped.sort_by_key(|it| it.reason);
        let Entries { mut events, words, unrecognized, .. } = self.entries;
        servers::assign_logs(&mut events);
        let mut table = vec![String::new(); words.len()];
        for (word, index) in words {
            table[index as usize] = word;
        }
        Ok(Input {
            lines: self.lines,
            events,
            words: table,
            skipped: self.skipped,
            unrecognized: unrecognized.total(),
            is_reversed: self.is_reversed,
        })
    }
}

fn add_line(entries: &mut Entries, lines: &mut Lines, line: &str) {
    entries.add_line(lines.count, line);
    lines.push(line);
}

/// Reads up to the next LF, passes each line in that text to `add`, and adds its size to `total`.
/// Returns `false` at the end of the input.
fn read_line(
    input: &mut dyn BufRead,
    total: &mut u64,
    buffer: &mut Vec<u8>,
    add: &mut dyn FnMut(&str),
) -> Result<bool, Error> {
    let mut input = input.take((BYTES_MAX + 1).saturating_sub(*total));
    buffer.clear();
    input.by_ref().take(LINE_LEN_MAX as u64).read_until(b'\n', buffer)?;
    if buffer.len() == LINE_LEN_MAX && !buffer.ends_with(b"\n") {
        if buffer.contains(&b'\r') {
            // The lines end with CR alone.
            input.by_ref().take(LINE_LEN_MAX as u64).read_until(b'\r', buffer)?;
        } else {
            input.skip_until(b'\n')?;
        }
    }

    *total = BYTES_MAX + 1 - input.limit();
    if *total > BYTES_MAX {
        return Err(Error::TooLarge);
    }
    if buffer.is_empty() {
        return Ok(false);
    }

    // `contains` is much faster than `split`.
    let parts = if buffer.contains(&b'\r') { usize::MAX } else { 1 };
    for bytes in buffer.trim_ascii_end().splitn(parts, |byte| *byte == b'\r') {
        add(&text::clean(bytes));
    }
    Ok(true)
}

/// Returns a line from its message on, or the whole line if it matches no form.
pub(crate) fn without_header(line: &str) -> &str {
    let message = forms::find(line).filter(|(_, form, _)| !form.is_fragment());
    message.map_or(line, |(at, ..)| &line[at..])
}
