//! Rate-limits log lines per call site.
//!
//! Lines are grouped by call site rather than by text, because the lines caused by a connection
//! flood each contain a different port. The number of suppressed lines is logged. Lines at `debug`
//! level and below are never suppressed.

use std::collections::HashMap;
use std::fmt;
use std::hash::Hash;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use tracing::callsite::Identifier;
use tracing::{Event, Level, Subscriber};
use tracing_subscriber::fmt::format::Writer;
use tracing_subscriber::fmt::{FmtContext, FormatEvent, FormatFields};
use tracing_subscriber::registry::LookupSpan;

/// The number of lines that one call site may log per [`WINDOW`].
///
/// Operators see (disks): Lines of one kind in the server log per 10 s. Further lines are only
/// counted.
const LINES_MAX: u32 = 50;
const WINDOW: Duration = Duration::from_secs(10);

/// Wraps the formatter `F` and suppresses lines that exceed the rate limit.
#[derive(Debug)]
pub struct Flood<F> {
    format: F,
    kinds: Mutex<Kinds<Identifier>>,
}

impl<F> Flood<F> {
    /// Creates a rate limiter around `format`.
    pub fn new(format: F) -> Flood<F> {
        Flood { format, kinds: Mutex::default() }
    }
}

impl<S, N, F> FormatEvent<S, N> for Flood<F>
where
    S: Subscriber + for<'a> LookupSpan<'a>,
    N: for<'a> FormatFields<'a> + 'static,
    F: FormatEvent<S, N>,
{
    fn format_event(
        &self,
        context: &FmtContext<'_, S, N>,
        mut writer: Writer<'_>,
        event: &Event<'_>,
    ) -> fmt::Result {
        if *event.metadata().level() > Level::INFO {
            return self.format.format_event(context, writer, event);
        }
        let mut kinds = self.kinds.lock().unwrap_or_else(PoisonError::into_inner);
        let now = Instant::now();
        for line in kinds.counted(now) {
            writeln!(writer, "{line}")?;
        }
        let Some(kind) = kinds.admit(event.metadata().callsite(), now) else { return Ok(()) };
        let mut line = String::new();
        self.format.format_event(context, Writer::new(&mut line), event)?;
        writer.write_str(&line)?;
        kind.last = line;
        Ok(())
    }
}

#[derive(Debug)]
struct Kinds<K>(HashMap<K, Kind>);

impl<K> Default for Kinds<K> {
    fn default() -> Kinds<K> {
        Kinds(HashMap::new())
    }
}

/// The counters of one call site in the current window.
#[derive(Debug)]
struct Kind {
    since: Instant,
    written: u32,
    held_back: u64,
    /// The last line that was logged.
    last: String,
}

impl<K: Eq + Hash> Kinds<K> {
    /// Counts a line, and returns its call site's state if the line may be logged.
    fn admit(&mut self, kind: K, now: Instant) -> Option<&mut Kind> {
        let new = || Kind { since: now, written: 0, held_back: 0, last: String::new() };
        let kind = self.0.entry(kind).or_insert_with(new);
        if now.duration_since(kind.since) >= WINDOW {
            *kind = new();
        }
        if kind.written == LINES_MAX {
            kind.held_back += 1;
            return None;
        }
        kind.written += 1;
        Some(kind)
    }

    /// Returns a summary line for each call site that suppressed lines in a window that has ended.
    fn counted(&mut self, now: Instant) -> Vec<String> {
        let is_due = |kind: &&mut Kind| kind.held_back > 0 && now >= kind.since + WINDOW;
        let tell = |kind: &mut Kind| {
            let held_back = std::mem::take(&mut kind.held_back);
            format!("{} [and {held_back} more lines like it]", kind.last.trim_end())
        };
        self.0.values_mut().filter(is_due).map(tell).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn suppresses_and_counts_lines_over_limit() {
        let (mut kinds, start) = (Kinds::default(), Instant::now());
        let mut written = 0;
        for number in 0..LINES_MAX + 7 {
            if let Some(kind) = kinds.admit("a", start) {
                kind.last = format!("line {number}\n");
                written += 1;
            }
        }
        assert_eq!(written, LINES_MAX);
        assert!(kinds.admit("b", start).is_some(), "each call site has its own limit");
        assert!(kinds.counted(start + WINDOW / 2).is_empty());
        let later = start + WINDOW;
        assert_eq!(kinds.counted(later), ["line 49 [and 7 more lines like it]"]);
        assert!(kinds.counted(later).is_empty(), "the summary is logged only once");
        assert!(kinds.admit("a", later).is_some(), "a new window has begun");
    }
}
