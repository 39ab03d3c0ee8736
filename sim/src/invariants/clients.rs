//! Invariants K1, K2, K4 to K9 and K11: the ordering, durability and session guarantees that
//! clients observe.
//!
//! Each reply carries the server's last zxid, so no search for a linearization is needed. Reply
//! contents are checked in `reads`, watches in `watches`, the timing part of K9 in `liveness`, and
//! the parts of K2 and K7 that span a reconnect in `replies`. See Hunt et al. 2010, section 4.

use std::hash::{Hash, Hasher};

use zablab_core::client::CallId;
use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::trace::Event;
use zablab_core::tree::Database;
use zablab_core::types::{ServerId, SessionId, Zxid};
use zablab_core::wire::client::{CreateMode, OpCode, Request, Response};

use super::histories::History;
use super::origins::{OriginTracker, RequestId};
use super::pending_map::PendingMap;
use super::shadow::ShadowState;
use super::{Invariant, ViolationLog};
use crate::simulation::client::Outcome;
use crate::simulation::ids::ClientId;

/// The number of digits in the suffix of a sequential znode.
const SEQUENCE_DIGITS: usize = 10;

/// Tracks the requests and replies of all clients.
#[derive(Clone, Debug, Default)]
pub(super) struct ClientChecker {
    /// The pending calls.
    open: PendingMap<CallId, PendingCall>,
    /// The latest committed write that was acknowledged to a client.
    last_acknowledged: Option<(CallId, History)>,
    /// The highest zxid of a successful write, and its call.
    newest: Option<(Zxid, CallId)>,
    /// The current session of each client.
    sessions: SortedMap<ClientId, SessionProgress>,
    /// Whether the leader confirms its leadership with a quorum before answering a sync.
    sync_quorum: bool,
    /// The request behind each uncommitted proposal.
    proposed: PendingMap<Zxid, RequestId>,
    /// The last committed request of each session.
    done: SortedMap<SessionId, (RequestId, Zxid)>,
    /// The local sessions that have ended.
    ended_local: SortedSet<SessionId>,
    /// The sessions whose closeSession is unanswered. A local one can end while that reply and the
    /// earlier ones still wait behind unread output.
    closing: SortedSet<SessionId>,
    /// The zxid of the closeSession transaction of each closed session.
    ended: SortedMap<SessionId, Zxid>,
    /// The suffix of each sequential znode, keyed by parent path and zxid.
    sequence_numbers: SortedMap<String, SortedMap<Zxid, (u32, CallId)>>,
}

/// A call that has not returned yet.
#[derive(Clone, Debug, Hash)]
struct PendingCall {
    client: ClientId,
    is_write: bool,
    is_sync: bool,
    is_sequential: bool,
    /// The latest write that was acknowledged before this call began.
    after: Option<(Zxid, CallId)>,
}

/// The replies that a client has seen in its current session.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct SessionProgress {
    id: Option<SessionId>,
    /// The last call that was answered, and the zxid of its reply.
    last: Option<(CallId, Zxid)>,
    /// The last successful write, and its zxid.
    last_write: Option<(CallId, Zxid)>,
}

impl ClientChecker {
    /// Feeds the checker state to a hasher.
    pub(super) fn hash<H: Hasher>(&self, shadow_state: &ShadowState, hasher: &mut H) {
        let ClientChecker {
            open,
            last_acknowledged,
            newest,
            sessions,
            sync_quorum: _,
            proposed,
            done,
            ..
        } = self;
        let last_acknowledged =
            last_acknowledged.map(|(call, history)| (call, shadow_state.histories.digest(history)));
        (open, last_acknowledged, newest, sessions).hash(hasher);
        (proposed, done, &self.ended, &self.ended_local, &self.sequence_numbers).hash(hasher);
    }

    /// Sets whether the leader confirms its leadership with a quorum on each sync.
    pub(super) fn set_sync_quorum(&mut self, sync_quorum: bool) {
        self.sync_quorum = sync_quorum;
    }

    /// Records the start of a call.
    pub(super) fn on_call(&mut self, client: ClientId, call: CallId, request: &Request) {
        let open = PendingCall {
            client,
            is_write: is_write(request),
            is_sync: matches!(request, Request::Sync { .. }),
            is_sequential: is_sequential(request),
            after: self.newest,
        };
        self.open.insert(call, open);
    }

    /// Records that a client connected. A new session resets what the client has seen.
    pub(super) fn on_connected(&mut self, client: ClientId, session: SessionId) {
        let seen = self.sessions.entry(client).or_default();
        if seen.id != Some(session) {
            *seen = SessionProgress { id: Some(session), ..SessionProgress::default() };
        }
    }

    /// Returns the session of a pending call, if the call is a write.
    pub(super) fn session_of_write(&self, call: CallId) -> Option<SessionId> {
        let open = self.open.get(&call).filter(|open| open.is_write)?;
        self.sessions.get(&open.client)?.id
    }

    /// Checks a completed call.
    pub(super) fn on_return(
        &mut self,
        shadow_state: &ShadowState,
        call: CallId,
        outcome: &Outcome,
        report: &mut ViolationLog,
    ) {
        let Some(open) = self.open.remove(&call) else { return };
        let Some(zxid) = outcome.zxid else { return };
        let Ok(response) = &outcome.result else {
            return self.check_session_order(&open, call, zxid, false, report);
        };

        self.check_session_order(&open, call, zxid, open.is_write, report);
        if open.is_sync {
            self.check_sync(&open, call, zxid, report);
        }
        if !open.is_write {
            return;
        }

        if let Response::Create { path } | Response::Create2 { path, .. } = response
            && open.is_sequential
        {
            self.check_sequence_number(path, zxid, call, report);
        }

        if let Some((earlier, other)) = open.after.filter(|(earlier, _)| *earlier >= zxid) {
            let call = call.0;
            let other = other.0;
            let why = format!(
                "write order violated: call {call} began after call {other} succeeded at \
                 {earlier:?}, but was committed with the earlier zxid {zxid:?}"
            );
            report.violation(Invariant::K1, [], why);
        }
        self.newest = self.newest.max(Some((zxid, call)));

        let order = shadow_state.committed();
        let Some(history) = shadow_state.histories.prefix_through(order, zxid) else {
            let call = call.0;
            let last = shadow_state.histories.last(order);
            let why = format!(
                "write {zxid:?} of call {call} was acknowledged, but no leader committed it \
                 (last committed: {last:?})"
            );
            report.violation_at(Invariant::K6, &[], zxid, why);
            return;
        };

        let len = shadow_state.histories.len(history);
        if self.last_acknowledged.is_none_or(|(_, last_acknowledged)| {
            shadow_state.histories.len(last_acknowledged) < len
        }) {
            self.last_acknowledged = Some((call, history));
        }
    }

    /// Checks K5. Without `sync_quorum`, a deposed leader may still answer a sync (ZOOKEEPER-1675),
    /// and may then miss writes, but only those of a later epoch.
    fn check_sync(&self, open: &PendingCall, call: CallId, zxid: Zxid, report: &mut ViolationLog) {
        let Some((before, other)) = open.after.filter(|(before, _)| *before > zxid) else { return };
        if self.sync_quorum || before.epoch() == zxid.epoch() {
            let call = call.0;
            let other = other.0;
            let why = format!(
                "stale sync: call {call} returned zxid {zxid:?}, but began after call {other} \
                 succeeded at {before:?}"
            );
            report.violation(Invariant::K5, [], why);
        }
    }

    /// Checks K11: sequential suffixes increase in zxid order.
    fn check_sequence_number(
        &mut self,
        path: &str,
        zxid: Zxid,
        call: CallId,
        report: &mut ViolationLog,
    ) {
        let Some((parent, name)) = path.rsplit_once('/') else { return };
        let digits = name.len().checked_sub(SEQUENCE_DIGITS).and_then(|at| name.get(at..));
        let Some(number) = digits.and_then(|digits| digits.parse().ok()) else { return };

        let sequence_numbers = self.sequence_numbers.entry(parent.to_owned()).or_default();
        let before = sequence_numbers.range(..zxid).next_back().map(|(_, earlier)| *earlier);
        let after = sequence_numbers.range(zxid..).next().map(|(_, later)| *later);
        sequence_numbers.insert(zxid, (number, call));

        // The signed counter wraps around to negative values after `i32::MAX`.
        let falls = |lower: u32, upper: u32| lower >= upper && lower < i32::MAX as u32;
        let earlier = before.filter(|(earlier, _)| falls(*earlier, number));
        if let Some((other, of)) = earlier.or(after.filter(|(later, _)| falls(number, *later))) {
            let call = call.0;
            let of = of.0;
            let why = format!(
                "sequence numbers under {parent}/ do not increase in zxid order: call {call} got \
                 {number} at {zxid:?}, and call {of} got {other}"
            );
            report.violation(Invariant::K11, [], why);
        }
    }

    /// Checks K2 and K4: replies within a session are in FIFO order with non-decreasing zxids.
    fn check_session_order(
        &mut self,
        open: &PendingCall,
        call: CallId,
        zxid: Zxid,
        done: bool,
        report: &mut ViolationLog,
    ) {
        let seen = self.sessions.entry(open.client).or_default();
        let client = open.client.0;
        if let Some((last, before)) = seen.last {
            let last = last.0;
            let call = call.0;
            if last > call {
                let why = format!(
                    "client {client} received the reply to call {call} after the reply to call \
                     {last}"
                );
                report.violation(Invariant::K2, [], why);
            }
            if before > zxid {
                let why = format!(
                    "client {client} saw {before:?} in call {last}, and then the older {zxid:?} \
                     in call {call} of the same session"
                );
                report.violation(Invariant::K4, [], why);
            }
        }
        seen.last = Some((call, zxid));

        if !done {
            return;
        }
        if let Some((last, before)) = seen.last_write.filter(|(_, before)| *before >= zxid) {
            let last = last.0;
            let call = call.0;
            let why = format!(
                "client {client} sent call {last} before call {call}, but they were committed as \
                 {before:?} and {zxid:?}"
            );
            report.violation(Invariant::K2, [], why);
        }
        seen.last_write = Some((call, zxid));
    }

    /// Checks K8 after recovery: every ephemeral znode has a live session.
    pub(super) fn check_recovered_ephemerals(
        id: ServerId,
        state: &Database,
        report: &mut ViolationLog,
    ) {
        let orphan = state.tree.ephemerals().find(|(owner, _)| !state.sessions.contains_key(owner));
        if let Some((owner, path)) = orphan {
            let last = state.last_zxid;
            let why = format!(
                "server {id} recovered ephemeral znode {path}, but its session {owner} does not \
                 exist at {last:?}"
            );
            report.violation(Invariant::K8, [id], why);
        }
    }

    /// Tracks server events, and checks K6: a new leader has every acknowledged write.
    pub(super) fn before_event(
        &mut self,
        shadow_state: &ShadowState,
        origins: &OriginTracker,
        id: ServerId,
        event: &Event,
        report: &mut ViolationLog,
    ) {
        let epoch = match event {
            Event::Established { epoch } => epoch,
            Event::Proposed { zxid, op, session, .. } => {
                if *op != OpCode::Error.to_wire()
                    && let Some(request) = origins.origin(*zxid, *session)
                {
                    self.proposed.insert(*zxid, request);
                }
                return;
            }
            Event::Committed { zxid } => {
                if shadow_state.server(id).decides_commits() {
                    self.check_commit_order(id, *zxid, report);
                }
                return;
            }
            Event::Applied { zxid, op, session, error: 0 } => {
                if *op == OpCode::CloseSession.to_wire() {
                    self.ended.entry(*session).or_insert(*zxid);
                }
                return;
            }
            Event::Requested { session, op, .. } if *op == OpCode::CloseSession.to_wire() => {
                self.closing.insert(*session);
                return;
            }
            Event::SessionAttached { session, .. } => {
                self.closing.remove(session);
                return;
            }
            Event::LocalSessionEnded { session, expired } => {
                if *expired {
                    self.closing.remove(session);
                }
                self.ended_local.insert(*session);
                return;
            }
            Event::Replied { session, op, zxid, error: 0, .. } => {
                self.check_session_alive(id, *session, *op, *zxid, report);
                if *op == OpCode::CloseSession.to_wire() {
                    self.closing.remove(session);
                }
                return;
            }
            _ => return,
        };

        let Some((call, last_acknowledged)) = self.last_acknowledged else {
            return;
        };
        let Some(initial) = shadow_state.initial(id, *epoch) else {
            return;
        };

        // A leader may be established late, after a later epoch has begun.
        if shadow_state.histories.last(last_acknowledged).epoch() < *epoch
            && !shadow_state.histories.is_prefix(last_acknowledged, initial)
        {
            let call = call.0;
            let last_acknowledged = shadow_state.histories.last(last_acknowledged);
            let last = shadow_state.histories.last(initial);
            let why = format!(
                "write {last_acknowledged:?} of call {call} was acknowledged, but leader {id} of \
                 epoch {epoch} does not have it (its history ends with {last:?})"
            );
            report.violation_at(Invariant::K6, &[id], last_acknowledged, why);
        }
    }
}

impl ClientChecker {
    /// Checks K7: a session's requests are committed in order, each at most once.
    fn check_commit_order(&mut self, id: ServerId, zxid: Zxid, report: &mut ViolationLog) {
        let Some(request) = self.proposed.remove(&zxid) else { return };
        let session = request.session;
        let (last, other) = *self.done.entry(session).or_insert((request, zxid));
        // A deposed leader may learn late that a quorum has acknowledged its proposal.
        if other < zxid {
            self.done.insert(session, (request, zxid));
        }

        if other != zxid && (last < request) != (other < zxid) {
            let xid = request.xid.0;
            let last = last.xid.0;
            let why = format!(
                "leader {id} committed xid {xid} of session {session} as {zxid:?}, but xid \
                 {last} was committed as {other:?}"
            );
            report.violation(Invariant::K7, [id], why);
        }
    }

    /// Checks K9: no request succeeds in a session that has ended.
    fn check_session_alive(
        &self,
        id: ServerId,
        session: SessionId,
        op: i32,
        zxid: Zxid,
        report: &mut ViolationLog,
    ) {
        if self.ended_local.contains(&session) && !self.closing.contains(&session) {
            let why = format!(
                "server {id} answered a request of local session {session} after the session had \
                 ended"
            );
            return report.violation(Invariant::K9, [id], why);
        }

        if let Some(end) = self.ended.get(&session)
            && *end <= zxid
            && op != OpCode::CloseSession.to_wire()
        {
            let why = format!(
                "server {id} answered a request of session {session} at {zxid:?}, but the \
                 session was closed at {end:?}"
            );
            report.violation(Invariant::K9, [id], why);
        }
    }
}

fn is_sequential(request: &Request) -> bool {
    let (Request::Create(create) | Request::Create2(create)) = request else { return false };
    matches!(
        CreateMode::from_wire(create.flags),
        Some(CreateMode::PersistentSequential | CreateMode::EphemeralSequential)
    )
}

/// Returns true if the request becomes a transaction whose zxid is returned in the reply.
fn is_write(request: &Request) -> bool {
    match request {
        Request::CreateSession { .. }
        | Request::CloseSession
        | Request::Create(_)
        | Request::Create2(_)
        | Request::Delete(_)
        | Request::CreateContainer(_)
        | Request::CreateTtl(_)
        | Request::DeleteContainer { .. }
        | Request::SetData(_)
        | Request::SetAcl(_)
        | Request::Reconfig(_)
        | Request::Multi(_) => true,
        Request::Check(_)
        | Request::Exists { .. }
        | Request::GetData { .. }
        | Request::GetAcl { .. }
        | Request::GetChildren { .. }
        | Request::GetChildren2 { .. }
        | Request::MultiRead(_)
        | Request::GetEphemerals { .. }
        | Request::GetAllChildrenNumber { .. }
        | Request::WhoAmI
        | Request::Auth(_)
        | Request::Sync { .. }
        | Request::Ping
        | Request::AddWatch { .. }
        | Request::CheckWatches { .. }
        | Request::RemoveWatches { .. }
        | Request::SetWatches(_)
        | Request::SetWatches2(_) => false,
    }
}
