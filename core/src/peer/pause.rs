//! Handles the first input after a pause of the process, which may have outlasted the timeouts of
//! its peers or of sessions.
//!
//! A serving peer gets several inputs per syncLimit, so a longer gap between two inputs reveals a
//! pause. The monotonic clock does not advance during a system suspend, which goes unnoticed.

use super::{Peer, RoleState, earlier, elapsed_ms, old_revisions};
use crate::injected_bugs::Bug;
use crate::server::Context;
use crate::trace::{Event, Phase, RoleExitReason};

/// A timer may fire this fraction of a tick late without counting as a pause.
const TIMER_SLACK_DIVISOR: u64 = 8;

impl Peer {
    /// Leaves the current role after a long pause. Must be called before every input, so that the
    /// server answers no request from a tree that has gone stale.
    pub fn detect_pause(&mut self, ctx: &mut Context) {
        let paused_ms = elapsed_ms(self.last_input_at, ctx);
        self.last_input_at = ctx.now.mono;
        if paused_ms < ctx.config.sync_limit_ms() || ctx.has_bug(Bug::NoPauseDetection) {
            return;
        }

        if old_revisions::reports_pause_as_timeout(ctx) {
            return self.on_pause_before_revision_4(ctx);
        }
        self.on_input_gap(ctx, paused_ms);
    }

    /// Expires the sessions that timed out during a pause. Must be called before every input, which
    /// may be a heartbeat that has waited in its socket.
    ///
    /// In ZooKeeper, the thread of `SessionTrackerImpl` races with those that read heartbeats. It
    /// nearly always wins against learners, which report them only after the leader's next ping.
    pub(crate) fn expire_overdue_sessions(&mut self, ctx: &mut Context) {
        let global = self.session_tracker().and_then(|sessions| sessions.deadline());
        let Some(deadline) = earlier(global, ctx.clients.deadline()) else { return };
        let is_overdue = ctx.now.mono > deadline.plus_ms(timer_slack_ms(ctx));
        if !is_overdue || old_revisions::expires_sessions_only_on_timer(ctx) {
            return;
        }

        self.touch_paused_sessions(ctx);
        self.expire_local_sessions(ctx);
        let outcome = match &mut self.role {
            RoleState::Leading(leader) => leader.expire_sessions(ctx),
            RoleState::Standalone(standalone) => standalone.on_timer(ctx),
            RoleState::Learning(_)
            | RoleState::Settling { .. }
            | RoleState::Looking(_)
            | RoleState::Halted => Ok(()),
        };
        self.leave_on_error(ctx, outcome);
    }

    /// Handles a gap of at least syncLimit between two inputs.
    fn on_input_gap(&mut self, ctx: &mut Context, paused_ms: u64) {
        let is_serving = self.phase() == Phase::Broadcast;
        let limit_ms = ctx.config.sync_limit_ms();
        let timeout_ms = if is_serving { limit_ms } else { ctx.config.init_limit_ms() };
        let missed_own_timer = paused_ms >= timeout_ms + timer_slack_ms(ctx);

        let was_paused = match self.role {
            // A leader's timer fires every half tick, even if no packet arrives.
            RoleState::Leading(_) => is_serving || missed_own_timer,
            // A partitioned learner gets no input either, but its timer then fires on time.
            RoleState::Learning(_) => missed_own_timer,
            RoleState::Settling { .. }
            | RoleState::Looking(_)
            | RoleState::Standalone(_)
            | RoleState::Halted => return,
        };

        if was_paused {
            self.end_role(ctx, Event::PauseDetected { role: self.role(), paused_ms, limit_ms });
        } else if is_serving {
            self.leave_role(ctx, RoleExitReason::LeaderSilent);
        }
    }
}

fn timer_slack_ms(ctx: &Context) -> u64 {
    u64::from(ctx.config.tick_time_ms) / TIMER_SLACK_DIVISOR
}
