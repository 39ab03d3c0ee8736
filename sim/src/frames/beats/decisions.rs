//! Decides whether a step changes what a learner can see: a role, a vote, an epoch, a log,
//! a commit, a session, or what a client knows. Heartbeats, retries and rejected votes do not.

use zablab_core::trace::Role;
use zablab_core::types::ServerId;
use zablab_core::wire::client::OpCode;

use super::captions::{self, NarratedStep};
use super::step_notes::{About, Decision};
use super::{BeatKind, elections};
use crate::frames::overview::{EnsembleFrame, EnsemblePhase};
use crate::frames::sentence::{Importance, LessonCue, Sentence as S, Statement, Subject};
use crate::frames::step_context::StepContext;
use crate::frames::sync_frame::DiscardFrame;
use crate::simulation::ids::Host;
use crate::simulation::step::Step;
use crate::simulation::trace::EventKind;

/// Returns a step's decision and its caption. The caption is empty if the step's own is the same.
pub(in crate::frames) fn decide(
    scene: &StepContext<'_>,
    step: &Step,
    narration: &[Statement],
    ensemble: &EnsembleFrame,
    discards: &[DiscardFrame],
) -> Option<(Decision, Vec<Statement>)> {
    let it = NarratedStep { scene, step, narration, ensemble, discards };
    let is_by_timer = matches!(step, Step::Tick { .. });
    if let Some(kind) = action_kind(step)
        && let Some(first) = narration.first()
    {
        let host = first.host;
        let decision = Decision { kind, about: About::Anything, host, is_by_timer };
        return Some((decision, captions::of_action(&it)));
    }

    let mut found: Vec<(BeatKind, About, Statement)> = Vec::new();
    for statement in narration {
        found
            .extend(classify(&it, statement).map(|(kind, about)| (kind, about, statement.clone())));
    }
    found.extend(elections::new_quorum(scene).map(|(candidate, statement)| {
        (BeatKind::VoteQuorum, About::Candidate(candidate), statement)
    }));
    for discard in discards {
        found.extend(
            captions::of_discard(discard).map(|it| (BeatKind::History, About::Anything, it)),
        );
    }

    let first = found.iter().min_by_key(|(kind, ..)| *kind);
    let (kind, about) = first.map_or((BeatKind::Other, About::Anything), |it| (it.0, it.1));
    let decided = found.into_iter().filter(|it| it.0 == kind).map(|(.., statement)| statement);
    let caption = captions::of_decision(&it, kind, decided.collect());
    let host = caption.first()?.host;
    Some((Decision { kind, about, host, is_by_timer }, captions::unless_own(caption, narration)))
}

fn action_kind(step: &Step) -> Option<BeatKind> {
    match step {
        Step::Act { .. } | Step::Ask { .. } | Step::AskPhase { .. } => Some(BeatKind::Call),
        Step::Fault(_) | Step::TemporaryFault { .. } | Step::Planned => Some(BeatKind::Fault),
        _ => None,
    }
}

/// Returns the decision that a sentence states, if any.
fn classify(it: &NarratedStep<'_>, statement: &Statement) -> Option<(BeatKind, About)> {
    let (subject, importance, cue) = statement.sentence.class();
    let by_sentence = |kind| Some((kind, About::Sentence(statement.sentence.key())));
    let is_major = importance as u32 >= Importance::Major as u32;
    match (subject, statement.host) {
        (Subject::Election | Subject::OlderElection, Some(Host::Server(sid))) => {
            elections::classify(it.scene, sid, &statement.sentence)
        }
        (Subject::Paxos, _) => classify_paxos(&statement.sentence, cue),
        (Subject::Client, Some(host)) if is_client_news(it, host) => by_sentence(BeatKind::Result),
        (Subject::Client, _) => None,
        (Subject::Recipe, _) => by_sentence(BeatKind::Result),
        (_, Some(Host::Server(sid)))
            if let Some(decision) = classify_zab(it.scene, sid, &statement.sentence) =>
        {
            Some(decision)
        }
        (Subject::Role, Some(Host::Server(sid))) if has_left_role(it.scene, sid, is_major) => {
            by_sentence(BeatKind::Role)
        }
        (Subject::Role, _) if !is_major => None,
        (Subject::Broadcast, _) => None,
        (Subject::Recording, _) => by_sentence(BeatKind::Other),
        _ if is_major || matches!(cue, LessonCue::Decisive(_)) => by_sentence(BeatKind::Other),
        _ => None,
    }
}

fn has_left_role(scene: &StepContext<'_>, sid: ServerId, is_major: bool) -> bool {
    is_major && matches!(scene.role(sid), Some(Role::Looking | Role::Settling))
}

/// Classifies the sentences of discovery, synchronization and broadcast.
fn classify_zab(scene: &StepContext<'_>, sid: ServerId, sentence: &S) -> Option<(BeatKind, About)> {
    use BeatKind as K;
    let anything = |kind| Some((kind, About::Anything));
    // A new session is one beat, when its client is connected.
    let of_write = |kind, zxid| {
        let log = &scene.servers.get(&sid)?.log;
        if log.iter().rev().any(|entry| entry.zxid == zxid && entry.op == "session") {
            return None;
        }
        Some((kind, About::Zxid(zxid)))
    };
    match *sentence {
        S::EpochProposed { .. } | S::EpochChosen { .. } => anything(K::NewEpoch),
        S::EpochAccepted { .. } => anything(K::EpochAccepted),
        S::InitialHistory { .. } | S::InitialHistoryEmpty { .. } => anything(K::EpochQuorum),
        S::Truncated { .. }
        | S::SnapshotInstalled { .. }
        | S::HistoryEmpty { .. }
        | S::HistoryDiscarded { .. }
        | S::HistorySame { .. }
        | S::HistoryNew { .. } => anything(K::History),
        S::Established { .. } | S::EstablishedUncounted { .. } => anything(K::Established),
        S::ExpiryProposed { .. }
        | S::ExpiryProposedOld { .. }
        | S::ExpiryNotProposed { .. }
        | S::ExpiryStarted { .. }
        | S::LocalExpired { .. } => anything(K::Expiry),

        S::Proposed { zxid, .. }
        | S::ProposedAlone { zxid, .. }
        | S::ProposedError { zxid, .. } => of_write(K::Proposal, zxid),
        S::Logged { zxid } | S::AckSent { zxid, .. } => of_write(K::Log, zxid),
        S::Committed { ref commit } | S::CommittedByOwnAck { ref commit } => {
            of_write(K::Commit, commit.zxid)
        }
        S::CommittedUnwritten { ref commit } => Some((K::Commit, About::Zxid(commit.zxid))),
        S::CommittedUncounted { zxid } | S::CommittedError { zxid, .. } => {
            of_write(K::Commit, zxid)
        }
        S::CommitApplied { zxid, .. } | S::CommitLearned { zxid } => of_write(K::Apply, zxid),

        S::RequestForwarded { ref op, .. } if op.0 == OpCode::CreateSession.to_wire() => None,
        S::RequestForwarded { .. }
        | S::RequestServed { .. }
        | S::Started { .. }
        | S::StartedEmpty { .. }
        | S::LearnerSlow { .. }
        | S::LearnerAhead { .. }
        | S::LocalClosed { .. }
        | S::ReadonlyEntered => Some((K::Other, About::Sentence(sentence.key()))),
        S::LeaderDesignated { leader } if leader == sid => {
            Some((K::Election, About::Candidate(leader)))
        }
        _ if matches!(sentence.class(), (Subject::SyncMode, Importance::Major, _)) => {
            anything(K::SyncMode)
        }
        _ => None,
    }
}

fn classify_paxos(sentence: &S, cue: LessonCue) -> Option<(BeatKind, About)> {
    match *sentence {
        S::BallotStarted { ballot }
        | S::PhaseRepeated { ballot, .. }
        | S::ValueOwn { ballot, .. }
        | S::ValueAdopted { ballot, .. } => Some((BeatKind::Ballot, About::Ballot(ballot))),
        S::PromiseEmpty { ballot, .. }
        | S::PromiseWithValue { ballot, .. }
        | S::BallotRejected { ballot, .. }
        | S::ValueAccepted { ballot, .. }
        | S::ValueAcceptedUnchosen { ballot, .. }
        | S::ValueChosen { ballot, .. } => Some((BeatKind::Answer, About::Ballot(ballot))),
        S::PaxosBacksOff { .. } => Some((BeatKind::Other, About::Sentence(sentence.key()))),
        _ if matches!(cue, LessonCue::Skipped) => None,
        _ => Some((BeatKind::Other, About::Sentence(sentence.key()))),
    }
}

/// Returns true if a client has learned something that a later beat does not state better.
fn is_client_news(it: &NarratedStep<'_>, host: Host) -> bool {
    let NarratedStep { scene, ensemble, .. } = it;
    let history = scene.world.history();
    let is_failover = !ensemble.available && ensemble.phase != EnsemblePhase::NoQuorum;
    let mut events = scene.events.iter().filter(|event| event.host == Some(host));
    events.any(|event| match (&event.what, host) {
        (EventKind::ClientNotified { .. } | EventKind::ClientExpired, _) => true,
        // A failover makes every client reconnect.
        (EventKind::ClientConnected { .. }, _) => !history.of(host).has_changed_epoch,
        (EventKind::ClientDisconnected, _) => {
            ensemble.available && history.of(host).interrupted == Some(history.step)
        }
        (EventKind::ClientReturned { call, .. }, Host::Client(id)) => {
            // The outcome of a write that a failover interrupts is narrated when it is certain.
            let is_in_doubt = is_failover && history.writes.iter().any(|it| it.call == *call);
            let client = scene.clients.get(&id);
            !is_in_doubt && client.is_some_and(|it| it.claims.iter().all(|claim| claim.held))
        }
        _ => false,
    })
}
