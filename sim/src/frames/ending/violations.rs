//! Words each invariant violation as a harm and a mechanism.
//!
//! A violation stays in the run for good, so the sentences are in the past tense. Many invariants
//! only protect the guarantees, and their harm is what could happen next.

use zablab_core::trace::Event;
use zablab_core::types::Zxid;

use super::{HarmKind, State, general};
use crate::frames::narration::value_text;
use crate::frames::overview::{EndingFrame, Severity};
use crate::frames::sentence::Sentence as S;
use crate::frames::step_context::StepContext;
use crate::frames::tallies::chosen_values;
use crate::frames::violations::subject_of;
use crate::invariants::{AcceptorFault, Invariant, Violation};
use crate::simulation::ids::Host;
use crate::simulation::world::history::ViolationContext;

/// The kinds of harm, from the worst to the least.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Harm {
    TwoValues,
    CommitLost,
    Diverged,
    Uncommitted,
    WrongOrder,
    StaleData,
    WrongAnswer,
    UnchosenRead,
    UnreliableWatch,
    WrongSessionEnd,
    WrongRecovery,
    HistoryGap,
    EpochReused,
    WriteAtRisk,
    UnsafeElection,
    PromiseBroken,
    TwoValuesPossible,
    WasLeaderless,
    WasExcluded,
}

pub(super) fn of_safety(state: &State<'_>) -> Vec<EndingFrame> {
    endings(state.scene, &|invariant| !invariant.is_liveness())
}

/// These rank below the endings that say why a server is stuck now.
pub(super) fn of_liveness(state: &State<'_>) -> Vec<EndingFrame> {
    endings(state.scene, &Invariant::is_liveness)
}

pub(super) fn of_paxos(state: &State<'_>) -> Vec<EndingFrame> {
    // X3 also fails if the only chosen value has a reused proposal number, which X4 describes.
    let has_two_values = state.scene.world.checker().has_chosen_two_values();
    let mut all = endings(state.scene, &|invariant| invariant != Invariant::X3 || has_two_values);

    // The rules that were broken earlier say how a second value came to be chosen.
    if has_two_values && let [worst, earlier @ ..] = &mut all[..] {
        let risks = earlier.iter().filter(|it| it.severity == Severity::Risk);
        let mut mechanism: Vec<_> = risks.flat_map(|it| it.mechanism.clone()).collect();
        if let [first, second, ..] = &chosen_values(state.scene.world, 0)[..] {
            let (first, second) = (first.value.as_bytes(), second.value.as_bytes());
            let values = S::ValuesChosen { first: value_text(first), second: value_text(second) };
            mechanism.insert(0, general(values));
        } else {
            mechanism.append(&mut worst.mechanism);
        }
        worst.mechanism = mechanism;
    }
    all
}

/// Returns an ending for each violation, the worst first.
fn endings(scene: &StepContext<'_>, includes: &dyn Fn(Invariant) -> bool) -> Vec<EndingFrame> {
    let contexts = &scene.world.history().violations;
    let mut ranked: Vec<(Harm, EndingFrame)> = Vec::new();
    for (index, violation) in scene.world.violations().iter().enumerate() {
        if includes(violation.invariant) {
            let context = contexts.get(index).copied().unwrap_or_default();
            let (harm, ending) = describe(violation, context);
            // Of equal harms, the earlier one usually causes the later one.
            let place = ranked.iter().take_while(|(other, _)| *other <= harm).count();
            ranked.insert(place, (harm, ending));
        }
    }
    ranked.into_iter().map(|(_, ending)| ending).collect()
}

fn describe(violation: &Violation, context: ViolationContext) -> (Harm, EndingFrame) {
    let record = subject_of(violation);
    let zxid = record.unwrap_or_default();
    let (harm, mechanism) = classify(violation, context, zxid);
    let (kind, sentence) = harm.describe(zxid);

    let server = violation.servers.first().map(|sid| Host::Server(*sid));
    let mut mechanism = general(mechanism);
    mechanism.host = match violation.invariant {
        // The leader only reports the learner's error.
        Invariant::E6 if context.is_at_leader => other_server(violation).or(server),
        _ => server.or(context.client.map(Host::Client)),
    };
    let ending = EndingFrame {
        breaks_guarantee: true,
        severity: harm.severity(),
        servers: violation.servers.clone(),
        record,
        ..EndingFrame::event(kind, violation.invariant.id(), general(sentence), context.at)
    };
    (harm, ending.explained_by(vec![mechanism]))
}

/// Returns a violation's harm and mechanism, for the checker's tests, which have no world.
#[cfg(test)]
pub(crate) fn sentences_of_violation(violation: &Violation, context: ViolationContext) -> [S; 2] {
    let zxid = subject_of(violation).unwrap_or_default();
    let (harm, mechanism) = classify(violation, context, zxid);
    [harm.describe(zxid).1, mechanism]
}

fn other_server(violation: &Violation) -> Option<Host> {
    violation.servers.get(1).map(|sid| Host::Server(*sid))
}

/// Returns a violation's harm and mechanism. An invariant has several if it has several checks.
fn classify(violation: &Violation, context: ViolationContext, zxid: Zxid) -> (Harm, S) {
    use Invariant::*;

    let has_record = violation.record.is_some();
    let event = violation.shown_by.as_deref().map(|(_, event)| event);
    let is_reply = matches!(event, Some(Event::Replied { .. }));
    let is_applied = matches!(event, Some(Event::Applied { .. }));
    let is_expiry = matches!(event, Some(Event::SessionExpired { .. }));
    let is_local_expiry = matches!(event, Some(Event::LocalSessionEnded { expired: true, .. }));
    match (violation.invariant, other_server(violation)) {
        (Z1, _) => (Harm::EpochReused, S::SecondLeaderOfEpoch),
        (Z2, _) => (Harm::EpochReused, S::EpochNotNew),
        (Z3, _) => (Harm::Diverged, S::HistoryDiffers),
        (Z4, _) if has_record => (Harm::Uncommitted, S::ServedUncommitted { zxid }),
        (Z4, _) => (Harm::WrongOrder, S::AppliedWrongly),
        (Z8, _) => (Harm::EpochReused, S::ForeignZxid),
        (Z10, _) => (Harm::WriteAtRisk, S::NotOnQuorum { zxid }),
        (Z11, _) => (Harm::CommitLost, S::ElectedWithoutCommit),
        (Z13, _) => (Harm::Diverged, S::OtherPredecessor { zxid }),
        (Z14, _) => (Harm::Diverged, S::OtherContent { zxid }),
        (Z15, Some(other)) => (Harm::HistoryGap, S::GapInStream { other }),
        (Z15, None) => (Harm::HistoryGap, S::GapInLog { zxid }),
        (Z16, Some(other)) if !has_record => (Harm::Diverged, S::TreesDiffer { other }),
        (Z16, _) => (Harm::StaleData, S::AnsweredBeforeApplying { zxid }),
        (Z17, _) if has_record => (Harm::WrongRecovery, S::DeletedWithoutCopy { zxid }),
        (Z17, _) => (Harm::WrongRecovery, S::RecoveredOtherState),

        (L1, _) => (Harm::PromiseBroken, S::EpochSentUnwritten),
        (L2, _) => (Harm::WriteAtRisk, S::NewLeaderAckedEarly),
        (L3, _) => (Harm::UnsafeElection, S::EpochBeforeHistory),
        (L4, _) => (Harm::WriteAtRisk, S::AckedEarly { zxid }),
        (L5, _) => (Harm::WriteAtRisk, S::CommittedEarly { zxid }),
        (L7, Some(other)) => (Harm::PromiseBroken, S::AckedOldLeader { other }),
        (L6 | L7, _) => (Harm::PromiseBroken, S::EpochFilesWrong),
        (L8, _) => (Harm::UnsafeElection, S::ReportedWrongly),
        (L9, _) => (Harm::UnsafeElection, S::VotedWhileWriting),

        (E2, _) => (Harm::UnsafeElection, S::WorseVote),
        (E3, _) => (Harm::UnsafeElection, S::ElectedWithoutQuorum),
        (E5, _) => (Harm::WasLeaderless, S::QuorumWasConnected),
        (E6, _) => (Harm::WasExcluded, S::DidNotJoin),

        (K1, _) => (Harm::WrongOrder, S::WriteOrderedEarlier),
        (K2, _) if is_reply => (Harm::WrongOrder, S::OvertookWrite),
        (K2, _) if is_applied => (Harm::WrongOrder, S::SkippedWrite),
        (K2, _) => (Harm::WrongOrder, S::NotFifo),
        (K3, _) => (Harm::WrongAnswer, S::ReadContradictsZxid),
        (K4, _) => (Harm::StaleData, S::WentBackInTime),
        (K5, _) => (Harm::StaleData, S::SyncMissedWrite),
        (K6, _) if violation.servers.is_empty() => {
            (Harm::Uncommitted, S::OkOutsideHistory { zxid })
        }
        (K6, _) => (Harm::CommitLost, S::LeaderLackedAcknowledged { zxid }),
        (K7, _) if is_reply => (Harm::WrongAnswer, S::AnsweredWithOtherResult),
        (K7, _) => (Harm::WrongOrder, S::ExecutedAgain),
        (K8, _) if has_record => (Harm::WrongRecovery, S::ReapedEarly),
        (K8, _) => (Harm::WrongRecovery, S::OrphanEphemeral),
        (K9, _) if is_expiry && !context.is_at_leader => {
            (Harm::WrongSessionEnd, S::ExpiredByFollower)
        }
        (K9, _) if is_expiry || is_local_expiry => (Harm::WrongSessionEnd, S::ExpiredEarly),
        (K9, _) => (Harm::WrongSessionEnd, S::ServedEndedSession),
        (K10, _) => (Harm::WrongAnswer, S::InconsistentStat),
        (K11, _) => (Harm::WrongOrder, S::SequenceRepeated),
        (K12, _) => (Harm::WrongAnswer, S::AclIgnored),
        (Q1, _) => (Harm::StaleData, S::ServedWhileOutdated),

        (W1, _) => (Harm::UnreliableWatch, S::NotifiedLate),
        (W2, _) => (Harm::UnreliableWatch, S::NotifiedOutOfOrder),
        (W3, _) => (Harm::UnreliableWatch, S::NotifiedNeedlessly),
        (W4, _) => (Harm::UnreliableWatch, S::NeverNotified),

        (X1, _) => (Harm::TwoValuesPossible, acceptor_mechanism(violation.acceptor_fault)),
        (X2, _) => (Harm::TwoValuesPossible, S::ProposedOtherValue),
        (X3, _) => (Harm::TwoValues, S::SecondValueChosen),
        (X4, _) => (Harm::TwoValuesPossible, S::NumberReused),
        (X5, _) => (Harm::UnchosenRead, S::ReadWithoutMajority),
    }
}

fn acceptor_mechanism(fault: Option<AcceptorFault>) -> S {
    match fault {
        Some(AcceptorFault::Forgot) => S::AcceptorForgot,
        Some(AcceptorFault::AnsweredEarly) => S::AcceptorAnsweredEarly,
        Some(AcceptorFault::BrokePromise) | None => S::AcceptorBrokePromise,
    }
}

impl Harm {
    fn severity(self) -> Severity {
        if (Harm::HistoryGap..=Harm::TwoValuesPossible).contains(&self) {
            Severity::Risk
        } else {
            Severity::Violation
        }
    }

    /// Returns the kind of the ending, and its first sentence.
    fn describe(self, zxid: Zxid) -> (HarmKind, S) {
        match self {
            Harm::TwoValues => (HarmKind::TwoValues, S::TwoValues),
            Harm::CommitLost => (HarmKind::CommitLost, S::CommitLost { zxid }),
            Harm::Diverged => (HarmKind::Diverged, S::Diverged),
            Harm::Uncommitted => (HarmKind::UncommittedWrite, S::UncommittedVisible),
            Harm::WrongOrder => (HarmKind::WrongOrder, S::WrongOrder),
            Harm::StaleData => (HarmKind::StaleData, S::StaleData),
            Harm::WrongAnswer => (HarmKind::WrongAnswer, S::WrongAnswer),
            Harm::UnchosenRead => (HarmKind::WrongAnswer, S::UnchosenRead),
            Harm::UnreliableWatch => (HarmKind::UnreliableWatch, S::UnreliableWatch),
            Harm::WrongSessionEnd => (HarmKind::WrongSessionEnd, S::WrongSessionEnd),
            Harm::WrongRecovery => (HarmKind::WrongRecovery, S::WrongRecovery),
            Harm::HistoryGap => (HarmKind::HistoryGap, S::HistoryGap),
            Harm::EpochReused => (HarmKind::EpochReused, S::EpochReused),
            Harm::WriteAtRisk => (HarmKind::WriteAtRisk, S::WriteAtRisk),
            Harm::UnsafeElection => (HarmKind::UnsafeElection, S::UnsafeElection),
            Harm::PromiseBroken => (HarmKind::PromiseBroken, S::PromiseBroken),
            Harm::TwoValuesPossible => (HarmKind::PromiseBroken, S::TwoValuesPossible),
            Harm::WasLeaderless => (HarmKind::NoLeader, S::WasLeaderless),
            Harm::WasExcluded => (HarmKind::CannotJoin, S::WasExcluded),
        }
    }
}
