//! The learner's state between NEWLEADER and UPTODATE, when it has adopted the epoch but the leader
//! has not established it yet.
//!
//! Source: `Learner.syncWithLeader`.

use alloc::collections::VecDeque;

use super::Link;
use super::broadcast::Broadcast;
use super::news::{Acks, Commit, News, check_next, log};
use super::signs::SignsOfLife;
use crate::config::{Ensemble, PeerRole, ServerEntry};
use crate::server::Turn;
use crate::trace::{Event, Leave, Phase};
use crate::txn::LogRecord;
use crate::types::{Epoch, Ticket, Zxid};
use crate::zab::packet;

/// The state of a learner that is waiting for UPTODATE.
#[derive(Clone, Debug, Hash)]
pub(super) struct Adoption {
    epoch: Epoch,
    /// The write that must be durable before NEWLEADER is acknowledged; `None` once the ACK is
    /// sent.
    ack_waits_for: Option<Ticket>,
    /// The last received zxid, logged or buffered.
    last: Zxid,
    /// Proposals to log and acknowledge after UPTODATE.
    proposed: VecDeque<LogRecord>,
    /// Buffered COMMITs, which may refer to proposals received before NEWLEADER.
    commits: VecDeque<Commit>,
    /// The configuration from NEWLEADER, which UPTODATE activates or confirms.
    config: Option<Ensemble>,
}

impl Adoption {
    /// Creates the state. NEWLEADER is acknowledged once all writes up to `ticket` are durable.
    pub(super) fn new(
        epoch: Epoch,
        ticket: Ticket,
        last: Zxid,
        proposed: VecDeque<LogRecord>,
        config: Option<Ensemble>,
    ) -> Adoption {
        let commits = VecDeque::new();
        Adoption { epoch, ack_waits_for: Some(ticket), last, proposed, commits, config }
    }

    /// Returns the last received zxid, logged or buffered.
    pub(super) fn last(&self) -> Zxid {
        self.last
    }

    /// Acknowledges NEWLEADER if the history and currentEpoch are durable.
    pub(super) fn acknowledge(&mut self, turn: &mut Turn, leader: Link) {
        let waits = turn.policy.newleader_ack_waits_for_sync;
        let is_ready = |ticket: &mut Ticket| !waits || turn.store.is_durable(*ticket);
        if self.ack_waits_for.take_if(is_ready).is_some() {
            let epoch = self.epoch;
            turn.milestone(Event::CurrentEpochSet { epoch });
            leader.send(turn, &packet::ack(Zxid::new(epoch, 0)));
        }
    }

    /// Buffers a proposal or commit until UPTODATE.
    pub(super) fn on_news(&mut self, news: News) -> Result<(), Leave> {
        if let Some(record) = news.proposed {
            check_next(&mut self.last, &record)?;
            self.proposed.push_back(record);
        }
        self.commits.extend(news.committed);
        Ok(())
    }

    /// Handles UPTODATE: logs the buffered proposals, applies the buffered commits and enters the
    /// broadcast phase.
    pub(super) fn finish(
        &mut self,
        turn: &mut Turn,
        leader: Link,
        role: PeerRole,
        acks: &mut Acks,
        signs: &mut SignsOfLife,
    ) -> Result<Broadcast, Leave> {
        if self.ack_waits_for.is_some() {
            return Err(Leave::ProtocolError);
        }
        let epoch = self.epoch;
        self.take_config(turn, leader, role)?;
        leader.send(turn, &packet::ack(Zxid::new(epoch, 0)));
        if !turn.policy.adopts_before_ack {
            turn.adopt_epoch(epoch, None);
        }
        turn.milestone(Event::PhaseEntered { phase: Phase::Broadcast });
        signs.tell_new(turn, leader);
        // Every transaction logged so far was committed before NEWLEADER.
        let committed = turn.store.last_logged().max(Zxid::new(epoch, 0));
        let mut broadcast = Broadcast::begin(turn, epoch, committed);
        for record in core::mem::take(&mut self.proposed) {
            match role {
                PeerRole::Participant => acks.log(turn, leader, record)?,
                PeerRole::Observer => _ = log(turn, record)?,
            }
        }
        for commit in core::mem::take(&mut self.commits) {
            broadcast.commit(turn, leader, role, commit)?;
        }
        Ok(broadcast)
    }

    /// Activates the configuration received with NEWLEADER.
    fn take_config(&mut self, turn: &mut Turn, leader: Link, role: PeerRole) -> Result<(), Leave> {
        let (acts_as, entry) = (turn.acts_as(), turn.members.entry_of(leader.sid).cloned());
        let config = self.config.take();
        turn.succeed(self.epoch, config.clone());
        if let Some(config) = config
            && turn.activate(config)
        {
            // No leader was designated, so a change of leader or role requires an election.
            let address = |entry: &ServerEntry| entry.quorum.clone();
            let ensemble = turn.members.ensemble();
            let named = ensemble.servers.get(&leader.sid).map(address);
            let leads = ensemble.is_voter(leader.sid) && named == entry.as_ref().map(address);
            if !leads || turn.acts_as() != acts_as {
                return Err(Leave::Reconfigured);
            }
        }
        if role != turn.acts_as() {
            return Err(Leave::Synced);
        }
        turn.show_config();
        Ok(())
    }
}
