//! Read-only mode: a server that finds no leader for a while serves reads from its own tree.
//!
//! Source: ZooKeeper's `QuorumPeer.run`, `ReadOnlyZooKeeperServer`.

use super::{Peer, old_revisions};
use crate::server::Context;
use crate::trace::Event;

impl Peer {
    /// Schedules read-only mode at the start of an election, unless the server may have lost its
    /// data.
    pub(super) fn prepare_read_only(&mut self, ctx: &Context) {
        self.read_only_at = None;
        let is_empty = ctx.is_empty_member() && !old_revisions::serves_empty_tree(ctx);
        if ctx.config.sessions.read_only_mode && !is_empty && !ctx.may_have_lost_data() {
            self.read_only_at = Some(ctx.now.mono.plus_ms(ctx.config.read_only_wait_ms()));
        }
    }

    /// Leaves read-only mode after an election, which disconnects the read-only clients.
    pub(super) fn end_read_only(&mut self, ctx: &mut Context) {
        self.read_only_at = None;
        if ctx.clients.is_read_only() {
            ctx.clients.stop_serving(ctx.out);
            ctx.milestone(Event::ReadOnlyEnded);
        }
    }

    /// Enters read-only mode if the election has lasted long enough.
    pub(super) fn start_read_only_if_due(&mut self, ctx: &mut Context) {
        if self.read_only_at.is_some_and(|at| at <= ctx.now.mono) {
            self.read_only_at = None;
            ctx.clients.start_read_only();
            ctx.milestone(Event::ReadOnlyBegan);
        }
    }
}
