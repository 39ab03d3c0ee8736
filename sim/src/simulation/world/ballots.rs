//! Adds to the records of Paxos ballots what no event reports. None of this affects a run.

use zablab_core::paxos::{Ballot, PaxosCommand, Stage};
use zablab_core::types::ServerId;

use super::World;

impl World {
    /// Called when a process starts. A script can give it a proposal that no event has announced.
    pub(super) fn track_stored_proposal(&mut self, sid: ServerId) {
        if let Some(proposal) = self.paxos(sid).and_then(|view| view.accepted) {
            self.history.ballot_records.on_accepted(sid, &proposal, self.history.step);
        }
    }

    /// Called after a command, with the proposer's ballot before it.
    pub(super) fn track_command(&mut self, sid: ServerId, ask: &PaxosCommand, old: Option<Ballot>) {
        let (PaxosCommand::Propose { value } | PaxosCommand::Prepare { value, .. }) = ask else {
            return;
        };
        // A proposer that ignores the command keeps its ballot.
        if let Some(ballot) = self.current_ballot(sid).filter(|ballot| Some(*ballot) != old) {
            let records = &mut self.history.ballot_records;
            records.update(ballot, self.history.step, &|it| it.wanted = Some(value.clone()));
        }
    }

    pub(super) fn current_ballot(&self, sid: ServerId) -> Option<Ballot> {
        self.paxos(sid)?.ballot
    }

    /// Called after each input of a Paxos process.
    pub(super) fn track_ballots(&mut self, sid: ServerId) {
        if !self.committed.tracks_database {
            return;
        }
        self.track_chosen_ballots();

        let Some(view) = self.paxos(sid) else { return };
        let Some(ballot) = view.ballot else { return };
        let Some(attempt) = self.history.answers.to(ballot) else { return };
        let promises = (attempt.promised.clone(), view.proposal.is_some());
        let records = &mut self.history.ballot_records;
        records.update(ballot, self.history.step, &|it| it.promises = Some(promises.clone()));

        if matches!(view.stage, Stage::Ready | Stage::Accepting) {
            self.track_successor(ballot);
        }
    }

    fn track_chosen_ballots(&mut self) {
        let step = self.history.step;
        let records = &mut self.history.ballot_records;
        for (proposal, _) in self.checker.chosen_proposals() {
            if records.get(proposal.ballot).is_none_or(|record| record.chosen.is_none()) {
                records.update(proposal.ballot, step, &|record| record.chosen = Some(step));
            }
            if records.chosen.is_none() {
                records.chosen = Some((proposal.clone(), self.checker.acceptors_of(proposal)));
            }
        }
    }

    /// Takes a ballot that has a majority of promises.
    fn track_successor(&mut self, ballot: Ballot) {
        let records = &mut self.history.ballot_records;
        let Some(chosen) = records.chosen.as_ref().map(|(it, _)| it.ballot) else { return };
        let latest = records.successor.as_ref().map_or(chosen, |(latest, _)| *latest);
        let Some(record) = records.get(ballot).filter(|_| ballot > latest) else { return };

        let reported = record.responses.values().filter_map(|it| it.reported.as_ref());
        if reported.map(|proposal| proposal.ballot).max() >= Some(chosen) {
            let promised = record.responses.iter().filter(|(_, it)| it.has_promised);
            records.successor = Some((ballot, promised.map(|(sid, _)| *sid).collect()));
        }
    }
}
