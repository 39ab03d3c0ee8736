//! The text that a simulated client's console has printed.

use std::sync::Arc;

use zablab_core::types::WallMs;
use zablab_core::zkcli::transcript::{ConsoleEntry, ConsoleEntryKind, Transcript};

#[derive(Clone, Debug, Default)]
pub(super) struct Entries(pub(super) Arc<Vec<ConsoleEntry>>);

impl Entries {
    pub(super) fn last_output(&self) -> Option<String> {
        use ConsoleEntryKind::{Command, Error, Output};
        let start = self.0.iter().rposition(|entry| entry.kind == Command)?;
        let results = self.0[start..].iter().filter(|e| matches!(e.kind, Output | Error));
        Some(results.map(|entry| entry.text.as_str()).collect::<Vec<_>>().join("\n"))
    }
}

impl Transcript for Entries {
    fn push(&mut self, entry: ConsoleEntry) {
        Arc::make_mut(&mut self.0).push(entry);
    }

    fn format_date(at: WallMs) -> String {
        super::date::format_utc(at)
    }
}
