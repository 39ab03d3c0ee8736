//! The leader's timer before revision 4.

use super::is_before_revision_4;
use crate::server::Context;
use crate::trace::RoleExitReason;
use crate::zab::leader::Leader;
use crate::zab::packet;

impl Leader {
    /// Returns whether no session may expire now. A leader whose timer was half a tick late waited
    /// for another half tick, in which it read the session touches that had arrived meanwhile.
    pub(in crate::zab::leader) fn postpones_expiry_before_revision_4(
        &mut self,
        ctx: &Context,
    ) -> bool {
        let half_tick_ms = ctx.config.half_tick_ms();
        if is_before_revision_4(ctx) && ctx.now.mono >= self.next_half_tick.plus_ms(half_tick_ms) {
            self.no_expiry_before = ctx.now.mono.plus_ms(half_tick_ms);
        }
        ctx.now.mono < self.no_expiry_before
    }

    /// Replaces the steps of a half tick. This version also admits waiting learners and checks
    /// initLimit. It pings only learners that have acknowledged NEWLEADER, and counts the voters
    /// after it has disconnected the late ones.
    pub(in crate::zab::leader) fn on_half_tick_before_revision_4(
        &mut self,
        ctx: &mut Context,
    ) -> Result<(), RoleExitReason> {
        self.learners.disconnect_timed_out(ctx);
        self.learners.close_blocking_connections(ctx);
        self.admit_waiting_before_revision_4(ctx);
        self.inject_registration_on_tick(ctx)?;

        let Some(broadcast) = self.broadcast() else {
            if ctx.now.mono >= self.init_limit_ends {
                return Err(RoleExitReason::NoQuorumInTime);
            }
            return Ok(());
        };
        for (conn, handler) in self.learners.handlers.iter().filter(|(_, it)| it.is_ready()) {
            ctx.send(*conn, handler.sid, &packet::ping(broadcast.last_proposed()));
        }

        let live_voters = self.learners.live_voters(ctx.config, ctx.now.mono);
        self.check_quorum(ctx, &live_voters)
    }
}
