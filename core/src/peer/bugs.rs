//! Injected bugs in the top-level state machine.
//!
//! This code is wrong on purpose and has no effect in a real server, see [`crate::injected_bugs`].

use super::{Peer, RoleState};
use crate::injected_bugs::Bug;
use crate::request::Request;
use crate::server::Context;
use crate::txn::{LogRecord, Txn, TxnHeader};
use crate::types::{SessionId, Zxid};
use crate::wire::txn;

impl Peer {
    /// M28: logs the end of a local session during an election. A server must not write to its log
    /// without a leader (ZOOKEEPER-3526).
    pub(super) fn inject_logged_local_close(&self, ctx: &mut Context, session: SessionId) {
        if !matches!(self.role, RoleState::Looking(_)) || !ctx.has_bug(Bug::ReadOnlyServerLogs) {
            return;
        }
        let last = ctx.store.pending().back().map_or(Zxid::ZERO, LogRecord::zxid);
        let zxid = Zxid(last.0 + 1);
        let Request { session, cxid, .. } = Request::expire_session(session);
        let header = TxnHeader { session, cxid, zxid, time: ctx.now.wall };
        let txn = Txn::CloseSession { paths: None };
        let encoded = txn::encode(&header, &txn, None);
        ctx.append(LogRecord { header, txn, digest: None, encoded });
    }
}
