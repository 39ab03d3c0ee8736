//! Follows the quorums that commit writes and elect leaders. None of this affects a run.

use zablab_core::process::Process;
use zablab_core::trace::{Event, Role};
use zablab_core::types::{ServerId, Zxid};
use zablab_core::view::{PendingQuorum, TimerKind};

use super::World;
use super::history::lineage::{Lineage, Transaction};
use super::history::quorums::{Commit, CountedVotes, Election, Replica};
use crate::simulation::node::Node;

impl Replica {
    /// Looks a transaction up in a lineage that is durable up to `last_durable`, or entirely.
    pub(crate) fn of(
        write: &Transaction,
        lineage: &Lineage,
        last_durable: Option<Zxid>,
    ) -> Replica {
        match lineage.contains(write) {
            Some(true) if last_durable.is_some_and(|it| it < write.record.zxid()) => {
                Replica::InMemory
            }
            Some(true) => Replica::Durable,
            Some(false) => Replica::Absent,
            None => Replica::Unknown,
        }
    }
}

impl World {
    /// Called after [`World::track_log`], with the same events.
    pub(super) fn track_quorums(&mut self, sid: ServerId, events: &[Event]) {
        for event in events {
            match *event {
                Event::Acked { zxid, by } => {
                    let last = self.history.quorums.acks.entry((sid, by)).or_default();
                    *last = zxid.max(*last);
                }
                Event::Committed { zxid } => self.track_commit(sid, zxid),
                Event::RoleChanged { role, .. } => {
                    self.history.quorums.acks.retain(|(leader, _), _| *leader != sid);
                    if role == Role::Leading {
                        self.history.quorums.election = self.election_of(sid);
                    }
                }
                _ => {}
            }
        }
        self.track_votes(sid);
    }

    fn track_commit(&mut self, sid: ServerId, zxid: Zxid) {
        let acks = self.history.quorums.acks.iter();
        let counted = acks.filter(|((leader, _), last)| *leader == sid && **last >= zxid);
        let voters: Vec<ServerId> = counted.map(|((_, voter), _)| *voter).collect();
        // A learner only repeats its leader's commit.
        if !voters.is_empty()
            && let Some(write) = self.lineage(sid).and_then(|it| it.find(zxid))
        {
            self.history.quorums.last_commit = Some(Commit { write: write.clone(), voters });
        }
    }

    fn track_votes(&mut self, sid: ServerId) {
        let process = self.nodes.get(&sid).and_then(Node::process);
        let Some(process) = process.filter(|it| it.role() == Role::Looking) else { return };
        let votes = &mut self.history.quorums.votes;
        votes.remove(&sid);

        // A server sets this timer when its votes form a quorum, and continues to count.
        if process.timers().iter().any(|(kind, _)| *kind == TimerKind::Decide)
            && let Some(awaited) = process.view().awaited
            && let PendingQuorum::Votes { candidate } = awaited.what
        {
            votes.insert(sid, CountedVotes { candidate, voters: awaited.counted });
        }
    }

    fn election_of(&self, leader: ServerId) -> Option<Election> {
        let quorums = &self.history.quorums;
        // A leader can also learn of its election from its followers.
        let running = quorums.votes.iter().filter(|(sid, _)| self.role(**sid).is_some());
        let mut counts = quorums.votes.get(&leader).into_iter().chain(running.map(|(_, it)| it));
        let voters = counts.find(|it| it.candidate == leader)?.voters.clone();

        let lineage = self.lineage(leader)?;
        let commit = quorums.last_commit.as_ref();
        let commit = commit.map(|commit| (commit.clone(), lineage.contains(&commit.write)));
        let inherited = lineage.newest().next_back().map(|write| {
            let replicas = self.nodes().map(|(sid, node)| (sid, self.replica(sid, node, write)));
            (write.record.zxid(), replicas.collect())
        });
        Some(Election { step: self.history.step, leader, voters, commit, inherited })
    }

    fn replica(&self, sid: ServerId, node: &Node, write: &Transaction) -> Replica {
        match self.lineage(sid) {
            Some(lineage) => Replica::of(write, lineage, self.view(sid).map(|it| it.last_durable)),
            None => Replica::of(write, &self.history.logs.stored(sid, node.disk()), None),
        }
    }
}
