//! Disconnects the clients whose sessions may expire while this server is cut off.
//!
//! A client pings after a third of its timeout. The leader may therefore expire its session two
//! thirds of the timeout after the last contact, while this server would still answer its pings.
//! `peer::contact` measures the silence.

use alloc::vec::Vec;

use super::{Clients, SessionParams};
use crate::config::Config;
use crate::process::{Effect, Output};
use crate::reason::Reason;

impl Clients {
    /// Returns the silence after which the first client must be disconnected, in milliseconds.
    pub(crate) fn silence_limit_ms(&self, config: &Config) -> Option<u64> {
        Some(config.silence_limit_ms(self.shortest_timeout_ms?))
    }

    /// Disconnects the clients whose sessions are in doubt after this silence.
    pub(crate) fn on_silence(&mut self, config: &Config, ms: u64, out: &mut Output<Effect>) {
        if self.silence_limit_ms(config).is_none_or(|limit| ms < limit) {
            return;
        }

        let sessions = self.connections.iter().map(|(conn, it)| Some((*conn, it.open_session()?)));
        self.shortest_timeout_ms = None;
        for (conn, params) in sessions.flatten().collect::<Vec<_>>() {
            let is_global = !self.local.is_alive(params.session);
            if is_global && ms >= config.silence_limit_ms(params.timeout_ms) {
                self.reject_unavailable(conn, params.session, Reason::NoContact, out);
            } else {
                self.watch_timeout(params);
            }
        }
    }

    /// Notes the timeout of an open session. Only this server can expire a local one.
    pub(super) fn watch_timeout(
        &mut self,
        SessionParams { session, timeout_ms, .. }: SessionParams,
    ) {
        if self.precautions.requires_contact && !self.local.is_alive(session) {
            let shortest = self.shortest_timeout_ms.get_or_insert(timeout_ms);
            *shortest = timeout_ms.min(*shortest);
        }
    }
}
