//! The console output that waits for a page's next poll.

use std::collections::VecDeque;

use serde::Serialize;
use zablab_core::types::WallMs;
use zablab_core::zkcli::transcript::{ConsoleEntry, Transcript};

/// Runtime limit (live mode, bytes): Console output that a page has not fetched. The oldest output
/// is dropped.
const PENDING_BYTES_MAX: usize = 1 << 20;

/// A numbered sequence of entries, without those that were acknowledged or dropped.
#[derive(Default)]
pub struct PendingOutput {
    entries: VecDeque<Entry>,
    first_number: u64,
    bytes: usize,
}

/// A [`ConsoleEntry`] as JSON, which can also have the hints `sessionReplaced` and
/// `writesRefused`.
#[derive(Default, Serialize)]
pub struct Entry {
    kind: String,
    text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    prompt: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    hint: Option<String>,
}

impl PendingOutput {
    /// Returns the entries, oldest first.
    pub fn entries(&self) -> &VecDeque<Entry> {
        &self.entries
    }

    /// Returns the number of the first entry.
    pub fn first_number(&self) -> u64 {
        self.first_number
    }

    /// Removes the entries before `number`.
    pub fn acknowledge(&mut self, number: u64) {
        while self.first_number < number && !self.entries.is_empty() {
            self.remove_oldest();
        }
    }

    /// Reports that the servers ended the session, and that a new one was opened.
    pub fn session_replaced(&mut self) {
        self.store_hint("sessionReplaced");
    }

    /// Reports that the last command has failed because the session sends only reads.
    pub fn writes_refused(&mut self) {
        self.store_hint("writesRefused");
    }

    fn store_hint(&mut self, name: &str) {
        self.store(Entry { kind: "hint".into(), hint: Some(name.into()), ..Entry::default() });
    }

    fn store(&mut self, entry: Entry) {
        self.bytes += size_of::<Entry>() + entry.text.len();
        self.entries.push_back(entry);
        while self.bytes > PENDING_BYTES_MAX {
            self.remove_oldest();
        }
    }

    fn remove_oldest(&mut self) {
        if let Some(entry) = self.entries.pop_front() {
            self.bytes -= size_of::<Entry>() + entry.text.len();
            self.first_number += 1;
        }
    }
}

impl Transcript for PendingOutput {
    const REPLACES_SESSIONS: bool = true;

    fn push(&mut self, ConsoleEntry { kind, text, prompt, hint }: ConsoleEntry) {
        let camel_case = |name: String| name[..1].to_lowercase() + &name[1..];
        let hint = hint.map(|hint| camel_case(format!("{hint:?}")));
        self.store(Entry { kind: camel_case(format!("{kind:?}")), text, prompt, hint });
    }

    fn format_date(at: WallMs) -> String {
        crate::common::date::format_date(at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn drops_the_oldest_output_and_keeps_the_numbering() {
        let mut transcript = PendingOutput::default();
        for _ in 0..100 {
            transcript.event(&"é".repeat(64 << 10));
        }
        assert_eq!((transcript.first_number(), transcript.entries().len()), (85, 15));
        assert!(transcript.entries().iter().all(|it| it.hint.as_deref() == Some("truncated")));
        transcript.acknowledge(1000);
        assert_eq!((transcript.first_number(), transcript.bytes), (100, 0));
    }
}
