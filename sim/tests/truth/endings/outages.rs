//! The conditions of the sentences about outages.

use zablab_core::types::{MonoTime, ServerId};
use zablab_core::wire::client::ErrorCode;
use zablab_sim::frames::StageFrame;
use zablab_sim::frames::sentence::{Group, Operation, Sentence as S};
use zablab_sim::simulation::client::Call;
use zablab_sim::simulation::data_size::SnapshotWork;
use zablab_sim::simulation::ids::Host::Server;

use super::servers::attempts_of;
use super::{code_of, is_call};
use crate::truth::chronicle::{Sample, State};
use crate::truth::facts::*;
use crate::truth::summaries::all;

/// The sentences state tenths of a second.
const ROUNDING_US: u64 = 50_000;
/// An undisturbed election and synchronization take less than this.
const ELECTION_US: u64 = 1_000_000;

/// A period in which no server could commit.
struct Outage<'a> {
    /// The state before it, unless the run has begun with it.
    before: Option<&'a State>,
    samples: &'a [Sample],
    began: MonoTime,
    ended: Option<MonoTime>,
}

pub fn holds(sentence: &S, it: &Facts<'_>) -> Option<bool> {
    if !sentence.key().starts_with("ending.outage") {
        return None;
    }
    let is_meant = |outage: &&Outage<'_>| match (it.harm(), outage.ended) {
        (Some(S::WasUnavailable { seconds }), Some(ended)) => {
            (ended.0 - outage.began.0).abs_diff(micros(*seconds)) <= ROUNDING_US
        }
        (Some(S::WasUnavailable { .. }), None) => false,
        (_, ended) => ended.is_none(),
    };
    let outages = outages(it);
    Some(
        outages
            .iter()
            .filter(is_meant)
            .any(|outage| is_true_of(sentence, outage, it) == Some(true)),
    )
}

fn outages<'a>(it: &'a Facts<'_>) -> Vec<Outage<'a>> {
    let samples = &it.past.chronicle.samples;
    // A leader that resumes and steps down at the same instant has not ended an outage.
    let is_service = |index: &usize| {
        !samples[*index].state.is_outage()
            && samples[*index..]
                .iter()
                .take_while(|it| it.at == samples[*index].at)
                .last()
                .is_some_and(|it| !it.state.is_outage())
    };

    let mut outages = Vec::new();
    // The time before the first server starts is no outage.
    let mut next =
        samples.iter().position(|it| !it.state.servers.is_empty()).unwrap_or(samples.len());
    while let Some(first) = (next..samples.len()).find(|index| samples[*index].state.is_outage()) {
        let end = (first..samples.len()).find(is_service);
        next = end.unwrap_or(samples.len());
        outages.push(Outage {
            before: first.checked_sub(1).map(|index| &samples[index].state),
            samples: &samples[first..next],
            began: samples[first].at,
            ended: end.map(|index| samples[index].at),
        });
    }
    outages
}

fn is_true_of(sentence: &S, outage: &Outage<'_>, it: &Facts<'_>) -> Option<bool> {
    let Facts { after, host, sid, .. } = *it;
    let states = || outage.samples.iter().map(|it| &it.state);
    let has_done = |group: &Group, works: &[SnapshotWork]| {
        group.servers.iter().all(|member| {
            it.past.chronicle.snapshot_work.iter().any(|(at, host, work)| {
                let is_during = *at >= outage.began && outage.ended.is_none_or(|end| *at <= end);
                host == member && works.contains(work) && is_during
            })
        })
    };
    let was_leader = || {
        Some(outage.before?.can_commit(sid) || states().any(|it| it.serves(sid) && it.leads(sid)))
    };
    Some(match *sentence {
        S::WasUnavailable { .. } => true,
        S::MainCauseLasted { seconds } => {
            let cause = it.passage.get(2)?;
            let facts = it.about(cause.host.unwrap_or(host));
            let ends = outage.samples.iter().skip(1).map(|next| next.at).chain(outage.ended);
            let held = outage.samples.iter().zip(ends);
            let held = held.filter(|(it, _)| is_cause_in(&cause.sentence, &it.state, &facts));
            let held_us: u64 = held.map(|(it, end)| end.0 - it.at.0).sum();
            micros(seconds) <= held_us + ROUNDING_US
                && micros(seconds) < outage.ended?.0 - outage.began.0
        }
        S::HadNoQuorum { ref group } => all(group, |sid| {
            states().any(|state| !state.has_connected_quorum() && is_away(sid, state))
        }),
        S::HadNoLeader => states().any(|state| state.is_quorum(&state.running())),
        S::OnlyServerStopped => {
            after.config().standalone && states().any(|state| state.running().is_empty())
        }

        S::LeaderWentDown => was_leader()? && states().any(|it| !it.servers.contains_key(&sid)),
        S::LeaderWasPaused => was_leader()? && states().any(|it| it.paused.contains(&host)),
        S::LeaderWasCutOff => was_leader()? && states().any(|state| is_partitioned(sid, state)),
        S::LeaderWasStuck => states().any(|it| it.is_running(sid) && it.servers[&sid].is_stalled),
        S::LeaderWasHeldUp
        | S::LeaderWasUnanswered
        | S::LeaderWasRemoved
        | S::LeaderLackedJointQuorum => states().any(|state| is_cause_in(sentence, state, it)),
        S::FollowersWaited { ref group } => all(group, |sid| has_timed_out(sid, outage, it)),

        S::LoadedSnapshot { ref group, ref time } => {
            it.takes(time, it.past.sizes.disk) && has_done(group, &[SnapshotWork::Load])
        }
        S::WroteSnapshot { ref group, ref time } => {
            it.takes(time, it.past.sizes.disk)
                && has_done(group, &[SnapshotWork::Lead, SnapshotWork::Install])
        }
        S::ReceivedSnapshot { ref group, ref time } => {
            it.takes(time, it.past.sizes.link) && has_done(group, &[SnapshotWork::Receive])
        }
        S::LeadersTimedOut { count } => {
            let timing = &after.config().timing;
            let limit_us = u64::from(timing.init_limit - 1) * u64::from(timing.tick_time_ms) * 1000;
            let timeouts_of = |(sid, _)| {
                let attempts = attempts_of(sid, it).into_iter();
                attempts
                    .filter(|it| it.leader == sid && !it.has_served && it.us >= limit_us)
                    .count()
            };
            count > 0 && after.nodes().map(timeouts_of).sum::<usize>() >= count as usize
        }
        S::VoteWasResent => {
            let end = outage.ended?.0;
            let received =
                after.nodes().flat_map(|(other, _)| it.past.deliveries_to(Server(other)));
            let votes = received.filter(|(_, it)| it.from == host && it.kind == "NOTIFICATION");
            let ages: Vec<u64> = votes.filter_map(|(at, _)| end.checked_sub(at.0)).collect();
            // It had been silent before the votes that ended the outage.
            ages.iter().any(|us| *us <= ELECTION_US)
                && !ages.iter().any(|us| (ELECTION_US..2 * ELECTION_US).contains(us))
        }
        S::RecoveredEarly => it.past.chronicle.samples.windows(2).any(|pair| {
            let blocks = |it: &State| {
                it.blocked.len() + it.blocked_quorum_ports.len() + it.blocked_election_ports.len()
            };
            Some(pair[1].at) <= outage.ended && blocks(&pair[1].state) < blocks(&pair[0].state)
        }),

        S::WasNotServed { ref op } => unserved_calls(op, outage, it).next().is_some(),
        _ => false,
    })
}

/// Returns true if no server could commit, and the stated cause held, throughout a stage.
pub fn is_true_of_stage(stage: &StageFrame, it: &Facts<'_>) -> bool {
    let it = &it.about(stage.cause.host.unwrap_or(it.host));
    let samples = &it.past.chronicle.samples;
    let ends = samples.iter().skip(1).map(|next| next.at).chain([it.after.now()]);
    let mut within = samples
        .iter()
        .zip(ends)
        .filter(|(it, end)| it.at.max(stage.from_us) < stage.to_us.min(*end));
    stage.to_us <= it.after.now()
        && within.all(|(sample, _)| {
            sample.state.is_outage() && is_cause_in(&stage.cause.sentence, &sample.state, it)
        })
}

fn is_cause_in(cause: &S, state: &State, it: &Facts<'_>) -> bool {
    let Facts { host, sid, .. } = *it;
    let has_led = || it.past.chronicle.states().any(|state| state.leads(sid) && state.serves(sid));
    let leader = state.servers.get(&sid).filter(|_| state.leads(sid));
    match cause {
        S::LeaderWentDown => has_led() && !state.servers.contains_key(&sid),
        S::LeaderWasPaused => has_led() && state.paused.contains(&host),
        S::LeaderWasCutOff => has_led() && is_partitioned(sid, state),
        S::LeaderWasStuck => state.is_running(sid) && state.servers[&sid].is_stalled,
        S::LeaderWasHeldUp => leader.is_some_and(|it| it.has_quorum) && state.has_held_messages,
        S::LeaderWasUnanswered => leader.is_some_and(|it| it.has_quorum) && it.has_had_slowdown(),
        S::LeaderWasRemoved => leader.is_some_and(|it| it.is_removed),
        S::LeaderLackedJointQuorum => {
            leader.is_some_and(|it| it.has_proposed_config && !it.has_quorum)
        }
        S::HadNoQuorum { group } => {
            !state.has_connected_quorum() && all(group, |sid| is_away(sid, state))
        }
        S::HadNoLeader => state.is_quorum(&state.running()),
        S::OnlyServerStopped => it.after.config().standalone && state.running().is_empty(),
        _ => false,
    }
}

/// Returns true if the network separates a server from running ones that it needs for a quorum.
fn is_partitioned(leader: ServerId, state: &State) -> bool {
    let (lost, mut side): (Vec<_>, Vec<_>) =
        state.running().into_iter().partition(|sid| state.is_cut_off(*sid, leader));
    if !side.contains(&leader) {
        side.push(leader);
    }
    !lost.is_empty() && !state.is_quorum(&side)
}

/// Returns true if a follower stopped serving during an outage, after syncLimit without a PING.
fn has_timed_out(sid: ServerId, outage: &Outage<'_>, it: &Facts<'_>) -> bool {
    let timing = &it.after.config().timing;
    // A clock can be fast by a tenth.
    let limit_us = u64::from(timing.sync_limit) * u64::from(timing.tick_time_ms) * 900;
    outage.samples.windows(2).any(|pair| {
        let mut pings = it.past.deliveries_to(Server(sid)).filter(|it| it.1.kind == "PING");
        let silence = pair[1].at.0.saturating_sub(limit_us)..pair[1].at.0;
        pair[0].state.serves(sid)
            && !pair[1].state.serves(sid)
            && !pings.any(|(at, _)| silence.contains(&at.0))
    })
}

fn is_away(sid: ServerId, state: &State) -> bool {
    !state.is_running(sid)
        || state.running().iter().any(|other| {
            state.is_cut_off(sid, *other) || state.is_blocked(Server(sid), Server(*other))
        })
}

/// Returns the calls that were made before an outage ended, and that no server answered until then.
fn unserved_calls<'a>(
    op: &'a Operation,
    outage: &'a Outage<'_>,
    it: &'a Facts<'_>,
) -> impl Iterator<Item = &'a Call> {
    let end = outage.ended.unwrap_or(it.after.now());
    let no_answers = [ErrorCode::ConnectionLoss, ErrorCode::SessionExpired].map(ErrorCode::to_wire);
    it.history().iter().filter(move |call| {
        let is_answered = code_of(call).is_some_and(|code| !no_answers.contains(&code))
            && call.returned.as_ref().is_some_and(|(at, _)| *at < end);
        is_call(call, op) && call.called <= end && !is_answered
    })
}
