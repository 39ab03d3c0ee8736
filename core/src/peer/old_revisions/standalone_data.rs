//! How 0.7.0 protected a server that had only run standalone.
//!
//! It followed only a leader that was elected with exactly its last zxid, and that then sent a
//! DIFF. In any other case it stopped, whatever its tree held.

use alloc::format;

use crate::peer::Peer;
use crate::server::Context;
use crate::types::ServerId;
use crate::wire::election::Vote;
use crate::wire::quorum::{PacketKind, QuorumPacket};

/// Returns whether this server stops instead of following the winner of an election.
pub(in crate::peer) fn refuses_winner(ctx: &Context, vote: &Vote) -> bool {
    protects_standalone_data(ctx) && vote.zxid != ctx.store.last_zxid()
}

/// Returns whether this server stops at a packet from its leader.
pub(in crate::peer) fn refuses_sync(ctx: &Context, packet: &QuorumPacket) -> bool {
    matches!(packet.kind, PacketKind::Trunc | PacketKind::Snap) && protects_standalone_data(ctx)
}

fn protects_standalone_data(ctx: &Context) -> bool {
    ctx.config.has_first_defaults_revision()
        && ctx.config.precautions.keeps_standalone_data
        && ctx.store.has_only_run_standalone()
}

impl Peer {
    /// Stops this server instead of synchronizing it with `leader`.
    pub(in crate::peer) fn keep_standalone_data(&mut self, ctx: &mut Context, leader: ServerId) {
        let why = format!(
            "this server has only run standalone, up to zxid {}, and its leader, server {leader}, \
             may lack that data, so this server keeps it and does not join",
            ctx.store.last_logged()
        );
        self.halt(ctx, why.into());
    }
}
