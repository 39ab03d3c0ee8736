//! Acts on the signs that this server's history differs from its leader's.
//!
//! The learner finds them, see `zab::learner::history_check`.

use super::{Peer, RoleState};
use crate::server::Context;
use crate::trace::RoleExitReason;

impl Peer {
    /// Counts and reports the digests that have not matched during this input.
    pub(crate) fn report_digest_mismatches(&mut self, ctx: &mut Context) {
        let (count, event) = ctx.store.digests.take();
        if count == 0 {
            return;
        }

        ctx.stats.digest_mismatches += count;
        if let Some(event) = event {
            ctx.milestone(event);
        }
        if let RoleState::Learning(learner) = &mut self.role {
            let outcome = learner.on_digest_mismatch(ctx);
            self.leave_on_error(ctx, outcome);
        }
    }

    /// Decides what follows a learner that ends for `why`.
    pub(super) fn prepare_exit_from_doubt(&self, ctx: &mut Context, why: RoleExitReason) {
        let RoleState::Learning(learner) = &self.role else { return };
        if why == RoleExitReason::TreeInDoubt {
            // An election could not find a leader that needs this server for its quorum.
            ctx.handover.rejoin = ctx.vote.map(|vote| (vote, learner.role()));
        } else if why == RoleExitReason::Diverged {
            // This server answers no vote while its last write is pending.
            *ctx.vote = None;
        }
    }
}
