//! Collects the output of a turn, and passes it to the sockets and the log.

use tokio::time::Instant;
use zablab_core::limits::{CLIENT_QUEUE_BYTES_MAX, LEARNER_QUEUE_BYTES_MAX};
use zablab_core::process::{Input, PortKind};
use zablab_core::trace::Role;
use zablab_core::types::ConnId;
use zablab_core::wire::message::Message;

use super::{ConnectionSlot, Driver};
use crate::server::inbox::Event;
use crate::server::net::FlushResult;

impl Driver {
    pub(super) fn send(&mut self, conn: ConnId, message: Message) {
        if !(self.has_filters && self.intercept_output(conn, &message)) {
            self.send_unfiltered(conn, message);
        }
    }

    pub(super) fn send_unfiltered(&mut self, conn: ConnId, message: Message) {
        let Some(ConnectionSlot::Open { connection, dirty, is_greeted, .. }) =
            self.connections.get_mut(&conn)
        else {
            // The connection has already closed; the core will be notified shortly.
            return;
        };
        if connection.port() == PortKind::Client {
            if std::mem::replace(is_greeted, true) {
                self.counters.record_response(message.size());
            }
            if self.input_conn == Some(conn) {
                self.inline_commit.record_read(self.now.mono);
            }
        }
        connection.send(message);
        if !*dirty {
            *dirty = true;
            match connection.port() {
                PortKind::Client => self.dirty.push_back(conn),
                PortKind::Quorum | PortKind::Election => self.dirty.push_front(conn),
            }
        }
    }

    /// Submits the log writes, and flushes connections for one time slice. A connection with more
    /// output than its socket accepts continues in a later turn, after the other connections.
    pub(super) fn flush_output(&mut self) {
        self.recorder.flush();
        self.submit_jobs();
        if let Some(audit) = &mut self.audit {
            audit.write(self.endpoint.audit().take());
        }

        let slice_ends = Instant::now() + self.scheduler.urgent_slice;
        let mut inputs = Vec::new();
        while let Some(conn) = self.dirty.pop_front() {
            inputs.extend(self.flush(conn));
            // Every turn flushes all servers and at least one client, so that none is starved.
            let is_client =
                self.connection_mut(conn).is_some_and(|it| it.port() == PortKind::Client);
            if is_client && Instant::now() >= slice_ends {
                break;
            }
        }
        for input in inputs {
            self.schedule(Event::Input(input));
        }

        // Connection tasks run, and may send or close, as soon as the core thread waits.
        self.recorder.flush();
    }

    /// Passes the turn's jobs to the log. An inline commit starts after the connections have been
    /// flushed, so that followers write a proposal at the same time as their leader.
    fn submit_jobs(&mut self) {
        // A job may lower the bound, and must not be followed by the older one.
        self.log.set_committed(self.endpoint.commit_bound());
        if self.jobs.is_empty() {
            return;
        }
        let jobs = std::mem::take(&mut self.jobs);
        if self.inline_commit.allows(&jobs, self.log.last_commit(), self.now.mono) {
            self.log.queue_for_inline_commit(jobs);
            self.standby.request_call();
        } else {
            self.log.queue(jobs);
        }
    }

    /// Flushes a connection and returns the resulting input for the core, if any.
    pub(super) fn flush(&mut self, conn: ConnId) -> Option<Input> {
        let ConnectionSlot::Open { connection, dirty, .. } = self.connections.get_mut(&conn)?
        else {
            return None;
        };
        *dirty = false;

        let limit = match connection.port() {
            PortKind::Client => CLIENT_QUEUE_BYTES_MAX,
            // A learner counts as slow only if it falls behind the commits. Uncommitted proposals
            // are in memory anyway, and the clients' limits bound them while the quorum catches up.
            // They may all commit at once, so their largest size counts, not the current one.
            PortKind::Quorum => LEARNER_QUEUE_BYTES_MAX + self.largest_backlog,
            PortKind::Election => LEARNER_QUEUE_BYTES_MAX,
        };
        match connection.flush(limit) {
            FlushResult::Complete(through) => Some(Input::Drained { conn, through }),
            FlushResult::Partial => None,
            FlushResult::Closed => Some(Input::ConnDown { conn }),
            FlushResult::TooSlow { queued, limit } => {
                self.report_slow_reader(conn, queued, limit);
                Some(Input::ConnDown { conn })
            }
        }
    }

    pub(super) fn track_backlog(&mut self) {
        self.largest_backlog = if self.endpoint.role() == Role::Leading {
            self.largest_backlog.max(self.endpoint.history().pending_bytes())
        } else {
            0
        };
    }
}
