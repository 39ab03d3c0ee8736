//! The endings in which Paxos is safe, but chooses no value or cannot report it.

use zablab_core::paxos::{ReadStatus, Stage};
use zablab_core::process::PortKind;
use zablab_core::types::ServerId;

use super::clients::STUCK_US;
use super::{HarmKind, Query, State, general};
use crate::frames::faults::{can_communicate, is_running};
use crate::frames::narration::{drawn_state, outbid};
use crate::frames::overview::EndingFrame;
use crate::frames::sentence::{Quorum, Sentence, Statement};
use crate::frames::situation::Obstacles;
use crate::simulation::ids::Host;

/// Finds proposers that have preempted each other. One preemption is ordinary.
pub(super) fn duel(state: &State<'_>) -> Vec<EndingFrame> {
    let world = state.scene.world;
    let preempted = &world.history().ballots.preempted;
    let group = state.scene.group(&|sid| preempted.iter().any(|it| it.proposer == sid));
    if world.checker().chosen().is_some() || group.count < 2 || !state.faults.quorum {
        return Vec::new();
    }

    let rejected = Sentence::BallotsPreempted { count: preempted.len() as u32 };
    let since = world.history().ballots.first_ballot_at;
    let ending =
        EndingFrame::new(HarmKind::NothingChosen, "duel", general(Sentence::Duel { group }), since);
    vec![EndingFrame { query: Query::Choice, ..ending.explained_by(vec![general(rejected)]) }]
}

/// Finds a run in which none of the proposers that have begun can finish.
pub(super) fn stuck_proposers(state: &State<'_>) -> Vec<EndingFrame> {
    let world = state.scene.world;
    let proposers = &world.history().ballots.proposers;
    if world.checker().chosen().is_some()
        || proposers.is_empty()
        || proposers.iter().any(|sid| may_finish(state, *sid))
    {
        return Vec::new();
    }

    let mut obstacles = Obstacles::new(state.scene, state.ensemble);
    for &sid in proposers {
        add_obstacles(state, sid, &mut obstacles);
    }
    let since = world.history().ballots.first_ballot_at;
    let ending =
        EndingFrame::new(HarmKind::NothingChosen, "", general(Sentence::NothingChosen), since);
    let losses = proposers.iter().filter_map(|sid| lost_messages(state, *sid)).collect();
    let ending = ending.explained_by(losses).explained_by(obstacles.into_items());
    vec![EndingFrame { query: Query::Choice, ..ending }]
}

/// Says that a proposer's last messages have missed a majority, unless its obstacles show that.
fn lost_messages(state: &State<'_>, sid: ServerId) -> Option<Statement> {
    let world = state.scene.world;
    let acceptors = &state.faults.voters;
    let counted = drawn_state(state.scene, sid).map(|up| up.counted.clone()).unwrap_or_default();
    let mut missed = acceptors.clone();
    missed.retain(|it| {
        !counted.contains(it) && world.history().ballots.is_last_message_lost(sid, *it)
    });

    let is_still_blocked =
        is_running(world, sid) && missed.iter().all(|it| !can_communicate(world, sid, *it));
    if 2 * missed.len() < acceptors.len() || is_still_blocked {
        return None;
    }
    let group = state.scene.group(&|it| missed.contains(&it));
    Some(Sentence::LastMessagesLost { group }.at(Host::Server(sid)))
}

/// Finds the readers that a fault keeps from seeing the chosen value.
pub(super) fn failed_reads(state: &State<'_>) -> Vec<EndingFrame> {
    let mut endings = Vec::new();
    for &sid in state.scene.servers.keys() {
        let Some(up) = drawn_state(state.scene, sid) else { continue };
        if up.reading != ReadStatus::Failed || state.scene.world.checker().chosen().is_none() {
            continue;
        }

        let host = Host::Server(sid);
        let mut obstacles = Obstacles::new(state.scene, state.ensemble);
        for acceptor in state.faults.voters.iter().filter(|it| !up.answered.contains(it)) {
            obstacles.add_blockage(host, Host::Server(*acceptor), PortKind::Election, &[]);
            obstacles.add_link_quality(host, Host::Server(*acceptor));
        }
        if !reaches_majority(state, sid, up.need, &up.answered) {
            obstacles.ignore_slowdowns_if_blocked();
        }
        if !obstacles.is_empty() {
            let ended = state.scene.world.history().ballots.reads_ended.get(&sid);
            let ending = EndingFrame::event(
                HarmKind::ReadFailed,
                &host.to_string(),
                Sentence::ChosenButUnread.at(host),
                ended.copied().unwrap_or_default(),
            );
            endings.push(ending.explained_by(obstacles.into_items()));
        }
    }
    endings
}

fn may_finish(state: &State<'_>, sid: ServerId) -> bool {
    let world = state.scene.world;
    let is_quiet = world.event_queue().first().is_none() && !state.scene.has_holds;
    let is_overdue = world.now().0 - world.history().ballots.last_command_at.0 >= STUCK_US;
    let Some(up) = drawn_state(state.scene, sid) else { return !is_quiet && !is_overdue };

    let helps = |it: &&ServerId| {
        can_communicate(world, sid, **it)
            || (up.stage == Stage::Accepting && up.counted.contains(it))
    };
    let has_majority = state.faults.voters.iter().filter(helps).count() >= up.need as usize;
    // A proposer that is ready waits only for the user's command.
    has_majority && (up.stage == Stage::Ready || !(is_quiet || is_overdue))
}

fn add_obstacles(state: &State<'_>, sid: ServerId, obstacles: &mut Obstacles<'_>) {
    let host = Host::Server(sid);
    if obstacles.add_process(host) {
        return;
    }
    let Some(up) = drawn_state(state.scene, sid) else { return };
    match up.stage {
        Stage::Refused => return obstacles.add(Sentence::WasPreempted.at(host), None),
        Stage::Idle => return obstacles.add(Sentence::ForgotAttempt.at(host), None),
        Stage::Preparing | Stage::Ready | Stage::Accepting | Stage::Waiting | Stage::Done => {}
    }

    if let Some(sentence) = outbid(state.scene, sid) {
        return obstacles.add(sentence.at(host), None);
    }

    let acceptors = &state.faults.voters;
    let (phase, have) = match up.stage {
        Stage::Preparing => (1, up.counted.len() as u32),
        Stage::Accepting => (2, up.counted.len() as u32),
        Stage::Ready => (2, 0),
        Stage::Idle | Stage::Refused | Stage::Waiting | Stage::Done => (1, 0),
    };
    let quorum = Quorum { have, need: up.need, all: acceptors.len() as u32 };
    obstacles.add(Sentence::NeedsAcceptors { phase, quorum }.at(host), None);

    let accepted = if up.stage == Stage::Accepting { &up.counted[..] } else { &[] };
    let has_majority = reaches_majority(state, sid, up.need, accepted);
    for &acceptor in acceptors {
        let peer = Host::Server(acceptor);
        if !obstacles.add_blockage(host, peer, PortKind::Election, &[]) && has_majority {
            obstacles.add_link_quality(host, peer);
            obstacles.add_slow_disk(acceptor);
            if !up.counted.contains(&acceptor) {
                obstacles.add_lost_message(host, peer);
            }
        }
    }
}

/// Returns true if enough acceptors have answered or still can, however slowly.
fn reaches_majority(state: &State<'_>, sid: ServerId, need: u32, answered: &[ServerId]) -> bool {
    let mut obstacles = Obstacles::new(state.scene, state.ensemble);
    let can_answer = |it: &&ServerId| {
        answered.contains(it)
            || !obstacles.add_blockage(
                Host::Server(sid),
                Host::Server(**it),
                PortKind::Election,
                &[],
            )
    };
    state.faults.voters.iter().filter(can_answer).count() >= need as usize
}
