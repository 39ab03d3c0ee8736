//! Builds status reports on the core thread, copying only the state that was requested.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use zablab_core::config::ServerConfig;
use zablab_core::endpoint::Endpoint;
use zablab_core::process::Process;
use zablab_core::trace::{Event, Role};
use zablab_core::types::{ConnId, MonoTime, Now, Zxid};

use crate::server::counters::Counters;
use crate::server::status::{Details, Status, StatusQuery};

/// ZooKeeper's default trace mask. The mask has no effect in this server.
const TRACE_MASK: i64 = 306;
/// Digests are listed for zxids that are multiples of this interval, as in ZooKeeper's `DataTree`,
/// so that all servers list the same zxids.
const DIGEST_INTERVAL: u64 = 128;

/// Builds [`Status`] values and holds the state that is used only for reporting.
#[derive(Debug)]
pub struct Reporter {
    config: Arc<ServerConfig>,
    counters: Arc<Counters>,
    /// The current role and the time it was entered.
    role: (Role, MonoTime),
    trace_mask: i64,
}

impl Reporter {
    /// Creates a reporter for a server that has not started yet.
    pub fn new(config: Arc<ServerConfig>, counters: Arc<Counters>) -> Reporter {
        Reporter { config, counters, role: (Role::Settling, MonoTime(0)), trace_mask: TRACE_MASK }
    }

    /// Updates the role timings and quota counters from a core event.
    pub fn record_event(&mut self, now: MonoTime, event: &Event) {
        if let Event::QuotaExceeded(over) = event {
            self.counters.count_quota_error(over);
        }

        let Event::RoleChanged { role, .. } = *event else { return };
        let (before, since) = self.role;
        if role == before {
            return;
        }

        let is_decided = matches!(role, Role::Leading | Role::Following | Role::Observing);
        if before == Role::Looking && is_decided {
            self.counters.election.add(Duration::from_micros(now.0 - since.0));
        }
        self.role = (role, now);
    }

    /// Resets the statistics that ZooKeeper keeps in `ServerStats`.
    pub fn reset_stats(&self, endpoint: &mut Endpoint) {
        endpoint.reset_stats();
        self.counters.reset_server_stats();
    }

    /// Executes a status query. Only the driver knows whether the initial ports are open, and which
    /// connections use TLS.
    pub fn handle_query(
        &mut self,
        query: StatusQuery,
        endpoint: &mut Endpoint,
        now: Now,
        is_listening: bool,
        secure: BTreeSet<ConnId>,
    ) -> Status {
        let mut details = Details::default();
        match query {
            StatusQuery::State => {}
            StatusQuery::Clients => {
                details.times = endpoint.connection_stats().into_iter().collect()
            }
            StatusQuery::Database => {
                details.times = endpoint.connection_stats().into_iter().collect();
                details.database = Some(endpoint.database().clone());
            }
            StatusQuery::Watches => {
                details.watches = endpoint.data_watches();
                details.watchers = endpoint.watching_sessions();
            }
            StatusQuery::Digests => details.digests = recent_digests(endpoint),
            StatusQuery::ResetClients | StatusQuery::ResetStats if !is_serving(endpoint) => {}
            StatusQuery::ResetClients => endpoint.reset_connection_stats(),
            StatusQuery::ResetStats => {
                self.reset_stats(endpoint);
                self.counters.reset_server_metrics();
            }
            StatusQuery::SetTraceMask(mask) => self.trace_mask = mask,
        }

        let leader_uptime_ms = match self.role {
            (Role::Leading, since) => Some(now.mono.as_ms() - since.as_ms()),
            _ => None,
        };
        let mut view = endpoint.view();
        self.counters.add_word_packets(&mut view.stats);
        Status {
            view,
            membership: endpoint.membership().clone(),
            pending_syncs: endpoint.pending_syncs(),
            config: Arc::clone(&self.config),
            counters: Arc::clone(&self.counters),
            uptime_ms: now.mono.as_ms(),
            leader_uptime_ms,
            wall_time: now.wall,
            trace_mask: self.trace_mask,
            is_listening,
            secure,
            details,
        }
    }
}

fn is_serving(endpoint: &Endpoint) -> bool {
    endpoint.is_serving() || endpoint.view().read_only
}

fn recent_digests(endpoint: &Endpoint) -> Vec<(Zxid, i64)> {
    let applied = endpoint.history().applied().iter();
    let listed = applied.filter(|record| record.zxid().0.is_multiple_of(DIGEST_INTERVAL));
    listed.filter_map(|record| Some((record.zxid(), record.digest?.cast_signed()))).collect()
}
