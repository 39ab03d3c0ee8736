//! The findings of the invariant checker that each sentence about a violation stands for.
//!
//! Most invariants have several checks, so a sentence needs a finding that says the same, about the
//! same servers and the same transaction. The checker's own tests include this file too.

use super::Host::Server;
use super::Invariant::{self, *};
use super::{Sentence as S, SentenceArg, Violation};

/// An invariant, and the words of which its finding must have any.
type Finding = (Invariant, &'static [&'static str]);

const ANY: &[&str] = &[""];

/// Returns true if a sentence states the finding of this violation.
pub(super) fn states(sentence: &S, violation: &Violation) -> bool {
    let is_finding = |(invariant, words): &Finding| {
        *invariant == violation.invariant
            && words.iter().any(|it| violation.explanation.contains(it))
    };
    findings_behind(sentence).is_some_and(|findings| findings.iter().any(is_finding))
        && sentence.args().0.iter().all(|(_, arg)| is_named(arg, violation))
}

fn is_named(arg: &SentenceArg, violation: &Violation) -> bool {
    match arg {
        SentenceArg::Zxid(zxid) => {
            violation.record == Some(*zxid) || violation.explanation.contains(&format!("{zxid:?}"))
        }
        SentenceArg::Hosts(others) => {
            violation.servers.get(1).is_some_and(|it| *others == [Server(*it)])
        }
        _ => false,
    }
}

/// Returns `None` for a sentence that is not about a violation.
pub(super) fn findings_behind(sentence: &S) -> Option<&'static [Finding]> {
    Some(match sentence {
        // The harms.
        S::CommitLost { .. } => &[(Z11, ANY), (K6, &["does not have it"])],
        S::Diverged => &[(Z3, ANY), (Z13, ANY), (Z14, ANY), (Z16, &["differ"])],
        S::EpochReused => &[(Z1, ANY), (Z2, ANY), (Z8, ANY)],
        S::UncommittedVisible => &[(Z4, &["before any leader"]), (K6, &["no leader committed"])],
        S::WriteAtRisk => &[(Z10, ANY), (L2, ANY), (L4, ANY), (L5, ANY)],
        S::UnsafeElection => &[(L3, ANY), (L8, ANY), (L9, ANY), (E2, ANY), (E3, ANY)],
        S::PromiseBroken => &[(L1, ANY), (L6, ANY), (L7, ANY)],
        S::HistoryGap => &[(Z15, ANY)],
        S::WrongRecovery => &[(Z17, ANY), (K8, ANY)],
        S::StaleData => &[(Z16, &["before applying"]), (K4, ANY), (K5, ANY), (Q1, ANY)],
        S::WrongOrder => &[
            (Z4, &["again", "no server ever logged"]),
            (K1, ANY),
            (K2, ANY),
            (K7, &["committed xid"]),
            (K11, ANY),
        ],
        S::WrongSessionEnd => &[(K9, ANY)],
        S::UnreliableWatch => &[(W1, ANY), (W2, ANY), (W3, ANY), (W4, ANY)],
        S::WrongAnswer => &[(K3, ANY), (K7, &["answered"]), (K10, ANY), (K12, ANY)],
        S::WasLeaderless | S::QuorumWasConnected => &[(E5, &["have no leader"])],
        S::WasExcluded | S::DidNotJoin => &[(E6, &["did not join", "protocol error"])],
        S::TwoValuesPossible => &[(X1, ANY), (X2, ANY), (X4, ANY)],
        S::UnchosenRead | S::ReadWithoutMajority => &[(X5, &["was not chosen"])],

        // The mechanisms.
        S::SecondLeaderOfEpoch => &[(Z1, &["already had leader"])],
        S::EpochNotNew => &[(Z2, &["twice", "does not exceed", "new promises"])],
        S::HistoryDiffers => &[(Z3, &["neither history", "diverges", "its predecessor is"])],
        S::ServedUncommitted { .. } => &[(Z4, &["before any leader committed"])],
        S::AppliedWrongly => &[(Z4, &["again", "no server ever logged"])],
        S::ForeignZxid => &[(Z8, &["proposed"])],
        S::NotOnQuorum { .. } => &[(Z10, &["durable only on"])],
        S::ElectedWithoutCommit => &[(Z11, &["is missing committed"])],
        S::OtherPredecessor { .. } => &[(Z13, &["in another log it follows"])],
        S::OtherContent { .. } => &[(Z14, &["different content"])],
        S::GapInLog { .. } => &[(Z15, &["has a gap"])],
        S::GapInStream { .. } => &[(Z15, &["skipped a", "without its proposal"])],
        S::AnsweredBeforeApplying { .. } => &[(Z16, &["before applying"])],
        S::TreesDiffer { .. } => &[(Z16, &["differ"])],
        S::RecoveredOtherState => &[(Z17, &["matches no prefix"])],
        S::DeletedWithoutCopy { .. } => &[(Z17, &["without keeping a copy"])],

        S::EpochSentUnwritten => &[(L1, &["before its acceptedEpoch was durable"])],
        S::NewLeaderAckedEarly => &[(L2, &["acknowledged NEWLEADER"])],
        S::EpochBeforeHistory => &[(L3, &["before the epoch's history"])],
        S::AckedEarly { .. } => &[(L4, &["before its log record was durable"])],
        S::CommittedEarly { .. } => {
            &[(L5, &["before a quorum", "before its predecessor", "before committing locally"])]
        }
        S::EpochFilesWrong => &[(L6, &["decreased", "durable acceptedEpoch"])],
        S::AckedOldLeader { .. } => &[(L7, &["after accepting epoch"])],
        S::ReportedWrongly => &[(L8, &["but its log ends", "but its disk has"])],
        S::VotedWhileWriting => &[(L9, &["were pending"])],
        S::WorseVote => &[(E2, &["not a better candidate"])],
        S::ElectedWithoutQuorum => &[(E3, &["without a quorum", "never announced"])],

        S::WriteOrderedEarlier => &[(K1, &["write order"])],
        S::NotFifo => &[(K2, &["after the reply to", "they were committed as"])],
        S::SkippedWrite => &[(K2, &["from the same connection"])],
        S::ReapedEarly => &[(K8, &["as expired"])],
        S::OvertookWrite => &[(K2, &["earlier connection"])],
        S::ReadContradictsZxid => {
            &[(K3, &["different values", "later than the reply", "stale read"])]
        }
        S::WentBackInTime => &[(K4, &["and then the older"])],
        S::SyncMissedWrite => &[(K5, &["stale sync"])],
        S::OkOutsideHistory { .. } => &[(K6, &["no leader committed"])],
        S::LeaderLackedAcknowledged { .. } => &[(K6, &["does not have it"])],
        S::ExecutedAgain => &[(K7, &["committed xid"])],
        S::AnsweredWithOtherResult => {
            &[(K7, &["another request", "before that sync had completed"])]
        }
        S::OrphanEphemeral => &[(K8, &["does not exist"])],
        S::ExpiredEarly => &[(K9, &["before its timeout", "less than its timeout"])],
        S::ExpiredByFollower => &[(K9, &["is not the leader"])],
        S::ServedEndedSession => &[(K9, &["had ended", "was closed at", "closed unknown"])],
        S::InconsistentStat => &[(K10, &["czxid", "children", "inconsistent"])],
        S::SequenceRepeated => &[(K11, &["sequence numbers"])],
        S::AclIgnored => &[(K12, &["the ACL of"])],
        S::ServedWhileOutdated => &[(Q1, &["unapplied", "without a quorum", "after a pause"])],

        S::NotifiedLate => &[(W1, &[" late", "before receiving the event"])],
        S::NotifiedOutOfOrder => &[(W2, &["out of order"])],
        S::NotifiedNeedlessly => &[(W3, &["is not active", "had already seen"])],
        S::NeverNotified => &[(W4, &["missed a watch event"])],

        S::AcceptorBrokePromise => &[(X1, &["after promising"])],
        S::AcceptorForgot => &[(X1, &["after a restart"])],
        S::AcceptorAnsweredEarly => &[(X1, &["was durable"])],
        S::ProposedOtherValue => &[(X2, &["was proposed in ballot"])],
        S::SecondValueChosen => &[(X3, &["two values were chosen"])],
        S::NumberReused => &[(X4, &["reused ballot", "were proposed in ballot"])],
        _ => return None,
    })
}
