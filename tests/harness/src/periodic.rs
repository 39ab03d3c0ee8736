//! Work that a background thread repeats.

use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread::{self, JoinHandle};
use std::time::Duration;

/// A thread that repeats its work. Dropping it waits until the thread has ended.
pub struct Periodic(Option<(Sender<()>, JoinHandle<()>)>);

impl Periodic {
    /// Starts a thread that pauses for `interval` before each call of `work`.
    pub fn start(interval: Duration, mut work: impl FnMut() + Send + 'static) -> Periodic {
        let (keep, dropped) = mpsc::channel();
        let thread = thread::spawn(move || {
            while dropped.recv_timeout(interval) == Err(RecvTimeoutError::Timeout) {
                work();
            }
        });
        Periodic(Some((keep, thread)))
    }
}

impl Drop for Periodic {
    fn drop(&mut self) {
        if let Some((keep, thread)) = self.0.take() {
            drop(keep);
            let _ = thread.join();
        }
    }
}
