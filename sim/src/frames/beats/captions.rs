//! Words a decision. Most keep the sentence of their step, and some get one that says more.

use zablab_core::trace::{Event, Role, RoleExitReason};
use zablab_core::types::{ServerId, SessionId};
use zablab_core::wire::client::OpCode;

use super::{BeatKind, elections};
use crate::frames::overview::EnsembleFrame;
use crate::frames::reconfig;
use crate::frames::sentence::{Importance, Operation, Sentence, Statement, caption_index};
use crate::frames::step_context::StepContext;
use crate::frames::sync_frame::DiscardFrame;
use crate::simulation::fault::Fault;
use crate::simulation::ids::Host;
use crate::simulation::step::Step;
use crate::simulation::trace::{EventKind, TraceEvent};
use crate::simulation::world::history::{PendingWrite, WriteProgress};

/// The most interrupted writes whose outcomes fit in one caption.
const OUTCOMES_MAX: usize = 2;

/// A step, with what its frame says.
pub(super) struct NarratedStep<'a> {
    pub(super) scene: &'a StepContext<'a>,
    pub(super) step: &'a Step,
    pub(super) narration: &'a [Statement],
    pub(super) ensemble: &'a EnsembleFrame,
    pub(super) discards: &'a [DiscardFrame],
}

/// Returns the caption of a fault or a call. It is empty if the step's own caption says as much.
pub(super) fn of_action(it: &NarratedStep<'_>) -> Vec<Statement> {
    let NarratedStep { scene, step, narration, .. } = *it;
    let mut caption = Vec::new();
    if !narration.iter().any(is_critical) {
        caption.extend(scene.events.iter().filter_map(|event| start_or_crash(it, event)));
        if caption.is_empty() {
            // The step's own caption would describe a consequence: the first vote.
            let is_start = |it: &&Statement| {
                matches!(it.sentence, Sentence::Started { .. } | Sentence::StartedEmpty { .. })
            };
            let start = narration.iter().find(is_start).cloned();
            caption.extend(start.or_else(|| client_partition(scene, step)));
        }
    }

    let remarks = remarks(it);
    if caption.is_empty() && !remarks.is_empty() {
        caption.extend(caption_index(narration).map(|index| narration[index].clone()));
    }
    caption.extend(remarks);
    caption
}

/// Returns the caption of any other step, given the sentences that state its decision.
pub(super) fn of_decision(
    it: &NarratedStep<'_>,
    kind: BeatKind,
    decided: Vec<Statement>,
) -> Vec<Statement> {
    let mut caption = most_important(decided);
    if matches!(kind, BeatKind::History | BeatKind::Log | BeatKind::Apply | BeatKind::Role) {
        // Each of them states the same decision. A discard is the last, and says the most.
        let index = if it.discards.is_empty() { 0 } else { caption.len().saturating_sub(1) };
        caption = Vec::from_iter(caption.into_iter().nth(index));
    }
    caption = caption.into_iter().flat_map(|statement| reworded(it, kind, statement)).collect();

    if kind != BeatKind::History || it.discards.is_empty() {
        for alarm in it.narration.iter().filter(|statement| is_critical(statement)) {
            if !caption.contains(alarm) {
                caption.retain(|other| other.host != alarm.host || is_critical(other));
                caption.push(alarm.clone());
            }
        }
    }
    let remarks = remarks(it);
    // A write's outcome says that its client got no answer, and what became of it.
    let has_outcome = |it: &Statement| remarks.iter().any(|remark| remark.host == it.host);
    caption.retain(|it| !(it.sentence == Sentence::ResultUnknown && has_outcome(it)));
    caption.extend(remarks);
    caption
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
    let mut remarks = write_outcomes(it.scene);
    remarks.extend(it.narration.iter().find(is_prolonged).cloned());
    remarks
}

/// Returns the sentences that say more about a decision than its own does, or else that one.
fn reworded(it: &NarratedStep<'_>, kind: BeatKind, statement: Statement) -> Vec<Statement> {
    let Some(host @ Host::Server(sid)) = statement.host else { return vec![statement] };
    let mut events = it.scene.core_events(host);
    let sentences = match statement.sentence {
        Sentence::AckSent { zxid, .. } => vec![Sentence::Persisted { zxid }],
        Sentence::ValueChosen { ballot, value, .. } => {
            let accepted = Sentence::ValueAccepted { ballot, value: value.clone() };
            return vec![accepted.at(host), Sentence::IsChosen { value }.in_general()];
        }
        _ if is_critical(&statement) => Vec::new(),
        _ => events.find_map(|event| explain(it, kind, sid, event)).unwrap_or_default(),
    };

    let departure = statement.departure;
    let with_departure = |sentence: Sentence| Statement { departure, ..sentence.at(host) };
    let mut caption: Vec<Statement> = sentences.into_iter().map(with_departure).collect();
    if caption.is_empty() {
        caption.push(statement);
    }
    if matches!(kind, BeatKind::Vote | BeatKind::Election) {
        caption.extend(elections::surprises(it.scene, &caption[0]));
    }
    caption
}

/// Returns the sentences for an event of server `sid`, if they explain a decision of this kind.
fn explain(
    it: &NarratedStep<'_>,
    kind: BeatKind,
    sid: ServerId,
    event: &Event,
) -> Option<Vec<Sentence>> {
    let scene = it.scene;
    let is_reconfig = matches!(
        (kind, event),
        (BeatKind::Proposal, Event::Proposed { .. })
            | (BeatKind::Commit, Event::ConfigActivated { .. })
            | (BeatKind::Role, Event::RoleLeft { .. })
            | (BeatKind::Election, Event::LeaderDesignated { .. })
    );
    let changes = if is_reconfig { reconfig::summarize(scene, sid, event) } else { Vec::new() };
    if !changes.is_empty() {
        return Some(changes);
    }

    let sentence = match (kind, event) {
        (BeatKind::Role, Event::RoleLeft { why, role: Role::Following })
            if !it.ensemble.available && !scene.is_settling_slowly(sid) =>
        {
            let leader = scene.world.history().of(Host::Server(sid)).upstream?;
            match why {
                RoleExitReason::LeaderLost => Sentence::ElectionAfterClose { leader },
                RoleExitReason::LeaderSilent => Sentence::ElectionAfterTimeout { leader },
                _ => return None,
            }
        }
        (BeatKind::Election, Event::Elected { vote }) if vote.leader == sid => {
            elections::explain_win(scene, vote)?
        }
        (BeatKind::NewEpoch, &Event::EpochProposed { epoch }) => Sentence::NewEpoch { epoch },
        (BeatKind::Commit, &Event::Applied { op, session, error: 0, .. })
            if op == OpCode::CloseSession.to_wire() =>
        {
            session_end(scene, session)?
        }
        _ => return None,
    };
    Some(vec![sentence])
}

/// Names all servers that start or crash together, and the write that a leader's crash interrupts.
fn start_or_crash(it: &NarratedStep<'_>, event: &TraceEvent) -> Option<Statement> {
    let NarratedStep { scene, step, .. } = *it;
    let Some(host @ Host::Server(sid)) = event.host else { return None };
    let history = scene.world.history();
    let together = || {
        scene.group(&|other| {
            history.of(Host::Server(other)).started_or_crashed == Some(event.at)
                && scene.role(other).is_some() == scene.role(sid).is_some()
        })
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

/// Returns the outcomes of the interrupted writes that this step has settled.
fn write_outcomes(scene: &StepContext<'_>) -> Vec<Statement> {
    let world = scene.world;
    let leader = world.committed().established.map(|(_, leader)| leader);
    let mut outcomes = Vec::new();
    for write in world.history().writes.iter().filter(|it| it.is_settled).take(OUTCOMES_MAX) {
        let op = operation_of(write);
        let is_abandoned = write.abandoned_in.is_some();
        let sentence = match (write.progress, leader) {
            (WriteProgress::Committed(_), _) => Sentence::WriteUnanswered { op },
            (WriteProgress::Proposed { zxid, .. }, Some(leader)) => {
                match (world.is_in_history(leader, zxid), is_abandoned) {
                    (true, true) => Sentence::WriteKept { op, zxid, leader },
                    (true, false) => Sentence::PendingWriteKept { op, zxid, leader },
                    (false, true) => Sentence::WriteLost { op, zxid, leader },
                    (false, false) => Sentence::PendingWriteLost { op, zxid, leader },
                }
            }
            _ => Sentence::WriteNeverProposed { op },
        };
        outcomes.push(sentence.at(Host::Client(write.client)));
    }
    outcomes
}

fn operation_of(write: &PendingWrite) -> Operation {
    Operation(write.op, write.path.as_ref().map(|path| (**path).to_owned()))
}
