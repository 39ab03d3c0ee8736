//! Recognizes a file that lists its newest line first, and restores the order of writing.

use super::layout;
use super::text::Lines;

/// An excerpt of a few lines from different servers may descend by chance.
const STEPS_MIN: u32 = 3;
/// Threads and servers write slightly out of order, so some steps go the other way.
const STEPS_RATIO: u32 = 3;

/// Returns the part of a line that has its time and its level, or begins its stack frame.
fn head(line: &str) -> &str {
    let (_, content) = layout::split_source(line);
    &content[..content.floor_char_boundary(300)]
}

/// Whether the time of these lines mostly goes backwards.
pub(super) fn is_newest_first(lines: &[String]) -> bool {
    let times: Vec<i64> = lines.iter().filter_map(|line| layout::time(line)).collect();
    let mut back = 0;
    let mut forward = 0;
    for pair in times.windows(2) {
        back += u32::from(pair[1] < pair[0]);
        forward += u32::from(pair[1] > pair[0]);
    }
    back >= STEPS_MIN && back > STEPS_RATIO * forward
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// The first line of an entry.
    Header {
        is_warning: bool,
    },
    /// The first line of a stack trace.
    Exception,
    Frame,
    Other,
}

fn kind(line: &str) -> Kind {
    let line = layout::unquote(line);
    let head = head(&line);
    if let Some(at) = layout::find_level(head) {
        Kind::Header { is_warning: head[at..].starts_with(['W', 'E', 'F']) }
    } else if layout::stack_frame(head).is_some() {
        Kind::Frame
    } else if head.contains("Caused by") {
        Kind::Other
    } else if layout::is_exception(head) {
        Kind::Exception
    } else {
        Kind::Other
    }
}

/// The lines of a file that lists its newest entry first.
#[derive(Default)]
pub(super) struct Reversed {
    lines: Lines,
    previous: Option<Kind>,
    has_headers: bool,
    /// Positive if the stack traces read downwards, as when a viewer sorts whole entries.
    downwards: i64,
}

impl Reversed {
    pub(crate) fn count(&self) -> u32 {
        self.lines.count
    }

    pub(crate) fn push(&mut self, line: &str) {
        let current = kind(line);
        self.has_headers |= matches!(current, Kind::Header { .. });
        self.downwards += match (self.previous, current) {
            (Some(Kind::Header { is_warning: true }), Kind::Exception)
            | (Some(Kind::Exception), Kind::Frame) => 1,
            (Some(Kind::Exception), Kind::Header { is_warning: true })
            | (Some(Kind::Frame) | None, Kind::Exception) => -1,
            _ => 0,
        };
        self.previous = Some(current);
        self.lines.push(line);
    }

    /// Passes each line and its 1-based number to `read`, oldest first.
    pub(crate) fn restore(self, read: &mut dyn FnMut(u32, &str)) {
        let has_whole_entries = self.has_headers && self.downwards >= 0;
        let mut number = self.lines.count;
        // The lines below a header that has not been reached yet, last first.
        let mut below: Vec<(u32, String)> = Vec::new();

        for block in self.lines.into_blocks().into_iter().rev() {
            for line in block.split_terminator('\n').rev() {
                if has_whole_entries && !matches!(kind(line), Kind::Header { .. }) {
                    below.push((number, line.to_owned()));
                } else {
                    read(number, line);
                    below.drain(..).rev().for_each(|(number, line)| read(number, &line));
                }
                number -= 1;
            }
        }
        below.drain(..).rev().for_each(|(number, line)| read(number, &line));
    }
}
