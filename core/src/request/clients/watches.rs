//! Sends watch notifications, and handles the requests that add, check, remove or restore watches.

use alloc::vec::Vec;

use super::event_batch::EventBatch;
use super::{ClientContext, Clients, NO_ZXID, old_revisions};
use crate::limits::IMMEDIATE_EVENTS_MAX;
use crate::trace::Event;
use crate::tree::acl_cache::READ;
use crate::tree::apply::Applied;
use crate::tree::watch::{FiredEvent, Watch};
use crate::types::{ConnId, Zxid};
use crate::wire::client::{
    self, AddWatchMode, ErrorCode, Response, WatcherEvent, WatcherType, encode_event,
};

impl Clients {
    /// Notifies the watchers of every change that the transaction `zxid` made. Beyond
    /// [`IMMEDIATE_EVENTS_MAX`], the events are deferred.
    pub(super) fn fire_watches(&mut self, ctx: &mut ClientContext, zxid: Zxid, applied: &Applied) {
        let may_defer = !old_revisions::sends_all_at_commit(self.load);
        let mut fired = 0;
        let mut deferred: Option<EventBatch> = None;
        for change in &applied.changes {
            for event in self.watches.fire(change) {
                let message = WatcherEvent::new(event.kind, event.path.clone());
                let frame = encode_event(zxid, &message);
                if may_defer && fired >= IMMEDIATE_EVENTS_MAX {
                    let batch = deferred.get_or_insert_default();
                    let recipients = batch.push(&event, frame, || self.recipients(&event));
                    self.trace_event(ctx, zxid, &event, recipients);
                    continue;
                }

                fired += event.watchers.len();
                let recipients = self.recipients(&event);
                self.trace_event(ctx, zxid, &event, &recipients);
                for conn in recipients {
                    self.send_event(ctx, conn, frame.clone());
                }
            }
        }

        let Some(batch) = deferred else { return };
        for (recipients, frames) in batch.into_deliveries() {
            self.defer_events(ctx, &recipients, frames);
        }
    }

    /// Returns the watchers that have READ permission (as in ZooKeeper 3.9.2 and later).
    fn recipients(&self, event: &FiredEvent) -> Vec<ConnId> {
        let acl = event.acl.as_deref().unwrap_or_default();
        let may_read = |conn: &ConnId| self.acl_checker(*conn).check_acl(acl, READ).is_ok();
        event.watchers.iter().copied().filter(may_read).collect()
    }

    fn trace_event(&self, ctx: &mut ClientContext, zxid: Zxid, event: &FiredEvent, to: &[ConnId]) {
        for &conn in to {
            ctx.out.event(|| Event::WatchFired {
                session: self.session_of(conn),
                kind: event.kind.to_wire(),
                path: event.path.clone(),
                zxid,
            });
        }
    }

    /// Handles a watch management request. Returns `None` for any other request.
    pub(super) fn handle_watch_request(
        &mut self,
        ctx: &mut ClientContext,
        conn: ConnId,
        request: &client::Request,
    ) -> Option<Result<Response, ErrorCode>> {
        let watches = &mut self.watches;
        let done =
            |found: bool| if found { Ok(Response::Empty) } else { Err(ErrorCode::NoWatcher) };

        let missed = match request {
            client::Request::SetWatches(set) if ctx.inject_lost_events(watches, set, conn) => {
                Vec::new()
            }
            client::Request::SetWatches(set) => watches.set_watches(set, &ctx.database.tree, conn),
            client::Request::SetWatches2(set) => {
                watches.set_watches2(set, &ctx.database.tree, conn)
            }
            client::Request::AddWatch { path, mode } => {
                let watch = match AddWatchMode::from_wire(*mode) {
                    Some(AddWatchMode::Persistent) => Watch::Persistent(path.clone()),
                    Some(AddWatchMode::PersistentRecursive) => Watch::Recursive(path.clone()),
                    None => return Some(Err(ErrorCode::MarshallingError)),
                };
                watches.add(watch, conn);
                return Some(Ok(Response::Code(ErrorCode::Ok.to_wire())));
            }
            client::Request::CheckWatches { path, kind } => {
                let found = |kind| done(watches.contains(path, kind, conn));
                return Some(watcher_type(*kind).and_then(found));
            }
            client::Request::RemoveWatches { path, kind } => {
                let found = |kind| done(watches.remove(path, kind, conn));
                return Some(watcher_type(*kind).and_then(found));
            }
            _ => return None,
        };

        let tree = &ctx.database.tree;
        for (kind, path) in missed {
            // Missed watch events require READ permission, like live ones (CVE-2026-59739). A
            // deleted znode has no ACL, and `exists` reports its absence to every client.
            let may_read = |znode| self.acl_checker(conn).check(tree, znode, READ).is_ok();
            if tree.get(&path).is_none_or(may_read) {
                // A missed watch event may cover several transactions, so it carries no zxid.
                self.send_event(ctx, conn, encode_event(NO_ZXID, &WatcherEvent::new(kind, path)));
            }
        }
        Some(Ok(Response::Empty))
    }
}

fn watcher_type(raw: i32) -> Result<WatcherType, ErrorCode> {
    WatcherType::from_wire(raw).ok_or(ErrorCode::MarshallingError)
}
