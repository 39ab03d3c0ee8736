//! Remembers each ballot of a Paxos run, with the acceptors' responses.

use std::sync::Arc;

use zablab_core::paxos::{Ballot, Proposal, Value};
use zablab_core::sorted::SortedMap;
use zablab_core::trace::Event;
use zablab_core::types::ServerId;

#[derive(Clone, Debug, Default)]
pub(crate) struct BallotRecords {
    /// In the order in which they began.
    records: Vec<Arc<BallotRecord>>,
    /// The first chosen proposal, and the acceptors that had accepted it by then.
    pub(crate) chosen: Option<(Proposal, Vec<ServerId>)>,
    /// The last higher ballot whose phase 1 has found that value, and the acceptors that promised.
    pub(crate) successor: Option<(Ballot, Vec<ServerId>)>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct BallotRecord {
    pub(crate) ballot: Ballot,
    /// The steps in which the ballot first appeared, and in which this record last changed.
    pub(crate) begun: u64,
    pub(crate) changed: u64,
    /// The value that the proposer was asked to propose.
    pub(crate) wanted: Option<Value>,
    /// The proposed value, from phase 2 on.
    pub(crate) value: Option<Value>,
    /// True if the proposer had to adopt that value from a promise.
    pub(crate) is_adopted: bool,
    pub(crate) responses: SortedMap<ServerId, Responses>,
    /// The acceptors whose promises have reached the proposer, and whether they are a majority.
    pub(crate) promises: Option<(Vec<ServerId>, bool)>,
    /// The step in which a majority had accepted the ballot.
    pub(crate) chosen: Option<u64>,
}

/// What one acceptor has answered to a ballot.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Responses {
    pub(crate) has_promised: bool,
    /// The proposal that the acceptor reported with its promise.
    pub(crate) reported: Option<Proposal>,
    pub(crate) has_accepted: bool,
    pub(crate) has_rejected: bool,
}

impl BallotRecords {
    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = &BallotRecord> {
        self.records.iter().map(|record| &**record)
    }

    pub(crate) fn get(&self, ballot: Ballot) -> Option<&BallotRecord> {
        self.iter().rfind(|record| record.ballot == ballot)
    }

    /// Changes the record of a ballot, which may be new.
    pub(crate) fn update(&mut self, ballot: Ballot, step: u64, change: &dyn Fn(&mut BallotRecord)) {
        let index = self.records.iter().rposition(|record| record.ballot == ballot);
        let index = index.unwrap_or_else(|| self.begin(ballot, step));

        let mut record = BallotRecord::clone(&self.records[index]);
        change(&mut record);
        if record != *self.records[index] {
            self.records[index] = Arc::new(BallotRecord { changed: step, ..record });
        }
    }

    /// Adds a record, and returns its index.
    fn begin(&mut self, ballot: Ballot, step: u64) -> usize {
        // A proposer that retries by itself keeps its value.
        let earlier = self.iter().rfind(|record| record.ballot.proposer == ballot.proposer);
        let record = BallotRecord {
            ballot,
            begun: step,
            changed: step,
            wanted: earlier.and_then(|record| record.wanted.clone()),
            value: None,
            is_adopted: false,
            responses: SortedMap::new(),
            promises: None,
            chosen: None,
        };
        self.records.push(Arc::new(record));
        self.records.len() - 1
    }

    pub(crate) fn on_accepted(&mut self, acceptor: ServerId, proposal: &Proposal, step: u64) {
        self.update(proposal.ballot, step, &|record| {
            record.value = Some(proposal.value.clone());
            record.responses.entry(acceptor).or_default().has_accepted = true;
        });
    }

    pub(super) fn on_event(&mut self, sid: ServerId, event: &Event, step: u64) {
        match event {
            Event::BallotBegun { ballot } => self.update(*ballot, step, &|_| {}),
            Event::PromiseGiven { ballot, accepted, .. } => self.update(*ballot, step, &|record| {
                let responses = record.responses.entry(sid).or_default();
                responses.has_promised = true;
                responses.reported.clone_from(accepted);
            }),
            Event::BallotRefused { ballot, .. } => self.update(*ballot, step, &|record| {
                record.responses.entry(sid).or_default().has_rejected = true;
            }),
            Event::ValueProposed { ballot, value, adopted } => {
                self.update(*ballot, step, &|record| {
                    record.value = Some(value.clone());
                    record.is_adopted = *adopted;
                });
            }
            Event::ValueAccepted { ballot, value } => {
                self.on_accepted(sid, &Proposal { ballot: *ballot, value: value.clone() }, step);
            }
            _ => {}
        }
    }
}
