//! Describes the ballots of a Paxos run, with each acceptor's responses.

use serde::Serialize;
use zablab_core::paxos::{Ballot, Proposal};
use zablab_core::types::ServerId;

use super::positions::Positions;
use crate::simulation::world::World;
use crate::simulation::world::history::ballot_records::BallotRecord;

/// What has become of a ballot.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct BallotFrame {
    ballot: Ballot,
    /// The position at which the ballot first appeared.
    position: u64,
    /// The value that the proposer was asked to propose.
    wanted: Option<String>,
    /// The proposed value, from phase 2 on.
    value: Option<String>,
    /// True if the proposer had to adopt that value from a promise.
    adopted: bool,
    /// The acceptors that have answered.
    responses: Vec<BallotResponses>,
    /// The acceptors whose promises have reached the proposer.
    promised_by: Vec<ServerId>,
    /// True if the proposer has counted a majority of them.
    has_promises: bool,
    /// The position at which a majority had accepted the ballot.
    chosen: Option<u64>,
}

/// What one acceptor has answered to a ballot.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct BallotResponses {
    sid: ServerId,
    promised: bool,
    /// The proposal that the acceptor reported with its promise.
    reported: Option<Proposal>,
    accepted: bool,
    rejected: bool,
}

/// Returns the ballots that have changed in step `since` or later, oldest first.
pub(super) fn ballot_frames(world: &World, since: u64, positions: Positions) -> Vec<BallotFrame> {
    let changed = world.history().ballot_records.iter().filter(|record| record.changed >= since);
    changed.map(|record| ballot_frame(record, positions)).collect()
}

fn ballot_frame(record: &BallotRecord, positions: Positions) -> BallotFrame {
    let responses = record.responses.iter().map(|(sid, responses)| BallotResponses {
        sid: *sid,
        promised: responses.has_promised,
        reported: responses.reported.clone(),
        accepted: responses.has_accepted,
        rejected: responses.has_rejected,
    });
    let (promised_by, has_promises) = record.promises.clone().unwrap_or_default();
    BallotFrame {
        ballot: record.ballot,
        position: positions.of(record.begun),
        wanted: record.wanted.as_ref().map(ToString::to_string),
        value: record.value.as_ref().map(ToString::to_string),
        adopted: record.is_adopted,
        responses: responses.collect(),
        promised_by,
        has_promises,
        chosen: record.chosen.map(|step| positions.of(step)),
    }
}
