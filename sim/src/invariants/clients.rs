//! Invariants K1, K2, K4 to K9 and K11: the ordering, durability and session guarantees that
//! clients observe.
//!
//! Each reply carries the server's last zxid, so no search for a linearization is needed. Reply
//! contents are checked in `reads`, watches in `watches`, and the timing part of K9 in `liveness`.
//! See Hunt et al. 2010, section 4.

use std::hash::{Hash, Hasher};

use zablab_core::client::CallId;
use zablab_core::sorted::{SortedMap, SortedSet};
use zablab_core::trace::Event;
use zablab_core::tree::Database;
use zablab_core::types::{ServerId, SessionId, Xid, Zxid};
use zablab_core::wire::client::{CreateMode, OpCode, Request, Response};

use super::backlog::Backlog;
use super::facts::Facts;
use super::histories::History;
use super::{Invariant, Report};
use crate::client::Outcome;
use crate::names::ClientId;

/// The number of digits in the suffix of a sequential znode.
const NUMBER_LEN: usize = 10;

/// Tracks the requests and replies of all clients.
#[derive(Clone, Debug, Default)]
pub(super) struct Clients {
    /// The pending calls.
    open: Backlog<CallId, Open>,
    /// The latest committed write that was acknowledged to a client.
    told: Option<(CallId, History)>,
    /// The highest zxid of a successful write, and its call.
    newest: Option<(Zxid, CallId)>,
    /// The current session of each client.
    sessions: SortedMap<ClientId, Session>,
    /// Whether the leader confirms its leadership with a quorum before answering a sync.
    sync_quorum: bool,
    /// The session and xid of each uncommitted proposal.
    proposed: Backlog<Zxid, (SessionId, Xid)>,
    /// The last committed request of each session.
    done: SortedMap<SessionId, (Xid, Zxid)>,
    /// The local sessions that have ended.
    ended_local: SortedSet<SessionId>,
    /// The zxid of the closeSession transaction of each closed session.
    ended: SortedMap<SessionId, Zxid>,
    /// The suffix of each sequential znode, keyed by parent path and zxid.
    numbers: SortedMap<String, SortedMap<Zxid, (u32, CallId)>>,
}

/// A call that has not returned yet.
#[derive(Clone, Debug, Hash)]
struct Open {
    client: ClientId,
    is_write: bool,
    is_sync: bool,
    is_sequential: bool,
    /// The latest write that was acknowledged before this call began.
    after: Option<(Zxid, CallId)>,
}

/// The replies that a client has seen in its current session.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct Session {
    id: Option<SessionId>,
    /// The last call that was answered, and the zxid of its reply.
    last: Option<(CallId, Zxid)>,
    /// The last successful write, and its zxid.
    last_write: Option<(CallId, Zxid)>,
}

impl Clients {
    /// Feeds the checker state to a hasher.
    pub(super) fn hash<H: Hasher>(&self, facts: &Facts, hasher: &mut H) {
        let Clients { open, told, newest, sessions, sync_quorum: _, proposed, done, .. } = self;
        let told = told.map(|(call, history)| (call, facts.histories.digest(history)));
        (open, told, newest, sessions).hash(hasher);
        (proposed, done, &self.ended, &self.ended_local, &self.numbers).hash(hasher);
    }

    /// Sets whether the leader confirms its leadership with a quorum on each sync.
    pub(super) fn set_sync_quorum(&mut self, sync_quorum: bool) {
        self.sync_quorum = sync_quorum;
    }

    /// Records the start of a call.
    pub(super) fn called(&mut self, client: ClientId, call: CallId, request: &Request) {
        let open = Open {
            client,
            is_write: is_write(request),
            is_sync: matches!(request, Request::Sync { .. }),
            is_sequential: is_sequential(request),
            after: self.newest,
        };
        self.open.insert(call, open);
    }

    /// Records that a client connected. A new session resets what the client has seen.
    pub(super) fn connected(&mut self, client: ClientId, session: SessionId) {
        let seen = self.sessions.entry(client).or_default();
        if seen.id != Some(session) {
            *seen = Session { id: Some(session), ..Session::default() };
        }
    }

    /// Checks a completed call.
    pub(super) fn returned(
        &mut self,
        facts: &Facts,
        call: CallId,
        outcome: &Outcome,
        report: &mut Report,
    ) {
        let Some(open) = self.open.remove(&call) else { return };
        let Some(zxid) = outcome.zxid else { return };
        let Ok(response) = &outcome.result else {
            return self.in_session(&open, call, zxid, false, report);
        };
        self.in_session(&open, call, zxid, open.is_write, report);
        if open.is_sync {
            self.synced(&open, call, zxid, report);
        }
        if !open.is_write {
            return;
        }
        if let Response::Create { path } | Response::Create2 { path, .. } = response
            && open.is_sequential
        {
            self.numbered(path, zxid, call, report);
        }
        if let Some((earlier, other)) = open.after.filter(|(earlier, _)| *earlier >= zxid) {
            let (call, other) = (call.0, other.0);
            let why = format!(
                "call {call} began after call {other} succeeded at {earlier:?}, but was \
                 committed as {zxid:?}"
            );
            report.broken(Invariant::K1, [], why);
        }
        self.newest = self.newest.max(Some((zxid, call)));
        let order = facts.committed();
        let Some(history) = facts.histories.up_to(order, zxid) else {
            let call = call.0;
            let last = facts.histories.last(order);
            let why = format!(
                "write {zxid:?} of call {call} was acknowledged, but no leader committed it \
                 (last committed: {last:?})"
            );
            report.broken_over(Invariant::K6, &[], zxid, why);
            return;
        };
        let len = facts.histories.len(history);
        if self.told.is_none_or(|(_, told)| facts.histories.len(told) < len) {
            self.told = Some((call, history));
        }
    }

    /// Checks K5. Without `sync_quorum`, a deposed leader may still answer a sync (ZOOKEEPER-1675),
    /// and may then miss writes, but only those of a later epoch.
    fn synced(&self, open: &Open, call: CallId, zxid: Zxid, report: &mut Report) {
        let Some((before, other)) = open.after.filter(|(before, _)| *before > zxid) else { return };
        if self.sync_quorum || before.epoch() == zxid.epoch() {
            let (call, other) = (call.0, other.0);
            let why = format!(
                "sync call {call} returned at {zxid:?}, but began after call {other} succeeded \
                 at {before:?}"
            );
            report.broken(Invariant::K5, [], why);
        }
    }

    /// Checks K11: sequential suffixes increase in zxid order.
    fn numbered(&mut self, path: &str, zxid: Zxid, call: CallId, report: &mut Report) {
        let Some((parent, name)) = path.rsplit_once('/') else { return };
        let digits = name.len().checked_sub(NUMBER_LEN).and_then(|at| name.get(at..));
        let Some(number) = digits.and_then(|digits| digits.parse().ok()) else { return };
        let numbers = self.numbers.entry(parent.to_owned()).or_default();
        let before = numbers.range(..zxid).next_back().map(|(_, earlier)| *earlier);
        let after = numbers.range(zxid..).next().map(|(_, later)| *later);
        numbers.insert(zxid, (number, call));
        // The signed counter wraps around to negative values after `i32::MAX`.
        let falls = |lower: u32, upper: u32| lower >= upper && lower < i32::MAX as u32;
        let earlier = before.filter(|(earlier, _)| falls(*earlier, number));
        if let Some((other, of)) = earlier.or(after.filter(|(later, _)| falls(number, *later))) {
            let (call, of) = (call.0, of.0);
            let why = format!(
                "sequence numbers under {parent}/ do not increase in zxid order: call {call} got \
                 {number} at {zxid:?}, and call {of} got {other}"
            );
            report.broken(Invariant::K11, [], why);
        }
    }

    /// Checks K2 and K4: replies within a session are in FIFO order with non-decreasing zxids.
    fn in_session(
        &mut self,
        open: &Open,
        call: CallId,
        zxid: Zxid,
        done: bool,
        report: &mut Report,
    ) {
        let seen = self.sessions.entry(open.client).or_default();
        let client = open.client.0;
        if let Some((last, before)) = seen.last {
            let (last, call) = (last.0, call.0);
            if last > call {
                let why = format!(
                    "client {client} received the reply to call {call} after the reply to call \
                     {last}"
                );
                report.broken(Invariant::K2, [], why);
            }
            if before > zxid {
                let why = format!(
                    "client {client} saw {before:?} in call {last}, and then the older {zxid:?} \
                     in call {call} of the same session"
                );
                report.broken(Invariant::K4, [], why);
            }
        }
        seen.last = Some((call, zxid));
        if !done {
            return;
        }
        if let Some((last, before)) = seen.last_write.filter(|(_, before)| *before >= zxid) {
            let (last, call) = (last.0, call.0);
            let why = format!(
                "client {client} sent call {last} before call {call}, but they were committed as \
                 {before:?} and {zxid:?}"
            );
            report.broken(Invariant::K2, [], why);
        }
        seen.last_write = Some((call, zxid));
    }

    /// Checks K8 after recovery: every ephemeral znode has a live session.
    pub(super) fn recovered(id: ServerId, state: &Database, report: &mut Report) {
        let orphan = state.tree.ephemerals().find(|(owner, _)| !state.sessions.contains_key(owner));
        if let Some((owner, path)) = orphan {
            let last = state.last_zxid;
            let why = format!(
                "server {id} recovered ephemeral znode {path}, but its session {owner} does not \
                 exist at {last:?}"
            );
            report.broken(Invariant::K8, [id], why);
        }
    }

    /// Tracks server events, and checks K6: a new leader has every acknowledged write.
    pub(super) fn before_event(
        &mut self,
        facts: &Facts,
        id: ServerId,
        event: &Event,
        report: &mut Report,
    ) {
        let epoch = match event {
            Event::Established { epoch } => epoch,
            Event::Proposed { zxid, op, session, cxid } => {
                if *op != OpCode::Error.to_wire() && cxid.0 > 0 {
                    self.proposed.insert(*zxid, (*session, *cxid));
                }
                return;
            }
            Event::Committed { zxid } => {
                return if facts.server(id).decides() {
                    self.committed(id, *zxid, report)
                };
            }
            Event::Applied { zxid, op, session, error: 0 } => {
                if *op == OpCode::CloseSession.to_wire() {
                    self.ended.entry(*session).or_insert(*zxid);
                }
                return;
            }
            Event::LocalSessionEnded { session, .. } => {
                self.ended_local.insert(*session);
                return;
            }
            Event::Replied { session, op, zxid, error: 0, .. } => {
                return self.answered(id, *session, *op, *zxid, report);
            }
            _ => return,
        };
        let Some((call, told)) = self.told else {
            return;
        };
        let Some(initial) = facts.initial(id, *epoch) else {
            return;
        };
        // A leader may be established late, after a later epoch has begun.
        if facts.histories.last(told).epoch() < *epoch && !facts.histories.is_prefix(told, initial)
        {
            let call = call.0;
            let (told, last) = (facts.histories.last(told), facts.histories.last(initial));
            let why = format!(
                "write {told:?} of call {call} was acknowledged, but leader {id} of epoch \
                 {epoch} does not have it (its history ends with {last:?})"
            );
            report.broken_over(Invariant::K6, &[id], told, why);
        }
    }
}

impl Clients {
    /// Checks K7: a session's requests are committed in order, each at most once.
    fn committed(&mut self, id: ServerId, zxid: Zxid, report: &mut Report) {
        let Some((session, xid)) = self.proposed.remove(&zxid) else { return };
        let (last, other) = *self.done.entry(session).or_insert((xid, zxid));
        // A deposed leader may learn late that a quorum has acknowledged its proposal.
        if other < zxid {
            self.done.insert(session, (xid, zxid));
        }
        if other != zxid && (last < xid) != (other < zxid) {
            let (xid, last) = (xid.0, last.0);
            let why = format!(
                "leader {id} committed xid {xid} of session {session} as {zxid:?}, but xid \
                 {last} was committed as {other:?}"
            );
            report.broken(Invariant::K7, [id], why);
        }
    }

    /// Checks K9: no request succeeds in a session that has ended.
    fn answered(&self, id: ServerId, session: SessionId, op: i32, zxid: Zxid, report: &mut Report) {
        if self.ended_local.contains(&session) {
            let why = format!(
                "server {id} answered a request of local session {session} after the session had \
                 ended"
            );
            return report.broken(Invariant::K9, [id], why);
        }
        let end = self.ended.get(&session).filter(|end| **end <= zxid);
        if let Some(end) = end.filter(|_| op != OpCode::CloseSession.to_wire()) {
            let why = format!(
                "server {id} answered a request of session {session} at {zxid:?}, but the \
                 session was closed at {end:?}"
            );
            report.broken(Invariant::K9, [id], why);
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
