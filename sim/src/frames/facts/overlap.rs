//! Describes two quorums that a run has reached: one that stored a value, and a later one that must
//! not miss it.

use super::Sources;
use crate::frames::fact_frames::{AcceptorValue, Holding, Overlaps, PaxosOverlap, ZabOverlap};
use crate::simulation::paxos::RecordIo;
use crate::simulation::world::World;
use crate::simulation::world::history::quorums::{Election, Replica};

impl From<Replica> for Holding {
    fn from(replica: Replica) -> Holding {
        match replica {
            Replica::Durable => Holding::Stored,
            Replica::InMemory => Holding::Arriving,
            Replica::Absent => Holding::None,
            Replica::Unknown => Holding::Unknown,
        }
    }
}

pub(super) fn overlaps(sources: &Sources<'_>) -> Overlaps {
    let election = sources.world.history().quorums.election.as_ref();
    Overlaps {
        committed: election.and_then(|election| committed_overlap(sources, election)),
        inherited: election.and_then(|election| inherited_overlap(sources, election)),
        paxos: paxos_overlap(sources.world),
    }
}

fn committed_overlap(sources: &Sources<'_>, election: &Election) -> Option<ZabOverlap> {
    let (commit, leader_had_it) = election.commit.as_ref()?;
    let holdings = sources.servers.values().filter_map(|server| {
        let last_durable = server.up.as_ref().map(|up| up.last_durable);
        let replica = Replica::of(&commit.write, sources.lineage(server.sid)?, last_durable);
        Some((server.sid, replica.into()))
    });
    Some(ZabOverlap {
        write: commit.write.record.zxid(),
        first: commit.voters.clone(),
        second: election.voters.clone(),
        leader: election.leader,
        position: sources.positions.of(election.step),
        leader_had_it: *leader_had_it,
        holdings: holdings.collect(),
    })
}

fn inherited_overlap(sources: &Sources<'_>, election: &Election) -> Option<ZabOverlap> {
    let (write, replicas) = election.inherited.as_ref()?;
    let holders = replicas.iter().filter(|it| matches!(it.1, Replica::Durable | Replica::InMemory));
    Some(ZabOverlap {
        write: *write,
        first: holders.map(|(sid, _)| *sid).collect(),
        second: election.voters.clone(),
        leader: election.leader,
        position: sources.positions.of(election.step),
        leader_had_it: Some(true),
        holdings: replicas.iter().map(|(sid, replica)| (*sid, (*replica).into())).collect(),
    })
}

fn paxos_overlap(world: &World) -> Option<PaxosOverlap> {
    let records = &world.history().ballot_records;
    let (ballot, second) = records.successor.clone()?;
    let (chosen, first) = records.chosen.clone()?;
    let accepted = world.config().acceptors().filter_map(|sid| {
        let value = RecordIo::read(world.node(sid)?.disk()).ok()?.accepted?.value;
        Some(AcceptorValue { sid, is_chosen: value == chosen.value, value: value.to_string() })
    });
    let accepted = accepted.collect();
    Some(PaxosOverlap { chosen, first, ballot, second, accepted })
}
