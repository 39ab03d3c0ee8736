//! Keeps a leader from replacing the data of a server that has only run standalone.
//!
//! Such a server has transactions of epoch 0, which no other server has unless the operator has
//! copied them. It therefore follows only a leader that was elected with exactly its last zxid, and
//! that then sends a DIFF. In any other case it stops.

use alloc::format;

use super::Peer;
use crate::server::Context;
use crate::types::ServerId;

impl Context<'_> {
    /// Returns whether this server has data that it must not give up for a leader's.
    pub(super) fn protects_standalone_data(&self) -> bool {
        self.config.precautions.keeps_standalone_data && self.store.has_only_run_standalone()
    }
}

impl Peer {
    /// Stops this server instead of synchronizing it with `leader`.
    pub(super) fn keep_standalone_data(&mut self, ctx: &mut Context, leader: ServerId) {
        let why = format!(
            "this server has only run standalone, up to zxid {}, and its leader, server {leader}, \
             may lack that data, so this server keeps it and does not join. If the ensemble must \
             have this data: stop the other servers, move their version-2 directories away, start \
             this server first, and then the others. If the ensemble already has the right data: \
             move this server's version-2 directories away, and start it again",
            ctx.store.last_logged()
        );
        self.halt(ctx, why.into());
    }
}
