//! Restores a session's state on a new connection, and sends the requests that have waited for it.
//!
//! Identities and watches belong to a connection. They are restored before any queued request,
//! which may depend on them. Source: ZooKeeper's `ClientCnxn.primeConnection`.

use super::{Phase, Session, next_xid};
use crate::client::{Effect, ReconnectTrait};
use crate::process::Output;
use crate::types::{MonoTime, Xid};
use crate::wire::client::XID_SET_WATCHES;

impl Session {
    /// Sends the credentials and the watches, right after the handshake.
    pub(super) fn restore_connection_state(&mut self, now: MonoTime, out: &mut Output<Effect>) {
        let Phase::Connected(connected) = &mut self.phase else { return };
        if self.traits.contains(ReconnectTrait::RestartXids) {
            self.last_xid = Xid(0);
        }

        for (index, credential) in self.credentials.iter().enumerate() {
            connected.add_auth(now, index, credential, out);
        }
        connected.holds_requests = self.traits.contains(ReconnectTrait::AwaitAuth);

        if !self.traits.contains(ReconnectTrait::LateWatches) {
            for watches in self.watches.restore_requests(self.last_zxid_seen) {
                connected.send(now, XID_SET_WATCHES, &watches, out);
            }
        }
    }

    /// Sends the queued requests of a new connection, unless they must wait for the credentials.
    pub(super) fn send_queued_requests(&mut self, now: MonoTime, out: &mut Output<Effect>) {
        let Phase::Connected(connected) = &mut self.phase else { return };
        let awaits_auth = connected.holds_requests && !connected.pending_auth.is_empty();
        if awaits_auth || connected.is_closing() {
            return;
        }
        connected.holds_requests = false;

        for (call, request) in core::mem::take(&mut self.queued) {
            let xid = next_xid(&mut self.last_xid);
            connected.request(now, xid, Some(call), &request, out);
        }

        if self.traits.contains(ReconnectTrait::LateWatches) {
            for watches in self.watches.restore_requests(self.last_zxid_seen) {
                let xid = next_xid(&mut self.last_xid);
                connected.request(now, xid, None, &watches, out);
            }
        }
    }
}
