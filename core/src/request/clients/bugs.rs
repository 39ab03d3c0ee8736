//! Injected bugs in the replies to clients.
//!
//! This code is wrong on purpose and has no effect in a real server, see [`crate::injected_bugs`].

use super::{ClientContext, Clients};
use crate::tree::apply::Applied;
use crate::tree::watch::WatchTable;
use crate::txn::TxnHeader;
use crate::types::{ConnId, Zxid};
use crate::wire::client::SetWatches;

impl Clients {
    /// M38: replies to a write before firing its watches. Returns whether the bug took effect.
    pub(super) fn inject_reply_before_events(
        &mut self,
        ctx: &mut ClientContext,
        header: &TxnHeader,
        applied: &Applied,
    ) -> bool {
        if ctx.rules.events_first {
            return false;
        }
        self.reply_to_write(ctx, header, applied);
        self.fire_watches(ctx, header.zxid, applied);
        true
    }

    /// M27: returns the connection's own last zxid for a reply header, or `None` without this bug.
    pub(super) fn inject_stale_header_zxid(
        &self,
        ctx: &ClientContext,
        conn: ConnId,
    ) -> Option<Zxid> {
        if ctx.rules.last_applied {
            return None;
        }
        self.connections.get(&conn).map(|connection| connection.last_zxid)
    }
}

impl ClientContext<'_> {
    /// M39: restores watches without firing the events that the client missed. Returns whether the
    /// bug took effect.
    pub(super) fn inject_lost_events(
        &self,
        watches: &mut WatchTable,
        request: &SetWatches,
        conn: ConnId,
    ) -> bool {
        if self.rules.tells_missed {
            return false;
        }
        watches.set_watches_unchecked(request, conn);
        true
    }
}
