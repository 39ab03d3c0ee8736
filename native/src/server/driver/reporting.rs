//! Passes the core's events to the server log and the metrics, with the addresses that only the
//! driver knows.

use std::net::SocketAddr;

use zablab_core::process::{PortKind, Process};
use zablab_core::reason::Reason;
use zablab_core::trace::Event;
use zablab_core::types::ConnId;

use super::{ConnectionSlot, Driver};
use crate::server::event_logger::{log_failed_login, log_refusal, log_slow_reader};

/// The number of chunks at the start of a quorum connection that cover its handshake.
const TRACED_CHUNKS: u8 = 4;

impl Driver {
    /// Returns whether to trace the current input. Tracing adds about 10% to a write (0.6 of 7 µs),
    /// so below debug level it covers only the handshakes between servers, whose zxids explain a
    /// refusal. Major events are always emitted.
    pub(super) fn should_trace(&mut self) -> bool {
        match self.input_conn.and_then(|conn| self.connections.get_mut(&conn)) {
            Some(ConnectionSlot::Open { connection, chunks: chunks @ ..TRACED_CHUNKS, .. }) => {
                *chunks += 1;
                self.is_debug || connection.port() == PortKind::Quorum
            }
            _ => self.is_debug,
        }
    }

    /// Resets the statistics if the last input made the server serve clients, also read-only ones.
    /// ZooKeeper creates a new `ZooKeeperServer` for each role, and the statistics belong to that.
    pub(super) fn reset_stats_if_service_began(&mut self, was_serving: bool) {
        let is_read_only = self.out.events.iter().any(|it| matches!(it, Event::ReadOnlyBegan));
        if is_read_only || (self.endpoint.is_serving() && !was_serving) {
            self.reporter.reset_stats(&mut self.endpoint);
        }
    }

    /// Reports the events of the last input. Must be called before its effects close connections.
    pub(super) fn report_events(&mut self) {
        for refusal in self.endpoint.take_refusals() {
            log_refusal(&refusal, self.remote(refusal.conn), &self.config.core);
        }
        if self.out.events.is_empty() {
            return;
        }
        let remote = self.input_conn.and_then(|conn| self.remote(conn));
        for event in self.out.events.drain(..) {
            if matches!(event, Event::ConfigSeen { .. } | Event::ConfigActivated { .. }) {
                self.network.look_up_members(self.endpoint.membership());
            }
            self.reporter.record_event(self.now.mono, &event);

            if let Event::ClientRefused { conn, why } = &event
                && why.reason == Some(Reason::LoginFailed)
            {
                log_failed_login(*conn, &why.text);
            } else {
                self.event_logger.record(self.now.mono, &event, &self.endpoint, remote);
            }
        }
    }

    /// Reports a connection whose `queued` bytes of output exceed `limit`.
    pub(super) fn report_slow_reader(&self, conn: ConnId, queued: u64, limit: u64) {
        let Some(remote) = self.remote(conn) else { return };
        let clients = self.endpoint.view().clients;
        let session = clients.iter().find(|it| it.conn == conn).and_then(|it| it.session);
        log_slow_reader(remote, session, queued, limit);
    }

    fn remote(&self, conn: ConnId) -> Option<SocketAddr> {
        match self.connections.get(&conn)? {
            ConnectionSlot::Open { connection, .. } => Some(connection.remote()),
            ConnectionSlot::Opening(_) => None,
        }
    }
}
