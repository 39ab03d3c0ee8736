//! Counts the warnings and errors that the reader does not understand.

use std::collections::BTreeSet;

use serde::Serialize;

/// Further kinds are not distinguished.
const KINDS_MAX: usize = 1000;

/// The warnings and errors that no rule explains. While there are any, a failure may be missed.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Unrecognized {
    /// The number of entries. A stack trace belongs to the entry above it.
    pub lines: u32,
    /// The number of different messages, without regard to their numbers.
    pub kinds: u32,
}

#[derive(Default)]
pub(super) struct Counter {
    lines: u32,
    kinds: BTreeSet<u64>,
}

impl Counter {
    /// Counts an entry, and returns whether it is the first of its kind.
    pub(crate) fn add(&mut self, kind: u64) -> bool {
        self.lines += 1;
        self.kinds.len() < KINDS_MAX && self.kinds.insert(kind)
    }

    pub(crate) fn total(&self) -> Unrecognized {
        Unrecognized { lines: self.lines, kinds: self.kinds.len() as u32 }
    }
}

/// Returns a hash of a message's first line that ignores its numbers.
pub(super) fn kind_of(message: &str) -> u64 {
    let bytes = message.bytes().take_while(|byte| *byte != b'\n');
    let bytes = bytes.filter(|byte| !byte.is_ascii_hexdigit());
    bytes.fold(0, |hash: u64, byte| hash.wrapping_mul(31).wrapping_add(byte.into()))
}
