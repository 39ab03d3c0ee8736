//! Finds the decisions of an election, and explains those that are surprising.

use zablab_core::config::ElectionAlg;
use zablab_core::limits::{FINALIZE_WAIT_MS, NOTIFICATION_INTERVAL_MAX_MS};
use zablab_core::trace::{Event, Role, VoteOutcome, VoteReason};
use zablab_core::types::{ServerId, Zxid};
use zablab_core::wire::election::Vote;

use super::SETTLED_MS;
use crate::frames::ensemble::is_quorum;
use crate::frames::faults::can_communicate;
use crate::frames::frame::{QuorumKind, QuorumSlotState};
use crate::frames::overview::VoteField;
use crate::frames::sentence::{Decimal, Sentence, Statement};
use crate::frames::step_context::{StepContext, retry_time};
use crate::frames::votes::{first_difference, vote_for_self, vote_sort_key};
use crate::simulation::ids::Host;
use crate::simulation::step::Step;
use crate::simulation::trace::EventKind;

/// Returns the candidate to which an event has switched a voter's vote, if that vote will last.
pub(super) fn adopted_candidate(
    scene: &StepContext<'_>,
    sid: ServerId,
    event: &Event,
) -> Option<ServerId> {
    let vote = scene.vote(sid)?;
    let is_adopted = match *event {
        Event::VoteChanged { reason, .. } => reason != VoteReason::OwnVote,
        Event::NotificationReceived { vote: received, verdict, .. } => {
            matches!(verdict, VoteOutcome::Adopted(_) | VoteOutcome::JoinedRound)
                && received.leader == vote.leader
                && vote.leader != sid
        }
        _ => false,
    };
    if !is_adopted || !scene.world.checker().quorums().is_voter(sid) {
        return None;
    }

    let is_established = |other| scene.is_leader(other) && scene.is_serving(other);
    let has_better_vote = |other| {
        scene.role(other) == Some(Role::Looking)
            && !scene.world.bugs().reorders_votes()
            && scene.vote(other).is_some_and(|it| vote_sort_key(&it) > vote_sort_key(&vote))
    };
    let lasts = !reaches_voter(scene, sid, &is_established)
        && (!reaches_voter(scene, sid, &has_better_vote)
            || abandoned_candidate(scene, sid).is_some());
    lasts.then_some(vote.leader)
}

fn reaches_voter(
    scene: &StepContext<'_>,
    sid: ServerId,
    matches: &dyn Fn(ServerId) -> bool,
) -> bool {
    scene.servers.iter().any(|(other, server)| {
        *other != sid
            && !server.paused
            && scene.world.checker().quorums().is_voter(*other)
            && can_communicate(scene.world, sid, *other)
            && matches(*other)
    })
}

/// Returns the candidate for which a server had a quorum, before it adopted another vote.
fn abandoned_candidate(scene: &StepContext<'_>, sid: ServerId) -> Option<ServerId> {
    let before = scene.before.get(&sid).filter(|before| before.is_deciding)?;
    let candidate = before.quorum.as_ref().filter(|it| it.of == QuorumKind::Votes)?.candidate?;
    if scene.vote(sid)?.leader == candidate {
        return None;
    }
    Some(candidate)
}

/// Returns the wait of FastLeaderElection for a better vote, in ms.
fn finalize_wait_ms(scene: &StepContext<'_>) -> Option<u32> {
    if scene.world.config().timing.election != ElectionAlg::Fast {
        return None;
    }
    Some(FINALIZE_WAIT_MS as u32)
}

/// Returns the candidate and the sentence, if a server has begun to wait for a better vote.
pub(super) fn new_quorum(scene: &StepContext<'_>) -> Option<(ServerId, Statement)> {
    scene.events.iter().find_map(|event| {
        let (EventKind::Core(Event::QuorumReached { vote, .. }), Some(host @ Host::Server(sid))) =
            (&event.what, event.host)
        else {
            return None;
        };
        let leader = vote.leader;
        let joins_leader = scene.is_leader(leader) && scene.is_serving(leader);
        if joins_leader || !scene.is_deciding(sid) || scene.vote(sid)?.leader != leader {
            return None;
        }
        let sentence = match finalize_wait_ms(scene) {
            Some(ms) => Sentence::QuorumWaits { leader, ms },
            None => Sentence::VotesEnough { leader },
        };
        Some((leader, sentence.at(host)))
    })
}

/// Returns the sentence for a LOOKING server that has long waited for its timer, although a quorum
/// is within reach. Nothing else explains why it rejoins late after a repair.
pub(super) fn late_retry(scene: &StepContext<'_>, step: &Step) -> Option<Statement> {
    let Step::Tick { host: host @ Host::Server(sid) } = *step else { return None };
    let world = scene.world;
    let has_fired = scene.before.get(&sid)?.retry_at? <= world.now();
    // The timer has just been doubled.
    let was_long = retry_time(scene.up(sid)?)? >= world.now().plus_ms(2 * SETTLED_MS);
    if !has_fired || !was_long || world.config().timing.election != ElectionAlg::Fast {
        return None;
    }

    // Between failed attempts to join or lead, the failure is the reason for the wait.
    if world.history().of(host).failed_attempts > 0 {
        return None;
    }

    let is_within_reach = |other: &ServerId| can_communicate(world, sid, *other);
    let reachable: Vec<ServerId> = scene.servers.keys().copied().filter(is_within_reach).collect();
    if !is_quorum(world, &reachable) {
        return None;
    }
    Some(Sentence::ElectionRetried { seconds: Decimal(NOTIFICATION_INTERVAL_MAX_MS, 3) }.at(host))
}

/// Says why a retry achieves nothing, although a server with a better vote receives it.
pub(super) fn ignored_retry(scene: &StepContext<'_>, retry: &Statement) -> Option<Statement> {
    let Some(Host::Server(sid)) = retry.host else { return None };
    let own = scene.vote(sid)?;
    let is_better = |it: Vote| {
        it.election_epoch == own.election_epoch && vote_sort_key(&it) > vote_sort_key(&own)
    };
    let ignores = |other| {
        scene.role(other) == Some(Role::Looking) && scene.vote(other).is_some_and(is_better)
    };
    if !reaches_voter(scene, sid, &ignores) {
        return None;
    }
    Some(Sentence::WorseVoteIgnored.in_general())
}

/// Returns what a learner would not expect of a sentence about a vote.
pub(super) fn surprises(scene: &StepContext<'_>, statement: &Statement) -> Vec<Statement> {
    let explanation = match statement.sentence {
        Sentence::AdoptedByZxid { ref votes } => start_of_epoch(votes.zxid),
        Sentence::LosesByZxid { best, .. } => start_of_epoch(best),
        Sentence::AdoptedByEpoch { ref votes } if votes.own_zxid > votes.zxid => {
            Some(Sentence::EpochBeatsZxid { other: votes.own_leader, zxid: votes.own_zxid })
        }
        _ => None,
    };
    let mut surprises = Vec::from_iter(explanation.map(Sentence::in_general));

    if let Some(host @ Host::Server(sid)) = statement.host
        && scene.role(sid) == Some(Role::Looking)
        && let Some((leader, ms)) = abandoned_candidate(scene, sid).zip(finalize_wait_ms(scene))
    {
        surprises.push(Sentence::QuorumAbandoned { leader, ms }.at(host));
    }
    surprises.extend(statement.host.and_then(|host| lost_candidate(scene, host)));
    surprises
}

/// A vote outlives its candidate, because an election has no heartbeats.
fn lost_candidate(scene: &StepContext<'_>, host: Host) -> Option<Statement> {
    let Host::Server(sid) = host else { return None };
    let leader = scene.vote(sid)?.leader;
    if scene.up(leader).is_none() {
        return Some(Sentence::VotesForDown { leader }.at(host));
    }
    let is_blocked = scene.world.net().is_link_blocked(Host::Server(leader), host);
    is_blocked.then(|| Sentence::VotesForCutOff { leader }.at(host))
}

fn start_of_epoch(zxid: Zxid) -> Option<Sentence> {
    if zxid.counter() != 0 {
        return None;
    }
    Some(Sentence::ZxidStartsEpoch { zxid })
}

/// Names the winner, and says why each server that has voted for it has lost.
pub(super) fn explain_win(scene: &StepContext<'_>, winner: &Vote) -> Option<Vec<Statement>> {
    let world = scene.world;
    let mut rivals = Vec::new();
    let next = world.node(winner.leader)?.process()?.membership().next.as_ref();
    // The voters of a pending reconfig are candidates too.
    let is_candidate = |sid| {
        world.checker().quorums().is_electable(sid) || next.is_some_and(|it| it.is_voter(sid))
    };
    for (sid, _) in world.nodes().filter(|(sid, _)| is_candidate(*sid)) {
        let supports =
            scene.vote(sid).is_some_and(|it| vote_sort_key(&it) == vote_sort_key(winner));
        if supports
            && sid != winner.leader
            && let Some(up) = scene.up(sid)
        {
            rivals.push(vote_for_self(world, sid, up, winner));
        }
    }

    // A server whose vote was counted may have moved on, so that its log is no longer comparable.
    let tally = scene.before.get(&winner.leader).and_then(|it| it.quorum.as_ref());
    let slots = tally.into_iter().flat_map(|it| &it.slots);
    let mut counted = slots.filter(|it| it.state == QuorumSlotState::In).map(|it| it.sid);
    let is_compared = |sid| sid == winner.leader || rivals.iter().any(|it| it.leader == sid);
    if counted.any(|sid| scene.up(sid).is_some() && !is_compared(sid)) {
        return None;
    }

    let second = rivals.iter().max_by_key(|rival| vote_sort_key(rival))?;
    let own = vote_for_self(world, winner.leader, scene.up(winner.leader)?, winner);
    if world.bugs().reorders_votes()
        || own != *winner
        || vote_sort_key(second) > vote_sort_key(winner)
    {
        return None;
    }

    let leader = winner.leader;
    let why = |rival: &Vote| match first_difference(winner, rival) {
        VoteField::Epoch => {
            Sentence::LosesByEpoch { leader, epoch: rival.peer_epoch, best: winner.peer_epoch }
        }
        VoteField::Zxid => Sentence::LosesByZxid { leader, zxid: rival.zxid, best: winner.zxid },
        _ => Sentence::LosesById { leader },
    };
    let mut statements = vec![Sentence::Wins.at(Host::Server(leader))];
    statements.extend(rivals.iter().map(|rival| why(rival).at(Host::Server(rival.leader))));

    let is_blocked =
        |one, other| world.net().is_link_blocked(Host::Server(one), Host::Server(other));
    let is_cut_off = |sid: &ServerId| {
        is_blocked(*sid, leader) && rivals.iter().all(|rival| is_blocked(*sid, rival.leader))
    };
    let looking = scene.servers.keys().filter(|sid| scene.role(**sid) == Some(Role::Looking));
    let absent = looking.copied().filter(|sid| is_candidate(*sid)).filter(is_cut_off);
    statements.extend(absent.map(|sid| Sentence::TakesNoPart { leader }.at(Host::Server(sid))));
    Some(statements)
}
