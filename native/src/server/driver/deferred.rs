//! Keeps pipelining clients from delaying everything else on the core thread.
//!
//! One chunk of requests can take milliseconds, so a batch with hundreds of them would hold up
//! quiet clients, heartbeats and commits. Once a batch has used its time slice, the inputs of busy
//! clients are therefore put into a FIFO queue, which gets one slice after each batch.

use std::time::Duration;

use tokio::time::Instant;
use zablab_core::process::{Input, PortKind};
use zablab_core::types::ConnId;

use super::{ConnectionSlot, Driver};

/// How long busy clients are served before the sockets are polled again.
const TIME_SLICE: Duration = Duration::from_millis(1);
/// A client with more requests than this in one chunk is busy.
const QUIET_REQUESTS_MAX: usize = 4;
/// A client is also busy if its last input had more effects than this. A write has one for the log
/// and one for each follower.
const QUIET_EFFECTS_MAX: usize = 32;

impl Driver {
    /// Starts a time slice for busy clients.
    pub(super) fn start_slice(&mut self) {
        self.slice_ends = Instant::now() + TIME_SLICE;
    }

    /// Handles an input from a socket or a disk, or defers it if it belongs to a busy client.
    pub(super) fn handle_or_defer(&mut self, input: Input) {
        let Some(conn) = connection_of(&input) else { return self.handle_or_defer_commits(input) };
        let Some(ConnectionSlot::Open { connection, is_busy, .. }) =
            self.connections.get_mut(&conn)
        else {
            return self.deliver(input);
        };
        if connection.port() != PortKind::Client {
            return self.handle_or_defer_commits(input);
        }

        let is_expensive = match &input {
            Input::Bytes { chunk, .. } => *is_busy || is_pipelined(chunk),
            // The core then continues with the requests that it has buffered.
            Input::Drained { .. } => connection.is_paused(),
            _ => false,
        };
        let must_wait =
            is_expensive && (!self.deferred.is_empty() || Instant::now() >= self.slice_ends);
        if must_wait || connection.has_deferred_input() {
            connection.defer_input();
            self.deferred.push_back((conn, input));
        } else {
            self.deliver_from_client(conn, input);
        }
    }

    /// Handles deferred inputs for one time slice.
    pub(super) fn handle_deferred(&mut self) {
        if self.deferred.is_empty() {
            return;
        }

        self.start_slice();
        while let Some((conn, input)) = self.deferred.pop_front() {
            if let Some(connection) = self.connection_mut(conn) {
                connection.take_deferred_input();
            }
            self.deliver_from_client(conn, input);
            if Instant::now() >= self.slice_ends {
                return;
            }
        }
    }

    /// Delivers a client's input, and notes whether the client is busy.
    fn deliver_from_client(&mut self, conn: ConnId, input: Input) {
        let has_requests = matches!(input, Input::Bytes { .. });
        let effects_before = self.effect_count;
        self.deliver(input);

        if has_requests
            && let Some(ConnectionSlot::Open { connection, is_busy, .. }) =
                self.connections.get_mut(&conn)
        {
            let effects = self.effect_count.wrapping_sub(effects_before);
            *is_busy = connection.is_paused() || effects > QUIET_EFFECTS_MAX;
        }
    }
}

/// Returns the connection whose inputs must stay in order with `input`.
pub(super) fn connection_of(input: &Input) -> Option<ConnId> {
    match input {
        Input::Bytes { conn, .. } | Input::Drained { conn, .. } | Input::ConnDown { conn } => {
            Some(*conn)
        }
        _ => None,
    }
}

/// Returns whether `chunk` begins with more frames than a quiet client sends at once.
fn is_pipelined(mut chunk: &[u8]) -> bool {
    for _ in 0..=QUIET_REQUESTS_MAX {
        let Some((length, rest)) = chunk.split_first_chunk::<4>() else { return false };
        let Some(next) = rest.get(u32::from_be_bytes(*length) as usize..) else { return false };
        chunk = next;
    }
    true
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_many_complete_frames_count_as_pipelined() {
        let frame = b"\0\0\0\x02ab";
        let frames = frame.repeat(QUIET_REQUESTS_MAX + 1);
        assert!(is_pipelined(&frames));
        assert!(!is_pipelined(&frames[frame.len()..]));
        assert!(!is_pipelined(&frames[..frames.len() - 1]));
        assert!(!is_pipelined(&[0xff; 100_000]));
    }
}
