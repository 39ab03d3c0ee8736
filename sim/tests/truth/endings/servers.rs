//! The conditions of the sentences about loops, halts, quorums and partitions.

use zablab_core::quorum::Quorums;
use zablab_core::trace::Role;
use zablab_core::types::ServerId;
use zablab_sim::Fault;
use zablab_sim::frames::sentence::Sentence as S;
use zablab_sim::simulation::ids::Host;
use zablab_sim::simulation::ids::Host::Server;

use crate::truth::chronicle::{ServerState, State};
use crate::truth::facts::*;
use crate::truth::summaries::all;

/// "Keeps" means at least this many times.
const REPEATS_MIN: usize = 3;

pub fn holds(sentence: &S, it: &Facts<'_>) -> Option<bool> {
    let Facts { after, sid, past, .. } = *it;
    let now = it.now.as_ref();
    let state = past.chronicle.now();
    let quorums = after.checker().quorums();
    let timing = &after.config().timing;
    let tick_us = u64::from(timing.tick_time_ms) * 1000;
    let attempts = || attempts_of(sid, it);
    let running_voters = || quorums.voters().filter(|sid| state.is_running(*sid)).count();
    let are_separated = |these: &[Host], those: &[Host]| {
        let is_cut =
            |a: Host, b: Host| [(a, b), (b, a)].iter().all(|it| state.blocked.contains(it));
        these.iter().all(|one| those.iter().all(|other| is_cut(*one, *other)))
    };
    Some(match *sentence {
        S::KeepsRejecting { leader } | S::KeepsFailingToJoin { leader } => {
            let failed = attempts().into_iter().filter(|it| !it.has_served);
            leader != sid && !state.serves(sid) && is_repeated(failed, leader)
        }
        S::KeepsFailingToLead => {
            let failed = attempts().into_iter().filter(|it| !it.has_served);
            !state.serves(sid) && is_repeated(failed, sid)
        }
        S::KeepsDroppingOut => {
            attempts().len() >= REPEATS_MIN && attempts().iter().any(|it| it.has_served)
        }
        S::CausePromise { leader, promised, epoch } => {
            now?.epochs.accepted == promised
                && after.role(leader)? == Role::Leading
                && after.view(leader)?.epochs.accepted == epoch
                && promised > epoch
        }
        S::CauseNewerHistory { leader } => {
            let history = |it: &View| (it.epochs.current, it.last_logged.max(it.last_processed));
            history(now?) > history(&after.view(leader)?)
        }
        S::CauseUnknownId { leader } => {
            let myid = now?.me;
            let members = process(after, leader)?.membership().ensemble.as_ref()?;
            let uses_id =
                |(other, _)| other != sid && after.view(other).is_some_and(|it| it.me == myid);
            !members.servers.contains_key(&myid) || after.nodes().any(uses_id)
        }
        S::CauseNewerConfig { leader } => {
            config_version(after, sid)? > config_version(after, leader)?
        }
        S::CauseProtocolError { .. } => past.chronicle.protocol_errors.contains(&now?.me),
        S::CauseNoConnection { leader } => {
            let failed = attempts().into_iter().filter(|it| !it.has_served);
            leader != sid && !state.serves(sid) && is_repeated(failed, leader)
        }
        S::CauseInitLimit { seconds } => {
            let limit_us = u64::from(timing.init_limit) * tick_us;
            let has_timed_out =
                attempts().iter().any(|it| !it.has_served && it.us + tick_us >= limit_us);
            micros(seconds) == limit_us && (has_timed_out || past.sizes.slowest_us() >= limit_us)
        }
        S::CauseSyncLimit { seconds } => {
            micros(seconds) == u64::from(timing.sync_limit) * tick_us
                && attempts().iter().any(|it| it.has_served)
        }

        S::CauseHalted { ref group, why } | S::CauseRefusesStart { ref group, why } => {
            let is_refusal = matches!(sentence, S::CauseRefusesStart { .. });
            all(group, |sid| {
                after.role(sid).is_none()
                    && past.was_last_started(sid, is_refusal)
                    && explains_stop(why.code, sid, it)
            })
        }
        S::CannotPersist => ["stop.DiskFull", "stop.SyncFailed"].contains(&stop_code(it)?),
        S::UntrustedData => {
            let code = stop_code(it)?;
            code.starts_with("stop.Damaged")
                || ["stop.OutOfOrder", "stop.InconsistentFiles"].contains(&code)
        }
        S::CauseReadOnly { client } | S::CauseNeedsLeader { client } => {
            now?.read_only && state.clients.get(&client)?.server.is_none()
        }

        S::QuorumOfVoters { need, all } => {
            let voters: Vec<ServerId> = quorums.voters().collect();
            voters.len() == all as usize
                && it.is_quorum(&voters[..need as usize])
                && !it.is_quorum(&voters[..need as usize - 1])
        }
        S::QuorumOfGroups { need, all } => {
            let mut groups: Vec<_> = quorums.voter_weights().map(|(_, it)| it.group).collect();
            groups.sort();
            groups.dedup();
            all as usize <= groups.len() && need == all / 2 + 1
        }
        S::GroupWithoutMajority { ref group } => {
            let is_member = |sid| group.servers.contains(&Server(sid));
            2 * weight(quorums, |other| is_member(other) && it.reaches(other))
                <= weight(quorums, is_member)
        }
        S::WeightTooLow { have, all } => {
            all == weight(quorums, |_| true)
                && have <= weight(quorums, |sid| state.is_running(sid))
                && 2 * have <= all
        }
        S::NoQuorum => {
            state.is_outage() && (!state.has_connected_quorum() || lacks_joint_quorum(it))
        }
        S::NoLeader => state.is_outage() && it.is_quorum(&state.running()),
        S::CannotJoin => {
            state.is_running(sid) && !state.is_outage() && it.has_long_been(|it| !it.serves(sid))
        }
        S::JoiningNeedsQuorum { leader } => {
            state.can_commit(leader) && !state.serves(sid) && !state.is_cut_off(sid, leader)
        }
        S::CutOffFromLeader { ref group } => state.servers.keys().any(|leader| {
            state.can_commit(*leader)
                && all(group, |sid| !state.serves(sid) && state.is_cut_off(sid, *leader))
        }),

        S::TwoSides { ref group, ref others } => {
            are_separated(&group.servers, others)
                && group.servers.len() + others.len() == running_voters()
        }
        S::ThreeSides { ref first, ref second, ref third } => {
            are_separated(first, second)
                && are_separated(first, third)
                && are_separated(second, third)
                && first.len() + second.len() + third.len() == running_voters()
        }
        S::ManySides { count, largest } => {
            let mut sides = sides_of(state, quorums);
            sides.sort();
            sides.dedup();
            sides.len() == count as usize && sides.iter().map(Vec::len).max()? == largest as usize
        }
        S::BestSide { ref group } => {
            let sides = sides_of(state, quorums);
            let is_group =
                |side: &Vec<ServerId>| side.iter().map(|it| Server(*it)).eq(group.servers.clone());
            sides.iter().any(is_group) && sides.iter().all(|it| it.len() <= group.servers.len())
        }
        _ => return None,
    })
}

/// A role that a server has had and lost.
#[derive(Clone)]
pub struct Attempt {
    /// The server itself, if it was leading.
    pub leader: ServerId,
    pub has_served: bool,
    pub us: u64,
}

pub fn attempts_of(sid: ServerId, it: &Facts<'_>) -> Vec<Attempt> {
    let leader_in = |server: &ServerState| match server.role {
        Role::Leading => Some(sid),
        Role::Following | Role::Observing => server.leader,
        _ => None,
    };
    let mut attempts = Vec::new();
    let mut current: Option<(u64, Attempt)> = None;
    for sample in &it.past.chronicle.samples {
        let leader = sample.state.servers.get(&sid).and_then(leader_in);
        if let Some((began, ended)) = current.take_if(|(_, it)| Some(it.leader) != leader) {
            attempts.push(Attempt { us: sample.at.0 - began, ..ended });
        }
        if let Some(leader) = leader {
            let new = (sample.at.0, Attempt { leader, has_served: false, us: 0 });
            current.get_or_insert(new).1.has_served |= sample.state.serves(sid);
        }
    }
    attempts
}

/// The leader can change between the attempts of a loop, so only some of them must name it.
fn is_repeated(attempts: impl Iterator<Item = Attempt> + Clone, leader: ServerId) -> bool {
    attempts.clone().count() >= REPEATS_MIN && attempts.filter(|it| it.leader == leader).count() > 1
}

/// Returns true if a server waits for a quorum of a proposed configuration.
fn lacks_joint_quorum(it: &Facts<'_>) -> bool {
    let state = it.past.chronicle.now();
    state.servers.iter().any(|(sid, server)| {
        let is_short =
            process(it.after, *sid).is_some_and(|it| !it.is_quorum(&state.reachable_from(*sid)));
        server.has_proposed_config && (is_short || state.leads(*sid) && !server.has_quorum)
    })
}

/// Returns the voters that each running voter can reach.
fn sides_of(state: &State, quorums: &Quorums) -> Vec<Vec<ServerId>> {
    let mut sides: Vec<_> = quorums.voters().map(|sid| state.reachable_from(sid)).collect();
    for side in &mut sides {
        side.retain(|sid| quorums.is_voter(*sid));
    }
    sides.retain(|side| !side.is_empty());
    sides
}

fn stop_code(it: &Facts<'_>) -> Option<&'static str> {
    match it.harm()? {
        S::CauseHalted { why, .. } | S::CauseRefusesStart { why, .. } => Some(why.code),
        _ => None,
    }
}

/// Returns true if a fault in the run can account for the reason why a server has stopped.
fn explains_stop(code: &str, sid: ServerId, it: &Facts<'_>) -> bool {
    let has_fault = |is: &dyn Fn(&Fault) -> Option<ServerId>| {
        it.past.faults.iter().any(|fault| is(fault) == Some(sid))
    };
    match code {
        "stop.DiskFull" => has_fault(&|fault| match *fault {
            Fault::FillDisk { server, .. } => Some(server),
            _ => None,
        }),
        "stop.SyncFailed" => has_fault(&|fault| match *fault {
            Fault::FailDisk { server } => Some(server),
            _ => None,
        }),
        "stop.DamagedEpoch" | "stop.DamagedLog" | "stop.DamagedSnapshot" => {
            it.after.bugs().names().count() > 0
                || has_fault(&|fault| match *fault {
                    Fault::FlipByte { server, .. } | Fault::LoseSectors { server, .. } => {
                        Some(server)
                    }
                    _ => None,
                })
        }
        _ => true,
    }
}

fn weight(quorums: &Quorums, includes: impl Fn(ServerId) -> bool) -> u32 {
    quorums.voter_weights().filter(|(sid, _)| includes(*sid)).map(|(_, it)| it.weight).sum()
}
