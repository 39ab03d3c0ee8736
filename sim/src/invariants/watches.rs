//! Invariants W1 to W4: the ordering and delivery guarantees of watch notifications.
//!
//! The call that sets a watch also returns the znode's state. Any reply that reveals a later state,
//! by its content or its zxid, must arrive after the notification. For `getChildren`, whose reply
//! has no stat, the only check is that the watch fires once, for a later change (invariant W3).
//! Notifications for changes missed while disconnected carry no zxid, so their order is not
//! checked. See the ZooKeeper Programmer's Guide, "What ZooKeeper Guarantees about Watches".

use zablab_core::client::{CallError, CallId};
use zablab_core::sorted::SortedMap;
use zablab_core::types::{Path, Zxid};
use zablab_core::wire::client::{ErrorCode, Request, Response, WatcherType};
use zablab_core::wire::records::Stat;

use super::{Invariant, ViolationLog};
use crate::simulation::client::Outcome;
use crate::simulation::ids::ClientId;

/// Tracks the watches of all clients and the znode states that they have seen.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct WatchChecker {
    /// The pending calls whose replies will reveal the state of a znode.
    open: SortedMap<CallId, (ClientId, ZnodeAccess)>,
    /// The pending calls that remove watches.
    removals: SortedMap<CallId, (Path, WatcherType)>,
    clients: SortedMap<ClientId, ClientWatches>,
}

/// A request whose reply reveals the state of a znode.
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
struct ZnodeAccess {
    path: Path,
    watch: Option<WatchKind>,
    /// True for `exists`, which also sets a watch on a missing znode.
    exists: bool,
}

/// The kind of a watch.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
enum WatchKind {
    Data,
    Children,
}

/// The watches of one client, and its latest reply and notification.
#[derive(Clone, Debug, Default, Hash)]
struct ClientWatches {
    /// The last reply on the current connection, and its zxid.
    reply: Option<(CallId, Zxid)>,
    /// The zxid of the last notification on the current connection.
    event: Option<Zxid>,
    /// The watches that have not fired.
    set: SortedMap<CallId, ActiveWatch>,
    /// The calls that set persistent watches, which remain after firing.
    persistent: Vec<CallId>,
}

/// A watch that has not fired.
#[derive(Clone, Debug, Hash)]
struct ActiveWatch {
    path: Path,
    kind: WatchKind,
    /// The znode state returned by the call that set the watch, if the reply included it.
    initial_state: Option<ZnodeState>,
    /// The first call that revealed a later state.
    revealed_by: Option<CallId>,
}

/// A znode's state as seen by a watch: its czxid, and its mzxid or pzxid depending on the watch
/// kind. `None` if the znode does not exist.
type ZnodeState = Option<(Zxid, Zxid)>;

fn state_of(stat: &Stat, kind: WatchKind) -> ZnodeState {
    match kind {
        WatchKind::Data => Some((stat.czxid, stat.mzxid)),
        WatchKind::Children => Some((stat.czxid, stat.pzxid)),
    }
}

impl ZnodeAccess {
    fn from_request(request: &Request) -> Option<ZnodeAccess> {
        let (path, kind, watch) = match request {
            Request::Exists { path, watch } | Request::GetData { path, watch } => {
                (path, WatchKind::Data, *watch)
            }
            Request::GetChildren { path, watch } | Request::GetChildren2 { path, watch } => {
                (path, WatchKind::Children, *watch)
            }
            Request::SetData(set) => (&set.path, WatchKind::Data, false),
            _ => return None,
        };
        Some(ZnodeAccess {
            path: path.clone(),
            watch: if watch { Some(kind) } else { None },
            exists: matches!(request, Request::Exists { .. }),
        })
    }
}

impl WatchChecker {
    /// Records the start of a call.
    pub(super) fn on_call(&mut self, client: ClientId, call: CallId, request: &Request) {
        if let Some(look) = ZnodeAccess::from_request(request) {
            self.open.insert(call, (client, look));
        } else if matches!(request, Request::AddWatch { .. }) {
            self.clients.entry(client).or_default().persistent.push(call);
        } else if let Request::RemoveWatches { path, kind } = request
            && let Some(kind) = WatcherType::from_wire(*kind)
        {
            self.removals.insert(call, (path.clone(), kind));
        }
    }

    /// Records that a client has removed its watches of one type from a znode.
    pub(super) fn on_removed(&mut self, client: ClientId, path: &Path, removed: WatcherType) {
        let is_removed = |kind| match kind {
            WatchKind::Data => matches!(removed, WatcherType::Data | WatcherType::Any),
            WatchKind::Children => matches!(removed, WatcherType::Children | WatcherType::Any),
        };
        let watches = &mut self.clients.entry(client).or_default().set;
        watches.retain(|_, watch| watch.path != *path || !is_removed(watch.kind));
    }

    /// Clears all state of a client that was reset.
    pub(super) fn on_client_reset(&mut self, client: ClientId) {
        self.clients.remove(&client);
    }

    /// Records a new connection. The client's watches are kept, even if its local session has
    /// ended.
    pub(super) fn on_connected(&mut self, client: ClientId) {
        let seen = self.clients.entry(client).or_default();
        seen.reply = None;
        seen.event = None;
    }

    /// Stops comparing replies with a client's current watches, because it restores them only after
    /// other requests. Their replies can show a change first. If the connection then breaks, the
    /// client restores the watches as of a later zxid, and is never notified.
    pub(super) fn on_delayed(&mut self, client: ClientId) {
        for watch in self.clients.entry(client).or_default().set.values_mut() {
            watch.initial_state = None;
        }
    }

    /// Checks a completed call, and records any watch that it set.
    pub(super) fn on_return(
        &mut self,
        client: ClientId,
        call: CallId,
        outcome: &Outcome,
        report: &mut ViolationLog,
    ) {
        if let Some((path, kind)) = self.removals.remove(&call)
            && outcome.result.is_ok()
        {
            self.on_removed(client, &path, kind);
        }

        let look = self.open.remove(&call).map(|(_, look)| look);
        let seen = self.clients.entry(client).or_default();
        seen.reply = outcome.zxid.map(|zxid| (call, zxid)).or(seen.reply);

        let Some(look) = look else { return };
        let (stat, is_there) = match &outcome.result {
            Ok(
                Response::Stat(stat)
                | Response::Data { stat, .. }
                | Response::Children2 { stat, .. },
            ) => (Some(stat), true),
            Ok(Response::Children(_)) => (None, true),
            Err(CallError::Refused { code }) if *code == ErrorCode::NoNode.to_wire() => {
                (None, false)
            }
            Ok(_) | Err(_) => return,
        };

        let reveals_state = stat.is_some() || !is_there;
        if reveals_state {
            seen.check_reply_after_notification(client, call, &look.path, stat, report);
        }

        if let Some(kind) = look.watch
            && (is_there || look.exists)
        {
            let initial_state =
                if reveals_state { Some(stat.and_then(|stat| state_of(stat, kind))) } else { None };
            seen.set.insert(
                call,
                ActiveWatch { path: look.path, kind, initial_state, revealed_by: None },
            );
        }
    }

    /// Checks a watch notification against W1, W2 and W3.
    pub(super) fn on_notification(
        &mut self,
        client: ClientId,
        path: &Path,
        zxid: Option<Zxid>,
        watchers: &[CallId],
        report: &mut ViolationLog,
    ) {
        let seen = self.clients.entry(client).or_default();
        let client = client.0;
        if let (Some(zxid), Some((call, last))) = (zxid, seen.reply)
            && zxid <= last
        {
            let call = call.0;
            let why = format!(
                "client {client} received the watch event for {path} at {zxid:?} late: call {call} \
                 had already returned zxid {last:?}"
            );
            report.violation(Invariant::W1, [], why);
        }

        if let (Some(zxid), Some(last)) = (zxid, seen.event)
            && zxid < last
        {
            let why = format!(
                "client {client} received the watch event for {path} at {zxid:?} out of order, \
                 after {last:?}"
            );
            report.violation(Invariant::W2, [], why);
        }
        seen.event = zxid.or(seen.event);

        for call in watchers.iter().filter(|call| !seen.persistent.contains(call)) {
            let number = call.0;
            let Some(set) = seen.set.remove(call) else {
                let why = format!(
                    "client {client} received a watch event for {path}, but the watch set by call \
                     {number} is not active"
                );
                report.violation(Invariant::W3, [], why);
                continue;
            };

            let last = set.initial_state.flatten().map(|(made, changed)| made.max(changed));
            if let (Some(zxid), Some(last)) = (zxid, last)
                && zxid <= last
            {
                let why = format!(
                    "client {client} received a watch event for {path} at {zxid:?}, but call \
                     {number}, which set the watch, had already seen {last:?}"
                );
                report.violation(Invariant::W3, [], why);
            }
        }
    }

    /// Checks W4 at the end of the run.
    pub(super) fn check_at_end(&self, report: &mut ViolationLog) {
        for (client, seen) in &self.clients {
            for (call, set) in &seen.set {
                let Some(revealed_by) = set.revealed_by else { continue };
                let client = client.0;
                let call = call.0;
                let revealed_by = revealed_by.0;
                let path = &set.path;
                let why = format!(
                    "client {client} missed a watch event for {path}: call {call} set the watch, \
                     and call {revealed_by} saw the change"
                );
                report.violation(Invariant::W4, [], why);
            }
        }
    }
}

impl ClientWatches {
    /// Checks W1 for a reply that reveals a znode's state or absence.
    fn check_reply_after_notification(
        &mut self,
        client: ClientId,
        call: CallId,
        path: &Path,
        stat: Option<&Stat>,
        report: &mut ViolationLog,
    ) {
        for (watch, set) in &mut self.set {
            // Older states are covered by K3 and K4.
            let now = stat.and_then(|stat| state_of(stat, set.kind));
            let is_later = |initial_state: ZnodeState| {
                now > initial_state || now.is_none() && initial_state.is_some()
            };
            if set.path != *path || !set.initial_state.is_some_and(is_later) {
                continue;
            }

            set.revealed_by.get_or_insert(call);
            let client = client.0;
            let watch = watch.0;
            let call = call.0;
            let why = format!(
                "client {client} saw a change to {path} in call {call} before receiving the event \
                 of the watch set by call {watch}"
            );
            report.violation(Invariant::W1, [], why);
        }
    }
}
