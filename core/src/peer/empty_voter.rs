//! Decides when a voter waits for all others, see `election::fast::empty_voter`.

use alloc::vec::Vec;

use super::{Peer, RoleState};
use crate::election::Election;
use crate::injected_bugs::Bugs;
use crate::server::Context;
use crate::trace::Event;
use crate::types::{Epoch, ServerId};
use crate::wire::election::Vote;

impl Context<'_> {
    /// Returns whether this voter may have had a history that it lacks now.
    pub(super) fn waits_for_all_voters(&self) -> bool {
        self.handover.has_seen_history && self.is_empty_voter()
    }

    /// A voter counts as empty until it has completed a synchronization, and may thus have a part
    /// of a leader's history.
    fn is_empty_voter(&self) -> bool {
        self.config.precautions.waits_if_empty
            && self.members.is_voter()
            && self.store.epochs().current == Epoch(0)
            && !self.store.has_only_run_standalone()
    }
}

impl Peer {
    /// Starts to wait for all voters, if this one is empty and `vote` shows that a history exists.
    pub(super) fn notice_history(&mut self, ctx: &mut Context, vote: &Vote) {
        // A vote without a candidate, and that of an abstaining ZooKeeper server, are negative.
        let has_history = vote.leader.is_valid()
            && vote.zxid.to_wire() >= 0
            && (vote.zxid.to_wire() > 0 || vote.peer_epoch > Epoch(0));
        ctx.handover.has_seen_history |= has_history && ctx.is_empty_voter();

        if ctx.waits_for_all_voters()
            && let RoleState::Looking(Election::Fast(election)) = &mut self.role
        {
            election.wait_for_all_voters();
            self.end_read_only(ctx);
        }
    }

    /// Returns the voters for which this empty voter waits.
    pub(super) fn awaited_voters(&self, bugs: Bugs) -> Vec<ServerId> {
        let RoleState::Looking(Election::Fast(election)) = &self.role else { return Vec::new() };
        election.awaited_voters(bugs)
    }

    /// Reports the awaited voters, if there are any.
    pub(super) fn report_awaited_voters(&self, ctx: &mut Context) {
        let voters = self.awaited_voters(ctx.store.bugs);
        if !voters.is_empty() {
            ctx.milestone(Event::VotersAwaited { voters });
        }
    }
}
