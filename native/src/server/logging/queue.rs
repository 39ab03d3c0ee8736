//! A bounded queue in front of a log, so that a stalled disk or pipe blocks only one writer thread.

use std::io;
use std::mem;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use crate::common::threads;

/// An item for the writer thread.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Entry {
    /// One or more complete lines.
    Text(Vec<u8>),
    /// This many lines were dropped here, because the queue was full.
    Dropped(u64),
}

/// The sending side of the queue. Its lock is never held during IO.
#[derive(Clone, Debug)]
pub struct LineQueue(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    capacity: usize,
    state: Mutex<State>,
    has_entries: Condvar,
    is_drained: Condvar,
}

#[derive(Debug, Default)]
struct State {
    texts: Vec<Vec<u8>>,
    bytes: usize,
    /// The lines dropped after those in `texts`.
    dropped: u64,
    /// The lines, whether queued or dropped, that the writer thread has not dealt with yet.
    unwritten: u64,
}

impl LineQueue {
    /// Starts a thread that passes each entry to `write`. Lines are dropped while `capacity` bytes
    /// are waiting for it. Exits if the thread cannot be started.
    pub fn start(
        name: &str,
        capacity: usize,
        write: impl FnMut(Entry) + Send + 'static,
    ) -> LineQueue {
        let has_entries = Condvar::new();
        let is_drained = Condvar::new();
        let shared = Shared { capacity, state: Mutex::default(), has_entries, is_drained };
        let queue = LineQueue(Arc::new(shared));
        let receiver = queue.clone();
        threads::start_or_exit(name, move || receiver.run(write));
        queue
    }

    /// Queues complete lines. Returns whether they are the first to be dropped since the writer
    /// thread last made progress.
    pub fn push(&self, text: Vec<u8>) -> bool {
        let lines = count_lines(&text);
        let mut state = self.lock();
        state.unwritten += lines;
        if state.bytes >= self.0.capacity {
            state.dropped += lines;
            return state.dropped == lines;
        }

        state.bytes += text.len();
        state.texts.push(text);
        let was_empty = state.texts.len() == 1;
        drop(state);
        if was_empty {
            self.0.has_entries.notify_one();
        }
        false
    }

    /// Waits up to `timeout` for the queue to drain. Returns the number of unwritten lines.
    pub fn flush(&self, timeout: Duration) -> u64 {
        let is_pending = |state: &mut State| state.unwritten > 0;
        let waited = self.0.is_drained.wait_timeout_while(self.lock(), timeout, is_pending);
        waited.unwrap_or_else(PoisonError::into_inner).0.unwritten
    }

    fn run(&self, mut write: impl FnMut(Entry)) {
        loop {
            let waited = self.0.has_entries.wait_while(self.lock(), |it| it.texts.is_empty());
            let mut state = waited.unwrap_or_else(PoisonError::into_inner);
            let texts = mem::take(&mut state.texts);
            let dropped = mem::take(&mut state.dropped);
            let lines = state.unwritten;
            state.bytes = 0;
            drop(state);
            texts.into_iter().map(Entry::Text).for_each(&mut write);
            if dropped > 0 {
                write(Entry::Dropped(dropped));
            }
            self.lock().unwritten -= lines;
            self.0.is_drained.notify_all();
        }
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl io::Write for &LineQueue {
    fn write(&mut self, text: &[u8]) -> io::Result<usize> {
        self.push(text.to_vec());
        Ok(text.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Returns the number of lines in `text`.
pub fn count_lines(text: &[u8]) -> u64 {
    text.split_inclusive(|byte| *byte == b'\n').count() as u64
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;

    use super::*;

    #[test]
    fn a_stalled_writer_blocks_nobody_and_reports_the_dropped_lines() {
        let (sender, entries) = mpsc::channel();
        let (release, released) = mpsc::channel::<()>();
        let stalled = move |entry| {
            sender.send(entry).expect("the test is running");
            let _ = released.recv();
        };
        let queue = LineQueue::start("test", 4, stalled);
        let text = |text: &str| Entry::Text(text.into());
        queue.push("a\n".into());
        assert_eq!(entries.recv(), Ok(text("a\n")));
        let first_drops = ["b\n", "c\n", "d\ne\n", "f\n"].map(|lines| queue.push(lines.into()));
        assert_eq!(first_drops, [false, false, true, false]);
        assert_eq!(queue.flush(Duration::from_millis(1)), 6);
        drop(release);
        assert_eq!(queue.flush(Duration::from_secs(60)), 0);
        queue.push("g\n".into());
        assert_eq!(queue.flush(Duration::from_secs(60)), 0);
        let rest: Vec<Entry> = entries.try_iter().collect();
        assert_eq!(rest, [text("b\n"), text("c\n"), Entry::Dropped(3), text("g\n")]);
    }
}
