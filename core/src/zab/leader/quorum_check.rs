//! The leader's quorum check: once per tick, it steps down unless a quorum of voters is alive.
//!
//! No write depends on this check, because a leader without a quorum cannot commit. The check
//! limits how long a deposed leader serves stale reads. Source: the loop at the end of ZooKeeper's
//! `Leader.lead`, and `LearnerHandler.synced`.

use alloc::vec::Vec;

use super::learners::{LearnerHandler, Learners};
use super::{Leader, LeaderPhase};
use crate::config::Config;
use crate::injected_bugs::Bug;
use crate::server::members::Members;
use crate::server::{Context, Server};
use crate::trace::RoleExitReason;
use crate::types::{MonoTime, ServerId};

/// How far [`Leader::quorum_deadline`] looks ahead: far more than any usual initLimit or syncLimit.
const HALF_TICKS_MAX: u64 = 1000;

impl Leader {
    /// Steps down if the check is due, and `live_voters` with this server do not form a quorum.
    pub(super) fn check_quorum(
        &self,
        ctx: &mut Context,
        live_voters: &[ServerId],
    ) -> Result<(), RoleExitReason> {
        let is_lost = is_quorum_lost(ctx.members, self.half_ticks, live_voters);
        if !is_lost || ctx.has_bug(Bug::NoQuorumCheck) {
            return self.step_down_if_replaced(ctx);
        }

        // If a reconfiguration has replaced this leader, the learners have left for its successor.
        if let Some(transfer) = self.broadcast().and_then(|it| it.transfer) {
            transfer.step_down_if_applied(ctx)?;
        }
        Err(RoleExitReason::QuorumLost)
    }

    /// Returns the latest time since which a quorum of voters has sent packets.
    pub(crate) fn last_quorum_contact(&self, ctx: &Context) -> MonoTime {
        let voters = || self.learners.handlers.values().filter(|it| it.is_admitted() && it.votes());
        let is_quorum_since = |time: &MonoTime| {
            let heard = voters().filter(|it| it.last_packet_at >= *time).map(|it| it.sid);
            ctx.members.is_quorum(heard.chain([ctx.members.me()]))
        };
        let times = voters().map(|it| it.last_packet_at).chain([ctx.now.mono]);
        times.filter(is_quorum_since).max().unwrap_or_default()
    }

    /// Returns when [`Leader::on_timer`] gives up for lack of a quorum if no packet arrives.
    pub(crate) fn quorum_deadline(&self, server: &Server) -> Option<MonoTime> {
        let Server { config, members, .. } = server;
        let never_checks = self.broadcast().is_some() && server.store.bugs.has(Bug::NoQuorumCheck);
        if never_checks || members.is_quorum([members.me()].into_iter()) {
            return None;
        }
        if let Some(deadline) = self.init_deadline(config) {
            return Some(deadline);
        }

        for skipped in 0..HALF_TICKS_MAX {
            let time = self.next_half_tick.plus_ms(skipped * config.half_tick_ms());
            let gives_up = match &self.phase {
                LeaderPhase::Discovery(_) | LeaderPhase::Synchronization(_) => {
                    time >= self.init_limit_ends
                }
                LeaderPhase::Broadcast(_) => {
                    let live_voters = self.learners.live_voters(config, time);
                    is_quorum_lost(members, self.half_ticks + 1 + skipped, &live_voters)
                }
            };
            if gives_up {
                return Some(time);
            }
        }
        None
    }
}

/// Returns whether the check fails at the half tick with this number. It runs at every second one.
fn is_quorum_lost(members: &Members, half_tick: u64, live_voters: &[ServerId]) -> bool {
    let with_leader = live_voters.iter().copied().chain([members.me()]);
    half_tick.is_multiple_of(2) && !members.is_quorum(with_leader)
}

impl Learners {
    /// Returns the voters that count in a quorum check at `time` if no packet arrives until then.
    pub(super) fn live_voters(&self, config: &Config, time: MonoTime) -> Vec<ServerId> {
        self.server_ids(|handler| handler.is_live_voter(config, time))
    }
}

impl LearnerHandler {
    /// Returns whether this learner counts in a quorum check at `time`. As in ZooKeeper, it need
    /// not be synchronized yet, so that a quick reconnect causes no election.
    fn is_live_voter(&self, config: &Config, time: MonoTime) -> bool {
        if !self.is_admitted() || !self.votes() {
            return false;
        }

        let deadlines = config.deadlines();
        let is_silent = time >= self.last_packet_at.plus_ms(deadlines.voter_silence_ms);
        // ZooKeeper looks for overdue ACKs when it pings, which it last did half a tick earlier.
        let last_ping = MonoTime(time.0.saturating_sub(deadlines.ack_check_lag_ms * 1000));
        !is_silent && !self.has_timed_out(config, time) && !self.owes_ack(config, last_ping)
    }
}
