//! Recognizes the situations in which revision 4 has been corrected since release 0.2.0.
//!
//! A run of that release replays exactly up to the first of these:
//!
//! - A follower has failed to reach a leader. It retried for initLimit, and sent it every vote.
//! - A non-voter adopts a configuration from a LOOKING server. It never went back to round 1.
//! - A session resumes on a server that has not answered its writes. Its reads did not wait.
//! - One ACK commits several proposals. A sync between them was answered after all of them.
//! - A write arrives on a learner's earlier connection. It did not fail with `SessionMoved`.
//! - A server throttles a client. It paused other connections, and let their sessions expire.

use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::trace::{Event, Role};
use zablab_core::types::{ElectionEpoch, ServerId, SessionId};
use zablab_core::wire::client::OpCode;
use zablab_core::wire::quorum::PacketKind;

use super::deleted_rules::Evidence;
use crate::simulation::ids::Host;
use crate::simulation::trace::{EventKind, TraceEvent};

/// The versions of the releases that lack the corrections.
const UNCORRECTED_VERSIONS: [&str; 2] = ["0.1.0", "0.2.0"];
/// The number of requests and the bytes at which a server throttles a single connection.
const BACKLOG_REQUESTS: u64 = 1_000;
const BACKLOG_BYTES: u64 = 4 << 20;

/// Returns whether a stored run or recording with this version certainly lacks the corrections.
pub(crate) fn is_uncorrected(version: &str) -> bool {
    UNCORRECTED_VERSIONS.contains(&version)
}

/// Follows one branch of a replay of revision 4.
#[derive(Clone, Debug, Default)]
pub(crate) struct CorrectionDetector {
    servers: SortedMap<ServerId, ServerHistory>,
    has_found: bool,
}

#[derive(Clone, Debug, Default)]
struct ServerHistory {
    /// The server's leader, until LEADERINFO arrives.
    awaited_leader: Option<ServerId>,
    /// The last leader that the server gave up on before LEADERINFO.
    unreached_leader: Option<ServerId>,
    /// The learners that have connected in the current role.
    learners: SortedSet<ServerId>,
    /// Whether one of them has connected again.
    has_reconnected_learner: bool,
    /// The sessions with unanswered requests in the current role.
    sessions: SortedMap<SessionId, Unanswered>,
    /// The number of those requests.
    backlog: u64,
    /// The bytes that real clients have sent since the backlog was last empty.
    backlog_bytes: u64,
}

#[derive(Clone, Copy, Debug, Default)]
struct Unanswered {
    /// The number of requests on the session's current connection.
    current: u64,
    /// Whether an earlier connection had any.
    has_abandoned: bool,
}

impl CorrectionDetector {
    /// Examines the events of a step.
    pub(crate) fn observe(&mut self, events: &[TraceEvent]) -> Evidence {
        let mut found = Evidence::None;
        for (index, event) in events.iter().enumerate() {
            let Some(Host::Server(sid)) = event.host else { continue };
            let later = core_events(sid, &events[index + 1..]);
            match &event.what {
                EventKind::Started { .. } => _ = self.servers.remove(&sid),
                // A server counts its own vote after it has sent it to the other voters.
                EventKind::Core(Event::NotificationReceived { from, .. }) if *from == sid => {
                    let mut earlier = core_events(sid, &events[..index]);
                    if let Some(leader) = self.servers.get(&sid).and_then(|it| it.unreached_leader)
                        && !earlier.any(|it| sends_vote_to(it, leader))
                    {
                        found = Evidence::Certain;
                    }
                }
                EventKind::Core(event) => {
                    let server = self.servers.entry(sid).or_default();
                    found = found.max(server.observe_election(event, later.clone()));
                    found = found.max(server.observe_requests(event, later));
                    found = found.max(server.observe_learners(event));
                }
                _ => {}
            }
        }
        self.has_found |= found > Evidence::None;
        found
    }

    /// Counts the bytes that a real client has sent to `server`.
    pub(crate) fn on_client_bytes(&mut self, server: ServerId, len: usize) {
        let server = self.servers.entry(server).or_default();
        server.backlog_bytes += len as u64;
        self.has_found |= server.backlog_bytes >= BACKLOG_BYTES;
    }

    /// Returns whether any step so far may have differed in release 0.2.0.
    pub(crate) fn has_found(&self) -> bool {
        self.has_found
    }
}

/// `later` has the server's remaining events of the same step.
impl ServerHistory {
    fn observe_election<'a>(
        &mut self,
        event: &Event,
        mut later: impl Iterator<Item = &'a Event>,
    ) -> Evidence {
        match event {
            Event::RoleChanged { role, leader } => {
                self.awaited_leader = if *role == Role::Following { *leader } else { None };
                // The earlier deadline alone changes the choices of a random scheduler.
                if self.awaited_leader.is_some() && self.awaited_leader == self.unreached_leader {
                    return Evidence::Possible;
                }
            }
            Event::PacketReceived { kind: PacketKind::LeaderInfo, .. } => {
                self.awaited_leader = None;
                self.unreached_leader = None;
            }
            Event::RoleLeft { .. } if self.awaited_leader.is_some() => {
                self.unreached_leader = self.awaited_leader;
            }
            Event::ConfigActivated { .. } if later.any(starts_first_round) => {
                return Evidence::Certain;
            }
            _ => {}
        }
        Evidence::None
    }

    fn observe_requests<'a>(
        &mut self,
        event: &Event,
        mut later: impl Iterator<Item = &'a Event>,
    ) -> Evidence {
        match event {
            Event::RoleChanged { .. } => {
                self.sessions.clear();
                self.backlog = 0;
                self.backlog_bytes = 0;
            }
            Event::SessionAttached { session, .. } => {
                if let Some(unanswered) = self.sessions.get_mut(session) {
                    self.backlog -= unanswered.current;
                    *unanswered = Unanswered { current: 0, has_abandoned: true };
                    return Evidence::Possible;
                }
            }
            Event::Requested { session, op, .. } => {
                let unanswered = self.sessions.entry(*session).or_default();
                let is_first = unanswered.has_abandoned && unanswered.current == 0;
                unanswered.current += 1;
                self.backlog += 1;

                if is_first && is_read(*op) && !later.any(|it| is_reply_to(it, *session)) {
                    return Evidence::Certain;
                }
                if self.backlog >= BACKLOG_REQUESTS {
                    return Evidence::Possible;
                }
            }
            Event::Replied { session, .. } => self.on_reply(*session),
            Event::PacketSent { kind: PacketKind::Sync, .. } => {
                let mut same_ack = later.take_while(|it| !matches!(it, Event::Acked { .. }));
                if same_ack.any(commits) {
                    return Evidence::Certain;
                }
            }
            _ => {}
        }
        Evidence::None
    }

    fn observe_learners(&mut self, event: &Event) -> Evidence {
        match event {
            Event::RoleChanged { .. } => {
                self.learners = SortedSet::new();
                self.has_reconnected_learner = false;
            }
            Event::PacketReceived {
                from,
                kind: PacketKind::FollowerInfo | PacketKind::ObserverInfo,
                ..
            } => self.has_reconnected_learner |= !self.learners.insert(*from),
            // The event does not say which error it is.
            Event::Proposed { op, .. }
                if self.has_reconnected_learner && *op == OpCode::Error.to_wire() =>
            {
                return Evidence::Possible;
            }
            _ => {}
        }
        Evidence::None
    }

    fn on_reply(&mut self, session: SessionId) {
        let unanswered = self.sessions.get_mut(&session).filter(|it| it.current > 0);
        let Some(unanswered) = unanswered else { return };
        unanswered.current -= 1;
        if unanswered.current == 0 && !unanswered.has_abandoned {
            self.sessions.remove(&session);
        }

        self.backlog -= 1;
        if self.backlog == 0 {
            self.backlog_bytes = 0;
        }
    }
}

pub(super) fn core_events(
    sid: ServerId,
    events: &[TraceEvent],
) -> impl Iterator<Item = &Event> + Clone {
    events.iter().filter_map(move |event| match &event.what {
        EventKind::Core(core) if event.host == Some(Host::Server(sid)) => Some(core),
        _ => None,
    })
}

fn sends_vote_to(event: &Event, peer: ServerId) -> bool {
    matches!(event, Event::NotificationSent { to, .. } if *to == peer)
}

fn starts_first_round(event: &Event) -> bool {
    matches!(event, Event::ElectionStarted { round: ElectionEpoch(1) })
}

fn commits(event: &Event) -> bool {
    matches!(event, Event::Committed { .. })
}

pub(super) fn is_reply_to(event: &Event, asking: SessionId) -> bool {
    matches!(event, Event::Replied { session, .. } if *session == asking)
}

pub(super) fn is_read(op: i32) -> bool {
    OpCode::from_wire(op).is_some_and(|op| !op.is_write() && op != OpCode::Sync)
}
