//! Decides whether a step changes what a learner can see: a role, a vote, an epoch, a log,
//! a commit, a session, or what a client knows. Heartbeats, retries and rejected votes do not.

use zablab_core::client::CallError;
use zablab_core::trace::Event;
use zablab_core::types::{ServerId, Zxid};
use zablab_core::wire::client::OpCode;
use zablab_core::wire::quorum::PacketKind;

use super::captions::{self, NarratedStep};
use super::step_notes::{About, Decision};
use super::{BeatKind, elections};
use crate::frames::sentence::Statement;
use crate::frames::step_context::StepContext;
use crate::simulation::ids::{ClientId, Host};
use crate::simulation::step::Step;
use crate::simulation::trace::{EventKind, TraceEvent};

/// Returns a step's decision and its caption. The caption is empty if the step's own is the same.
pub(in crate::frames) fn decide(it: &NarratedStep<'_>) -> Option<(Decision, Vec<Statement>)> {
    let NarratedStep { scene, step, narration, .. } = *it;
    let mut found: Vec<(BeatKind, About, Statement)> = Vec::new();
    for (index, statement) in it.of_events {
        let event = &scene.events[*index];
        if let Some((kind, about)) = classify(scene, event) {
            let about = about.unwrap_or(About::Sentence(statement.sentence.key()));
            found.push((kind, about, captions::of_event(scene, event, statement)));
        }
    }

    let is_by_timer = matches!(step, Step::Tick { .. });
    if let Some(kind) = action_kind(step)
        && let Some(first) = narration.first()
    {
        let decision = Decision { kind, about: About::Anything, host: first.host, is_by_timer };
        let errors = found.into_iter().filter(|it| it.0 == BeatKind::Connection);
        let caption = captions::of_action(it, errors.map(|(.., statement)| statement).collect());
        return Some((decision, captions::unless_own(caption, narration)));
    }

    found.extend(elections::new_quorum(scene).map(|(candidate, statement)| {
        (BeatKind::VoteQuorum, About::Candidate(candidate), statement)
    }));
    let retry = elections::late_retry(scene, step);
    let ignored = retry.as_ref().and_then(|it| elections::ignored_retry(scene, it));
    found.extend(retry.into_iter().chain(ignored).map(|it| (BeatKind::Other, About::Anything, it)));
    let discards = it.discards.iter().filter_map(captions::of_discard);
    found.extend(discards.map(|it| (BeatKind::History, About::Anything, it)));

    let first = found.iter().min_by_key(|(kind, ..)| *kind);
    let (kind, about) = first.map_or((BeatKind::Other, About::Anything), |it| (it.0, it.1));
    let decided: Vec<Statement> =
        found.into_iter().filter(|it| it.0 == kind).map(|(.., statement)| statement).collect();
    let is_verdict = decided.is_empty() && !narration.iter().any(captions::is_critical);
    let caption = captions::of_decision(it, kind, decided);

    let kind = if is_verdict { BeatKind::Verdict } else { kind };
    let host = caption.first()?.host;
    Some((Decision { kind, about, host, is_by_timer }, captions::unless_own(caption, narration)))
}

pub(crate) fn action_kind(step: &Step) -> Option<BeatKind> {
    match step {
        Step::Act { .. } | Step::Ask { .. } | Step::AskPhase { .. } => Some(BeatKind::Call),
        Step::Fault(_) | Step::TemporaryFault { .. } | Step::Planned => Some(BeatKind::Fault),
        _ => None,
    }
}

/// A kind of decision, and what distinguishes it from others. By default, its sentence does.
type Class = (BeatKind, Option<About>);

const OTHER: Option<Class> = Some((BeatKind::Other, None));

/// Returns the decision that an event stands for, if any.
fn classify(scene: &StepContext<'_>, event: &TraceEvent) -> Option<Class> {
    use EventKind as E;
    match (&event.what, event.host) {
        (E::Core(core), Some(Host::Server(sid))) => classify_server(scene, sid, core),
        (E::FaultInjected(_) | E::Crashed { .. } | E::SnapshotWorkBegan { .. }, _) => OTHER,
        (E::Started { .. }, Some(Host::Server(sid))) if scene.world.paxos(sid).is_none() => OTHER,
        // A Paxos proposer reacts to a reply without an event of its own.
        (E::MessageDelivered { .. } | E::DiskSynced { .. }, _) => OTHER,
        (what, Some(Host::Client(id))) => Some((classify_client(scene, id, what)?, None)),
        _ => None,
    }
}

fn classify_server(scene: &StepContext<'_>, sid: ServerId, event: &Event) -> Option<Class> {
    use {BeatKind as K, Event as E};
    let about = |kind, about| Some((kind, Some(about)));
    let anything = |kind| about(kind, About::Anything);
    // A new session is one beat, when its client is connected.
    let of_write = |kind, zxid| {
        if opens_session(scene, sid, zxid) { None } else { about(kind, About::Zxid(zxid)) }
    };
    let is_leader = scene.is_leader(sid);

    match *event {
        E::NotificationReceived { .. } | E::VoteChanged { .. } => {
            about(K::Vote, About::Candidate(elections::adopted_candidate(scene, sid, event)?))
        }
        E::Elected { vote } => about(K::Election, About::Candidate(vote.leader)),
        E::LeaderDesignated { leader } if leader == sid => {
            about(K::Election, About::Candidate(leader))
        }
        E::RoleLeft { .. }
        | E::DiskTimedOut { .. }
        | E::DiskFellBehind { .. }
        | E::PauseDetected { .. }
        | E::ListenFailed => Some((K::Role, None)),
        E::LearnerRefused { .. } => Some((K::Dismissal, None)),

        E::EpochProposed { .. } => anything(K::NewEpoch),
        E::AcceptedEpochSet { .. } if !is_leader => anything(K::EpochAccepted),
        E::HistoryAdopted { .. } if is_leader => anything(K::EpochQuorum),
        E::SyncChosen { .. } => anything(K::SyncMode),
        E::HistoryAdopted { .. } | E::Truncated { .. } | E::SnapshotInstalled { .. } => {
            anything(K::History)
        }
        E::Established { .. } => anything(K::Established),

        E::Requested { op, .. } => Some((classify_request(scene, sid, op)?, None)),
        E::Proposed { zxid, .. } => of_write(K::Proposal, zxid),
        E::Appended { zxid, .. } | E::Synced { last_logged: zxid, .. } => of_write(K::Log, zxid),
        E::Committed { zxid } if scene.up(sid)?.leader.is_none_or(|it| it == sid) => {
            of_write(K::Commit, zxid)
        }
        E::Committed { zxid } => of_write(K::Apply, zxid),
        E::SessionExpired { .. } | E::LocalSessionEnded { expired: true, .. } => {
            anything(K::Expiry)
        }

        E::BallotBegun { ballot }
        | E::PhaseRepeated { ballot, .. }
        | E::ValueProposed { ballot, .. } => about(K::Ballot, About::Ballot(ballot)),
        E::PromiseGiven { ballot, .. }
        | E::BallotRefused { ballot, .. }
        | E::ValueAccepted { ballot, .. } => about(K::Answer, About::Ballot(ballot)),

        E::MemberListDiffers { .. }
        | E::ConfigActivated { .. }
        | E::LeaderDesignated { .. }
        | E::ClientRefused { .. }
        | E::LocalSessionEnded { .. }
        | E::ReadOnlyBegan
        | E::ValueLearned { .. }
        | E::ReadEnded { .. } => OTHER,
        _ => None,
    }
}

fn opens_session(scene: &StepContext<'_>, sid: ServerId, zxid: Zxid) -> bool {
    let mut log = scene.servers.get(&sid).into_iter().flat_map(|it| it.log.iter().rev());
    log.any(|entry| entry.zxid == zxid && entry.op == "session")
}

/// A request that its server neither forwards nor answers has a later beat.
fn classify_request(scene: &StepContext<'_>, sid: ServerId, op: i32) -> Option<BeatKind> {
    let host = Host::Server(sid);
    if op == OpCode::CreateSession.to_wire() {
        None
    } else if !scene.recipients(host, PacketKind::Request).is_empty() {
        Some(BeatKind::Forward)
    } else if scene.has_event(host, &|it| matches!(it, Event::Replied { error: 0, .. })) {
        Some(BeatKind::Read)
    } else {
        None
    }
}

fn classify_client(scene: &StepContext<'_>, id: ClientId, event: &EventKind) -> Option<BeatKind> {
    use EventKind as E;
    match event {
        E::ClientConnected { .. } | E::ClientDisconnected | E::ClientExpired | E::ClientClosed => {
            Some(BeatKind::Connection)
        }
        E::ClientNotified { .. } | E::RecipeTold { .. } => Some(BeatKind::Result),
        E::ClientReturned { call, outcome } => {
            let client = scene.clients.get(&id)?;
            let is_part_of_recipe =
                !client.pending.is_empty() && client.claims.iter().any(|claim| !claim.held);
            let request = scene.world.client(id)?.call(*call).map(|it| &it.request);
            match outcome.result {
                Err(CallError::ConnectionLoss | CallError::SessionExpired) => {
                    Some(BeatKind::Connection)
                }
                _ if is_part_of_recipe => None,
                _ if request.is_some_and(|it| it.op().is_write()) => Some(BeatKind::Reply),
                _ => Some(BeatKind::Result),
            }
        }
        _ => None,
    }
}
