//! Recognizes the situations in which revision 4 has been corrected since release 0.3.0.
//!
//! A run of that release, or of an earlier one, replays exactly up to the first of these:
//!
//! - Sessions are overdue after a pause. A leader postponed their expiry, and on any server a
//!   waiting heartbeat could save them.
//! - A request arrives for a session that its server has just expired. It was answered.
//! - A disk is slow. Each sync took any number of writes, and commits could wait without limit.
//! - Reads with large replies wait behind a write. They were throttled by an estimate, and then
//!   answered all at once.

use zablab_core::limits::CLIENT_UNREAD_MAX;
use zablab_core::process::Process;
use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::storage::txnlog::BATCH_MAX;
use zablab_core::trace::{Event, Role};
use zablab_core::types::{MonoTime, ServerId, SessionId, WriteSeq};
use zablab_core::wire::client::OpCode;

use super::corrections::{core_events, is_read, is_reply_to};
use super::deleted_rules::Evidence;
use crate::simulation::client::Client;
use crate::simulation::ids::Host;
use crate::simulation::io::SLOW_SYNC_US;
use crate::simulation::node::Node;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::World;

/// The last release that lacks the corrections.
const UNCORRECTED_VERSION: &str = "0.3.0";
/// The number of znodes that a multiRead is assumed to read.
const MULTI_READ_OPS: u64 = 1_000;

/// Returns whether a stored run or recording with this version certainly lacks these corrections,
/// and no earlier ones.
pub(crate) fn is_uncorrected(version: &str) -> bool {
    version == UNCORRECTED_VERSION
}

/// Follows one branch of a replay of revision 4.
#[derive(Clone, Debug, Default)]
pub(crate) struct Detector {
    servers: SortedMap<ServerId, ServerHistory>,
    has_found: bool,
}

#[derive(Clone, Debug, Default)]
struct ServerHistory {
    /// When the server's timer was due, as of the previous step.
    timer_due: Option<MonoTime>,
    /// Until when the server, as a leader, would have postponed all expiry.
    postponed_until: MonoTime,
    /// The sessions that the server has expired, and whose end it has not applied.
    expired: SortedSet<SessionId>,
    last_synced: Option<WriteSeq>,
    /// The number of znodes that the reads behind a write may return.
    queued_reads: u64,
}

impl Detector {
    /// Examines the events of a step, and the world after it.
    pub(crate) fn observe(&mut self, world: &World, events: &[TraceEvent]) -> Evidence {
        let mut found = Evidence::None;
        for (sid, node) in world.nodes() {
            if !node.is_up() {
                self.servers.remove(&sid);
                continue;
            }

            let server = self.servers.entry(sid).or_default();
            found = found.max(server.observe_expiry(world, sid, node, events));
            found = found.max(server.observe_expired_sessions(world, sid, events));
            found = found.max(server.observe_disk(sid, node, events));
            found = found.max(server.observe_reads(sid, node, events));
        }
        self.has_found |= found > Evidence::None;
        found
    }

    /// Returns whether any step so far may have differed in release 0.3.0.
    pub(crate) fn has_found(&self) -> bool {
        self.has_found
    }
}

impl ServerHistory {
    fn observe_expiry(
        &mut self,
        world: &World,
        sid: ServerId,
        node: &Node,
        events: &[TraceEvent],
    ) -> Evidence {
        let now = world.now();
        let tick_ms = u64::from(world.config().timing.tick_time_ms);
        let deadline = node.process().and_then(Process::deadline);
        let due =
            std::mem::replace(&mut self.timer_due, deadline.map(|it| node.to_global_time(it)));
        let is_late_by = |ms| due.is_some_and(|due| now >= due.plus_ms(ms));

        if world.role(sid) == Some(Role::Leading) && is_late_by(tick_ms / 2) {
            self.postponed_until = now.plus_ms(tick_ms / 2);
        }
        let is_postponed = now < self.postponed_until;
        let has_expired = core_events(sid, events).any(expires_session);

        if has_expired && (is_postponed || senders_to(sid, events).next().is_some()) {
            return Evidence::Certain;
        }
        // The postponement also delayed the deletion of containers, and changed the next timer.
        if is_postponed || has_expired && is_late_by(tick_ms / 8) {
            return Evidence::Possible;
        }
        Evidence::None
    }

    fn observe_expired_sessions(
        &mut self,
        world: &World,
        sid: ServerId,
        events: &[TraceEvent],
    ) -> Evidence {
        let mut has_request = false;
        for event in core_events(sid, events) {
            match event {
                Event::SessionExpired { session } => _ = self.expired.insert(*session),
                Event::Applied { session, op, .. } if *op == OpCode::CloseSession.to_wire() => {
                    self.expired.remove(session);
                }
                Event::RoleChanged { .. } => self.expired = SortedSet::new(),
                Event::Requested { .. } => has_request = true,
                _ => {}
            }
        }
        if self.expired.is_empty() || has_request {
            return Evidence::None;
        }

        let client = senders_to(sid, events).find_map(|from| match from {
            Host::Client(id) => world.client(id),
            Host::Server(_) => None,
        });
        match client.map(Client::connected_server) {
            Some(Some(_)) => Evidence::Certain,
            Some(None) => Evidence::Possible,
            None => Evidence::None,
        }
    }

    fn observe_disk(&mut self, sid: ServerId, node: &Node, events: &[TraceEvent]) -> Evidence {
        let mut found = Evidence::None;
        for event in core_events(sid, events) {
            match event {
                Event::DiskFellBehind { .. } => found = Evidence::Certain,
                Event::Synced { through, .. } => {
                    let before = self.last_synced.replace(*through).map_or(0, |it| it.0);
                    if node.sync_us > SLOW_SYNC_US && through.0 == before + BATCH_MAX as u64 {
                        found = Evidence::Certain;
                    }
                }
                _ => {}
            }
        }
        found
    }

    fn observe_reads(&mut self, sid: ServerId, node: &Node, events: &[TraceEvent]) -> Evidence {
        let Some(process) = node.process() else { return Evidence::None };
        for event in core_events(sid, events) {
            if let Event::Requested { session, op, .. } = event
                && is_read(*op)
                && !core_events(sid, events).any(|it| is_reply_to(it, *session))
            {
                let is_multi = *op == OpCode::MultiRead.to_wire();
                self.queued_reads += if is_multi { MULTI_READ_OPS } else { 1 };
            }
        }

        if self.queued_reads == 0 {
            return Evidence::None;
        }

        // The events do not show the size of a reply, but no znode is larger than the tree.
        let reply_bytes = self.queued_reads * process.database().tree.data_size();
        if core_events(sid, events).any(|it| matches!(it, Event::Replied { .. }))
            && process.view().clients.iter().all(|client| client.outstanding == 0)
        {
            self.queued_reads = 0;
        }
        if reply_bytes >= CLIENT_UNREAD_MAX { Evidence::Possible } else { Evidence::None }
    }
}

fn expires_session(event: &Event) -> bool {
    matches!(event, Event::SessionExpired { .. } | Event::LocalSessionEnded { expired: true, .. })
}

/// Iterates over the senders of the messages that a server received in a step.
fn senders_to(sid: ServerId, events: &[TraceEvent]) -> impl Iterator<Item = Host> {
    events.iter().filter_map(move |event| match event.what {
        EventKind::MessageDelivered { from, .. } if event.host == Some(Host::Server(sid)) => {
            Some(from)
        }
        _ => None,
    })
}
