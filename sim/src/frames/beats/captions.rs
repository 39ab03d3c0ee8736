//! Words a decision. Most keep the sentence of their step, and some get one that says more.

use zablab_core::trace::{Event, Role, RoleExitReason};
use zablab_core::types::{Epoch, MonoTime, ServerId, SessionId, Zxid};
use zablab_core::wire::client::OpCode;

use super::{BeatKind, elections};
use crate::frames::batches::append;
use crate::frames::frame::{MessageCategory, MessageFrame};
use crate::frames::messages::held_messages;
use crate::frames::overview::EnsembleFrame;
use crate::frames::reconfig;
use crate::frames::sentence::{Batch, Decimal, Importance, Sentence, Statement, caption_index};
use crate::frames::step_context::StepContext;
use crate::frames::sync_frame::DiscardFrame;
use crate::frames::verdicts::{operation_of, settled_writes};
use crate::simulation::fault::Fault;
use crate::simulation::ids::Host;
use crate::simulation::step::Step;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::history::{Attempt, Instant, PendingWrite, Silence, WriteProgress};

/// A step, with what its frame says.
pub(in crate::frames) struct NarratedStep<'a> {
    pub(in crate::frames) scene: &'a StepContext<'a>,
    pub(in crate::frames) step: &'a Step,
    pub(in crate::frames) narration: &'a [Statement],
    /// The index of each narrated event, with its sentence.
    pub(in crate::frames) of_events: &'a [(usize, Statement)],
    pub(in crate::frames) ensemble: &'a EnsembleFrame,
    pub(in crate::frames) discards: &'a [DiscardFrame],
    pub(in crate::frames) sent: &'a [MessageFrame],
}

/// Returns an event's sentence, with the requests or transactions that it covers.
pub(super) fn of_event(scene: &StepContext<'_>, event: &TraceEvent, own: &Statement) -> Statement {
    let batch = match (&event.what, event.host) {
        (EventKind::Core(core), Some(Host::Server(sid))) => batch_of(scene, sid, core),
        (&EventKind::ClientCalled { call, .. }, Some(Host::Client(id))) => {
            Some(Batch::of_call(scene, (id, call), None))
        }
        (&EventKind::ClientReturned { call, .. }, Some(Host::Client(id))) => match own.sentence {
            Sentence::ResultZxid { zxid } => Some(Batch::of_call(scene, (id, call), Some(zxid))),
            Sentence::ResultUnknown => Some(Batch::of_call(scene, (id, call), None)),
            _ => None,
        },
        _ => None,
    };
    Statement { batch: batch.map(Box::new), ..own.clone() }
}

fn batch_of(scene: &StepContext<'_>, sid: ServerId, event: &Event) -> Option<Batch> {
    let range = |first, last| Some(Batch::of_log(scene, sid, first, last));
    match *event {
        Event::Requested { session, xid, .. } => {
            let mut writes = scene.world.history().writes.iter();
            let write = writes.find(|it| it.progress == WriteProgress::Received(session, xid))?;
            Some(Batch::of_call(scene, (write.client, write.call), None))
        }
        Event::Proposed { zxid, .. } | Event::Appended { zxid, .. } => range(zxid, zxid),
        Event::Synced { last_logged, .. } => {
            let durable = scene.before.get(&sid)?.last_durable;
            let first_of_epoch = Zxid::new(last_logged.epoch(), 1);
            range(first_of_epoch.max(Zxid(durable.0 + 1)), last_logged)
        }
        // Only the last commit of a step is narrated.
        Event::Committed { zxid: last } => {
            scene.core_events(Host::Server(sid)).find_map(|event| match *event {
                Event::Committed { zxid } => range(zxid, last),
                _ => None,
            })
        }
        _ => None,
    }
}

/// Returns the caption of a fault or a call. `errors` are those that it causes at once.
pub(super) fn of_action(it: &NarratedStep<'_>, errors: Vec<Statement>) -> Vec<Statement> {
    let NarratedStep { scene, step, narration, .. } = *it;
    let mut caption = simultaneous_repairs(it);
    if caption.is_empty() && !narration.iter().any(is_critical) {
        caption.extend(scene.events.iter().filter_map(|event| start_or_crash(it, event)));
        if caption.is_empty() {
            caption.extend(first_event(it).or_else(|| client_partition(scene, step)));
        }
    }
    if caption.is_empty() {
        caption.extend(caption_index(narration).map(|index| narration[index].clone()));
    }

    let is_call = matches!(step, Step::Act { .. } | Step::Ask { .. } | Step::AskPhase { .. });
    let stopped = if is_call { stopped_messages(it) } else { Vec::new() };
    let errors: Vec<Statement> = errors.into_iter().filter(|it| !states(&caption, it)).collect();
    for statement in errors.into_iter().chain(stopped).chain(remarks(it)) {
        append(&mut caption, statement);
    }
    caption
}

/// One step repairs all temporary faults that end at the same time. Returns nothing for a single
/// repair, and for a partition's, whose links get one sentence.
fn simultaneous_repairs(it: &NarratedStep<'_>) -> Vec<Statement> {
    if *it.step != Step::Planned {
        return Vec::new();
    }
    let is_repair = |index: usize| {
        matches!(
            it.scene.events[index].what,
            EventKind::FaultInjected(_) | EventKind::Started { .. }
        )
    };
    let repairs = it.of_events.iter().filter(|(index, _)| is_repair(*index));
    // Equal sentences are said once for all their hosts, so each needs its own.
    let with_host = |it: &Statement| Statement { host: it.hosts().first().copied(), ..it.clone() };
    let mut caption: Vec<Statement> = repairs.map(|(_, statement)| with_host(statement)).collect();
    let is_heal = |it: &Statement| matches!(it.sentence, Sentence::LinkHealed { .. });
    if caption.len() == 1 || caption.iter().all(is_heal) {
        return Vec::new();
    }

    for alarm in it.narration.iter().filter(|it| is_critical(it)) {
        append(&mut caption, alarm.clone());
    }
    caption
}

fn states(caption: &[Statement], statement: &Statement) -> bool {
    caption.iter().any(|it| (it.host, &it.sentence) == (statement.host, &statement.sentence))
}

/// Returns the sentence of a start or a client's command. The step's own caption could describe a
/// consequence, such as the first vote.
fn first_event(it: &NarratedStep<'_>) -> Option<Statement> {
    let (index, statement) = it.of_events.first()?;
    let event = &it.scene.events[*index];
    let is_cause = matches!(
        event.what,
        EventKind::Started { .. } | EventKind::ClientActed { .. } | EventKind::ClientCalled { .. }
    );
    let is_start = |it: &&Statement| {
        matches!(it.sentence, Sentence::Started { .. } | Sentence::StartedEmpty { .. })
    };
    let start = it.narration.iter().find(is_start).cloned();
    start.or_else(|| is_cause.then(|| of_event(it.scene, event, statement)))
}

/// Returns the caption of any other step, given the sentences that state its decision.
pub(super) fn of_decision(
    it: &NarratedStep<'_>,
    kind: BeatKind,
    mut decided: Vec<Statement>,
) -> Vec<Statement> {
    use BeatKind as K;
    match kind {
        // The lost connection is the cause of the errors.
        K::Connection => decided.sort_by_key(|it| it.sentence == Sentence::ResultUnknown),
        K::Reply | K::Result | K::Proposal | K::Log => {}
        _ => decided = most_important(decided),
    }
    if matches!(kind, K::History | K::Role) {
        // Each of them states the same decision. A discard is the last, and says the most.
        let index = if it.discards.is_empty() { 0 } else { decided.len().saturating_sub(1) };
        decided = Vec::from_iter(decided.into_iter().nth(index));
    }
    let mut caption = Vec::new();
    for statement in decided.into_iter().flat_map(|statement| reworded(it, kind, statement)) {
        append(&mut caption, statement);
    }

    if kind != K::History || it.discards.is_empty() {
        for alarm in it.narration.iter().filter(|statement| is_critical(statement)) {
            if !states(&caption, alarm) {
                caption.retain(|other| other.host != alarm.host || is_critical(other));
                caption.push(alarm.clone());
            }
        }
    }
    if matches!(
        kind,
        K::Forward | K::Proposal | K::Expiry | K::Log | K::Commit | K::Ballot | K::Answer
    ) {
        caption.extend(stopped_messages(it));
    }
    caption.extend(remarks(it));
    caption
}

/// Names the messages of this step that a partition blocks, or that a rule holds.
fn stopped_messages(it: &NarratedStep<'_>) -> Vec<Statement> {
    let world = it.scene.world;
    let held = if it.scene.has_holds { held_messages(world) } else { Vec::new() };
    let mut statements = Vec::new();
    for message in it.sent.iter().filter(|it| !it.quiet && it.family != MessageCategory::Election) {
        let (packet, to) = (message.kind.clone(), message.to);
        if held.contains(&message.id) {
            append(&mut statements, Sentence::IsHeld { packet, to }.in_general());
        } else if world.net().is_link_blocked(message.from, to) {
            append(&mut statements, Sentence::IsBlocked { packet, to }.in_general());
        }
    }
    statements
}

/// Returns nothing instead of the step's own caption, so that a frame does not have it twice.
pub(super) fn unless_own(caption: Vec<Statement>, narration: &[Statement]) -> Vec<Statement> {
    match caption_index(narration) {
        Some(index) if caption == narration[index..=index] => Vec::new(),
        _ => caption,
    }
}

pub(super) fn of_discard(discard: &DiscardFrame) -> Option<Statement> {
    let zxid = discard.entries.last()?.zxid;
    let count = discard.entries.len() as u32;
    Some(Sentence::Discards { zxid, count }.at(Host::Server(discard.sid)))
}

pub(super) fn is_critical(statement: &Statement) -> bool {
    matches!(statement.sentence.class(), (_, Importance::Critical, _))
}

fn most_important(mut statements: Vec<Statement>) -> Vec<Statement> {
    let rank = |statement: &Statement| statement.sentence.class().1 as u32;
    let highest = statements.iter().map(rank).max();
    statements.retain(|statement| Some(rank(statement)) == highest);
    statements
}

/// Returns what is worth saying after any caption.
fn remarks(it: &NarratedStep<'_>) -> Vec<Statement> {
    // Nothing else explains why such a session outlasts its timeout.
    let is_prolonged =
        |it: &&Statement| matches!(it.sentence, Sentence::SilentSessionRestarted { .. });
    let mut remarks = settled_writes(it.scene);
    remarks.extend(it.narration.iter().find(is_prolonged).cloned());
    remarks.extend(it.scene.events.iter().find_map(|event| resumed_in_time(it.scene, event)));
    remarks
}

/// Says why a leader can commit again as soon as it has resumed.
fn resumed_in_time(scene: &StepContext<'_>, event: &TraceEvent) -> Option<Statement> {
    let EventKind::FaultInjected(Fault::Resume { host: host @ Host::Server(sid) }) = event.what
    else {
        return None;
    };
    let world = scene.world;
    let outage = world.history().service.latest_outage(event.at)?;
    let timing = &world.config().timing;
    let limit_us = u64::from(timing.sync_limit) * u64::from(timing.tick_time_ms) * 1000;
    // A leader that is a quorum by itself does not depend on the limit.
    let follows =
        |other| other != sid && world.view(other).is_some_and(|it| it.leader == Some(sid));
    let is_in_time = outage.ended.is_some_and(|it| it.step == world.history().step)
        && outage.duration_us(event.at) < limit_us
        && world.nodes().any(|(other, _)| follows(other))
        && scene.is_leader(sid)
        && world.committing_leader() == Some(sid);
    is_in_time.then(|| Sentence::ResumedInTime.at(host))
}

/// Returns the sentences that say more about a decision than its own does, or else that one.
fn reworded(it: &NarratedStep<'_>, kind: BeatKind, statement: Statement) -> Vec<Statement> {
    let scene = it.scene;
    let Some(host) = statement.host else { return vec![statement] };
    let instead = |sentence| vec![Statement { sentence, event: None, ..statement.clone() }];
    let mut caption = match (&statement.sentence, host) {
        (&Sentence::AckSent { zxid, .. }, _) => instead(Sentence::Persisted { zxid }),
        (&Sentence::ClientConnected { server }, _)
            if scene.world.history().of(host).has_resumed =>
        {
            if scene.world.history().of(host).chosen == Some(server) {
                instead(Sentence::SessionMoved { server })
            } else {
                explain_move(scene, host, server, instead(Sentence::SessionKept { server }))
            }
        }
        (Sentence::ValueChosen { ballot, value, .. }, _) => {
            let mut caption =
                instead(Sentence::ValueAccepted { ballot: *ballot, value: value.clone() });
            caption.push(Sentence::IsChosen { value: value.clone() }.in_general());
            caption
        }
        (_, Host::Server(sid)) if !is_critical(&statement) => {
            let mut events = scene.core_events(host);
            let explained = events.find_map(|event| explain(it, kind, sid, event));
            let with_departure = |it| Statement { departure: statement.departure, ..it };
            explained.into_iter().flatten().map(with_departure).collect()
        }
        _ => Vec::new(),
    };
    if caption.is_empty() {
        caption.push(statement);
    }

    let surprises: Vec<Statement> = match kind {
        BeatKind::Vote | BeatKind::Election => {
            caption.iter().flat_map(|it| elections::surprises(scene, it)).collect()
        }
        BeatKind::Answer => Vec::from_iter(implied_promise(scene, host)),
        BeatKind::Proposal => Vec::from_iter(late_proposal(scene, host)),
        BeatKind::Commit => Vec::from_iter(late_commit(scene, host)),
        _ => Vec::new(),
    };
    surprises.into_iter().for_each(|surprise| append(&mut caption, surprise));
    caption
}

/// Returns the epoch that has replaced that of a server which still leads, and its leader.
fn successor_of(scene: &StepContext<'_>, host: Host) -> Option<(Epoch, ServerId)> {
    let Host::Server(sid) = host else { return None };
    let accepted = scene.up(sid)?.epochs.accepted;
    scene.world.committed().established.filter(|it| scene.is_leader(sid) && accepted < it.0)
}

/// A deposed leader can even propose a write that is already known to be lost.
fn late_proposal(scene: &StepContext<'_>, host: Host) -> Option<Statement> {
    let (epoch, leader) = successor_of(scene, host)?;
    Some(Sentence::ProposesDeposed { epoch, leader }.at(host))
}

/// A deposed leader can still commit with the ACKs that were on their way.
fn late_commit(scene: &StepContext<'_>, host: Host) -> Option<Statement> {
    let (epoch, _) = successor_of(scene, host)?;
    let is_late =
        |event: &Event| matches!(event, Event::Committed { zxid } if zxid.epoch() < epoch);
    if !scene.has_event(host, &is_late) {
        return None;
    }
    Some(Sentence::CountsOldAcks { epoch }.at(host))
}

/// An acceptor that accepts a proposal also promises its number, even without a PREPARE.
fn implied_promise(scene: &StepContext<'_>, host: Host) -> Option<Statement> {
    let Host::Server(sid) = host else { return None };
    scene.core_events(host).find_map(|event| match *event {
        Event::ValueAccepted { ballot, .. } if scene.before.get(&sid)?.promised < Some(ballot) => {
            Some(Sentence::AcceptanceIsPromise { ballot }.at(host))
        }
        _ => None,
    })
}

/// Returns the sentences for an event of server `sid`, if they explain a decision of this kind.
fn explain(
    it: &NarratedStep<'_>,
    kind: BeatKind,
    sid: ServerId,
    event: &Event,
) -> Option<Vec<Statement>> {
    let scene = it.scene;
    let host = Host::Server(sid);
    let is_reconfig = matches!(
        (kind, event),
        (BeatKind::Proposal, Event::Proposed { .. })
            | (BeatKind::Commit, Event::ConfigActivated { .. })
            | (BeatKind::Role, Event::RoleLeft { .. })
            | (BeatKind::Election, Event::LeaderDesignated { .. })
    );
    let changes = if is_reconfig { reconfig::summarize(scene, sid, event) } else { Vec::new() };
    if !changes.is_empty() {
        return Some(changes.into_iter().map(|it| it.at(host)).collect());
    }

    let sentence = match (kind, event) {
        (BeatKind::Role, Event::RoleLeft { why, role: Role::Following })
            if !scene.is_settling_slowly(sid) =>
        {
            let past = scene.world.history().of(host);
            let leader = past.upstream?;
            match why {
                RoleExitReason::LeaderLost if !it.ensemble.available => {
                    Sentence::ElectionAfterClose { leader }
                }
                RoleExitReason::LeaderSilent => {
                    let seconds = seconds_between(past.heard_at, scene.world.now());
                    Sentence::ElectionAfterTimeout { leader, seconds }
                }
                _ => return None,
            }
        }
        (BeatKind::Election, Event::Elected { vote }) if vote.leader == sid => {
            return elections::explain_win(scene, vote);
        }
        (BeatKind::NewEpoch, &Event::EpochProposed { epoch }) => Sentence::NewEpoch { epoch },
        (BeatKind::Commit, &Event::Applied { op, session, error: 0, .. })
            if op == OpCode::CloseSession.to_wire() =>
        {
            session_end(scene, session)?
        }
        _ => return None,
    };
    Some(vec![sentence.at(host)])
}

/// Adds what has delayed a client's move to a server, and why a partition has not prevented it.
fn explain_move(
    scene: &StepContext<'_>,
    client: Host,
    server: ServerId,
    mut caption: Vec<Statement>,
) -> Vec<Statement> {
    let net = scene.world.net();
    // A wait explains nothing if the attempts after it have taken longer.
    if let Some(Attempt { server, from, to, silence }) = scene.world.history().of(client).unanswered
        && scene.world.now().0 - to.0 <= to.0 - from.0
    {
        let wait = Sentence::AwaitedAnswer { server, seconds: seconds_between(from, to) };
        let cause = silence.map(|silence| match silence {
            Silence::Paused => Sentence::AwaitedPaused { server },
            Silence::CutOff => Sentence::AwaitedCutOff { server },
            Silence::LacksLeader(leader) => Sentence::AwaitedLeader { server, leader },
        });
        caption.splice(..0, [wait].into_iter().chain(cause).map(|it| it.at(client)));
    }

    let blocked_for = |host| {
        scene.servers.keys().filter(|sid| net.is_link_blocked(host, Host::Server(**sid))).count()
    };
    if 2 * blocked_for(Host::Server(server)) >= scene.servers.len() && blocked_for(client) == 0 {
        caption.push(Sentence::PassesPartition { server }.at(client));
    }
    caption
}

/// Rounds to a tenth, so that servers that have waited together share a sentence.
fn seconds_between(from: MonoTime, to: MonoTime) -> Decimal {
    Decimal((to.0.saturating_sub(from.0) + 50_000) / 100_000, 1)
}

/// Names all servers that start or crash together, and the write that a leader's crash interrupts.
fn start_or_crash(it: &NarratedStep<'_>, event: &TraceEvent) -> Option<Statement> {
    let NarratedStep { scene, step, .. } = *it;
    let Some(host @ Host::Server(sid)) = event.host else { return None };
    let history = scene.world.history();
    // Any other step in between has had a caption of its own.
    let together = || {
        let did_the_same = |step: u64| {
            scene.servers.keys().copied().find(|other| {
                history.of(Host::Server(*other)).started_or_crashed
                    == Some(Instant { step, at: event.at })
                    && scene.role(*other).is_some() == scene.role(sid).is_some()
            })
        };
        let servers: Vec<ServerId> = (0..=history.step).rev().map_while(did_the_same).collect();
        scene.group(&|other| servers.contains(&other))
    };
    // A Paxos process has no role.
    scene.servers.get(&sid).filter(|server| server.paxos.is_none())?;

    let sentence = match event.what {
        EventKind::Started { .. } => {
            Sentence::ServersStart { group: Some(together()).filter(|it| it.count > 1)? }
        }
        EventKind::Crashed { .. } if is_lasting_crash(step) => {
            let before = scene.before.get(&sid).filter(|before| before.is_leader);
            // A proposal from the server's earlier epoch is no longer outstanding.
            let is_outstanding =
                |zxid| before.is_some_and(|it| it.last_applied < zxid && zxid <= it.last_logged);
            let is_own = |it: &&PendingWrite| match it.progress {
                WriteProgress::Proposed { leader, zxid } => {
                    leader == sid && is_outstanding(zxid) && it.abandoned_in.is_none()
                }
                _ => false,
            };
            match (together(), history.writes.iter().find(is_own)) {
                (group, _) if group.count > 1 => Sentence::ServersCrash { group },
                _ if before.is_none() => return None,
                (_, None) => Sentence::LeaderCrashes,
                (_, Some(write)) => Sentence::LeaderCrashesWriting {
                    client: Host::Client(write.client),
                    op: operation_of(write),
                },
            }
        }
        _ => return None,
    };
    Some(Statement { departure: scene.departure(event), ..sentence.at(host) })
}

fn is_lasting_crash(step: &Step) -> bool {
    matches!(step, Step::Fault(_)) && matches!(step.fault(), Some(Fault::Crash { .. }))
}

/// Describes the whole partition of a client, which is injected one link at a time.
fn client_partition(scene: &StepContext<'_>, step: &Step) -> Option<Statement> {
    let (Fault::Partition { a, b } | Fault::PartitionOneWay { from: a, to: b }) = step.fault()?
    else {
        return None;
    };
    let client = [a, b].into_iter().find(|host| matches!(host, Host::Client(_)))?;
    let group = scene.partitioned_from(client);
    if group.count == 0 {
        return None;
    }
    Some(Sentence::CausePartition { group }.at(client))
}

fn session_end(scene: &StepContext<'_>, session: SessionId) -> Option<Sentence> {
    let client = Host::Client(scene.world.committed().owner(session)?);
    Some(Sentence::SessionEnded { client })
}
