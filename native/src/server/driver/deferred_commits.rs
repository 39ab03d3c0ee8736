//! Keeps a long backlog of writes from delaying quiet clients.
//!
//! One batch of inputs from the peers and the log can commit thousands of writes. While that many
//! are pending, such inputs are handled in order, for one time slice after each batch. They have a
//! queue of their own, so that they never wait behind busy clients.

use tokio::time::Instant;
use zablab_core::process::Input;

use super::Driver;
use super::deferred::connection_of;

/// The number of pending transactions from which inputs are queued. Below it, large batches take
/// little time and save system calls.
const PENDING_MIN: usize = 2000;
/// The size of the pieces in which a peer's data is handled: about 400 ACKs or COMMITs.
const PIECE_BYTES: usize = 8 << 10;

impl Driver {
    /// Handles an input from a peer or the disk, or queues it during a long backlog.
    pub(super) fn handle_or_defer_commits(&mut self, input: Input) {
        let has_backlog = self.endpoint.history().pending().len() >= PENDING_MIN;
        if !has_backlog && self.deferred_commits.is_empty() {
            return self.deliver(input);
        }

        if let Some(connection) = connection_of(&input).and_then(|it| self.connection_mut(it)) {
            connection.defer_input();
        }
        self.deferred_commits.push_back(input);
    }

    /// Handles the queued inputs for one time slice.
    pub(super) fn handle_deferred_commits(&mut self) {
        if self.deferred_commits.is_empty() {
            return;
        }

        self.start_slice();
        while let Some(piece) = self.next_piece() {
            self.deliver(piece);
            if Instant::now() >= self.slice_ends {
                return;
            }
        }
    }

    fn next_piece(&mut self) -> Option<Input> {
        if let Input::Bytes { conn, chunk } = self.deferred_commits.front_mut()?
            && chunk.len() > PIECE_BYTES
        {
            return Some(Input::Bytes { conn: *conn, chunk: chunk.split_to(PIECE_BYTES) });
        }

        let input = self.deferred_commits.pop_front()?;
        if let Some(connection) = connection_of(&input).and_then(|it| self.connection_mut(it)) {
            connection.take_deferred_input();
        }
        Some(input)
    }
}
