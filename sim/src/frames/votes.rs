//! Explains votes: which of two votes wins, and which field decides.

use zablab_core::config::ElectionAlg;
use zablab_core::sorted::SortedMap;
use zablab_core::trace::{Event, Role, VoteOutcome, VoteReason};
use zablab_core::types::ServerId;
use zablab_core::wire::election::Vote;

use super::frame::{ServerFrame, ServerState};
use super::overview::{VoteComparison, VoteDecision, VoteField};
use super::step_context::StepContext;
use crate::simulation::ids::Host;
use crate::simulation::old_revisions;
use crate::simulation::trace::EventKind;
use crate::simulation::world::World;

/// Compares a LOOKING server's vote with the best candidate that it beats, among the server itself
/// and the running servers that it has heard from. Comparisons are drawn in the correct order of
/// the fields, so there is none if a bug changes that order.
pub(super) fn compare_with_runner_up(
    world: &World,
    servers: &SortedMap<ServerId, ServerFrame>,
    sid: ServerId,
) -> Option<VoteComparison> {
    let up = servers.get(&sid)?.up.as_ref().filter(|up| up.role == Role::Looking)?;
    if world.bugs().reorders_votes() {
        return None;
    }

    let winner = up.vote?;
    let rivals = up.tally.iter().map(|tally| tally.voter).chain([sid]);
    let loser = rivals
        .filter(|rival| *rival != winner.leader && world.checker().quorums().is_electable(*rival))
        .filter_map(|rival| {
            let up = servers.get(&rival)?.up.as_ref()?;
            // A server that has settled on another leader is not a candidate.
            if up.role != Role::Looking && up.leader != Some(winner.leader) {
                return None;
            }
            Some(vote_for_self(world, rival, up, &winner))
        })
        .filter(|rival| vote_sort_key(rival) < vote_sort_key(&winner))
        .max_by_key(vote_sort_key)?;
    Some(VoteComparison { winner, loser, field: first_difference(&winner, &loser) })
}

/// Returns the comparisons of different votes that servers made in a step.
pub(super) fn vote_decisions(scene: &StepContext<'_>) -> Option<Vec<VoteDecision>> {
    let mut decisions = Vec::new();
    // Before revision 4, a server can handle several queued notifications in one step.
    // A vote's change is traced before the notification that causes it.
    let mut changed = None;
    let mut adopted = None;
    for event in scene.events {
        let (Some(Host::Server(sid)), EventKind::Core(core)) = (event.host, &event.what) else {
            continue;
        };
        let own = changed.or_else(|| scene.before.get(&sid)?.vote);
        match *core {
            Event::VoteChanged { vote, reason: VoteReason::OwnVote } => changed = Some(vote),
            Event::VoteChanged { vote, .. } => adopted = Some(vote),
            Event::NotificationReceived { from, vote, verdict, .. } if from != sid => {
                let decision = own
                    .and_then(|own| build_vote_decision(scene, (sid, own), (from, vote), verdict));
                changed = adopted.take().or(changed);
                decisions.extend(decision);
            }
            _ => {}
        }
    }

    if decisions.is_empty() || scene.world.bugs().reorders_votes() {
        return None;
    }
    Some(decisions)
}

fn build_vote_decision(
    scene: &StepContext<'_>,
    (sid, own): (ServerId, Vote),
    (from, received): (ServerId, Vote),
    verdict: VoteOutcome,
) -> Option<VoteDecision> {
    let (switched, own, reason) = match verdict {
        VoteOutcome::Adopted(reason) => (true, own, Some(reason)),
        VoteOutcome::Kept(reason) => (false, own, Some(reason)),
        // In a new round, the received vote competes with the server's own candidacy.
        VoteOutcome::JoinedRound => {
            let own =
                vote_for_self(scene.world, sid, scene.servers.get(&sid)?.up.as_ref()?, &received);
            let switched = scene.vote(sid)?.leader == received.leader;
            if switched != (vote_sort_key(&received) > vote_sort_key(&own)) {
                return None;
            }
            (switched, own, None)
        }
        _ => return None,
    };
    if !own.leader.is_valid()
        || !received.leader.is_valid()
        || vote_sort_key(&own) == vote_sort_key(&received)
    {
        return None;
    }
    let field = match reason {
        Some(VoteReason::Epoch) => VoteField::Epoch,
        Some(VoteReason::Zxid) => VoteField::Zxid,
        Some(VoteReason::Sid) => VoteField::Id,
        Some(VoteReason::Round) => VoteField::Round,
        Some(VoteReason::Weight) => VoteField::Weight,
        Some(VoteReason::Equal | VoteReason::OwnVote) => return None,
        None => first_difference(&own, &received),
    };
    let (winner, loser) = if switched { (received, own) } else { (own, received) };
    Some(VoteDecision { sid, from, switched, winner, loser, field })
}

/// Returns the vote that a server would cast for itself in the round of `rival`.
pub(super) fn vote_for_self(world: &World, sid: ServerId, up: &ServerState, rival: &Vote) -> Vote {
    // The older election algorithms do not compare epochs.
    let has_epoch = world.config().timing.election == ElectionAlg::Fast;
    let peer_epoch = if has_epoch { up.epochs.current } else { rival.peer_epoch };
    let zxid = if old_revisions::votes_with_last_logged_zxid(world.revision()) {
        up.last_logged
    } else {
        up.last_logged.max(up.last_processed)
    };
    Vote { leader: sid, zxid, peer_epoch, election_epoch: rival.election_epoch }
}

pub(super) fn vote_sort_key(vote: &Vote) -> (u32, u64, ServerId) {
    (vote.peer_epoch.0, vote.zxid.0, vote.leader)
}

pub(super) fn first_difference(a: &Vote, b: &Vote) -> VoteField {
    if a.peer_epoch != b.peer_epoch {
        VoteField::Epoch
    } else if a.zxid != b.zxid {
        VoteField::Zxid
    } else {
        VoteField::Id
    }
}
