//! Quorum reads: queries all acceptors and returns a value only if a majority accepted it under the
//! same ballot. Responders that lack the value are then repaired with an ordinary ACCEPT, which
//! respects their promises.
//!
//! A read that finds no majority fails; it does not complete an undecided round. Source: "Paxos
//! Made Simple", section 2.3. Mutation M44 injects the bug of comparing only values.

use alloc::vec::Vec;

use super::Proposal;
use crate::sorted::SortedMap;
use crate::types::{MonoTime, ServerId};

/// The timeout of a read, in milliseconds.
pub(super) const READ_TIMEOUT_MS: u64 = 1_000;

/// The status of a quorum read.
#[derive(Clone, PartialEq, Eq, Hash, Default, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ReadStatus {
    /// No read has been started.
    #[default]
    Idle,
    /// Waiting for replies from the acceptors.
    Asking,
    /// A majority has accepted this proposal.
    Found(Proposal),
    /// No proposal was reported by a majority.
    Failed,
}

/// The state of the reader role.
#[derive(Clone, PartialEq, Eq, Hash, Default, Debug)]
pub(super) struct Reader {
    pub(super) reading: ReadStatus,
    /// The id of the current read, which replies echo.
    pub(super) tag: u64,
    /// The reply of each acceptor.
    answers: SortedMap<ServerId, Option<Proposal>>,
    pub(super) deadline: Option<MonoTime>,
}

impl Reader {
    /// Starts a new read.
    pub(super) fn begin(&mut self, now: MonoTime, tag: u64) {
        let deadline = Some(now.plus_ms(READ_TIMEOUT_MS));
        *self = Reader { reading: ReadStatus::Asking, tag, answers: SortedMap::new(), deadline };
    }

    /// Returns the acceptors that have replied.
    pub(super) fn responders(&self) -> Vec<ServerId> {
        self.answers.keys().copied().collect()
    }

    /// Records an acceptor's reply. Returns true if the read is complete.
    pub(super) fn on_reply(
        &mut self,
        from: ServerId,
        accepted: Option<Proposal>,
        rule: &ReadRule,
    ) -> bool {
        self.answers.insert(from, accepted);
        let found = self.majority(rule);
        if found.is_none() && self.answers.len() < rule.acceptors {
            return false;
        }
        self.end(found);
        true
    }

    /// Fails the read after its timeout.
    pub(super) fn on_timeout(&mut self) {
        self.end(None);
    }

    /// Returns the acceptors that replied without the majority's proposal.
    pub(super) fn stale_acceptors(&self, rule: &ReadRule) -> Vec<ServerId> {
        let ReadStatus::Found(found) = &self.reading else { return Vec::new() };
        let lacks = |reply: &Option<Proposal>| match reply {
            Some(proposal) => !rule.is_same_proposal(proposal, found),
            None => true,
        };
        self.answers.iter().filter(|(_, reply)| lacks(reply)).map(|(from, _)| *from).collect()
    }

    fn end(&mut self, found: Option<Proposal>) {
        self.deadline = None;
        self.reading = found.map_or(ReadStatus::Failed, ReadStatus::Found);
    }

    /// Returns the highest proposal that a majority reported.
    fn majority(&self, rule: &ReadRule) -> Option<Proposal> {
        let answers = || self.answers.values().flatten();
        let has_majority = |proposal: &&Proposal| {
            answers().filter(|other| rule.is_same_proposal(proposal, other)).count()
                >= rule.quorum_size
        };
        answers().filter(has_majority).max_by_key(|proposal| proposal.ballot).cloned()
    }
}

/// The quorum rule for reads.
#[derive(Clone, Copy, Debug)]
pub(super) struct ReadRule {
    /// The total number of acceptors.
    pub(super) acceptors: usize,
    /// The size of a majority.
    pub(super) quorum_size: usize,
    /// Whether replies are compared by ballot instead of by value.
    pub(super) by_ballot: bool,
}

impl ReadRule {
    fn is_same_proposal(&self, a: &Proposal, b: &Proposal) -> bool {
        if self.by_ballot { a.ballot == b.ballot } else { a.value == b.value }
    }
}
