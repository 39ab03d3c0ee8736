//! The defenses that an injected bug can disable.

/// A defense against faulty or older peers. One that would hide the consequences of an injected bug
/// is disabled together with that bug.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub enum Safeguard {
    /// The leader limits a transaction to the size that a ZooKeeper follower can read.
    TxnSizeLimit,
    /// During synchronization, the leader ignores an ACK for a transaction of an earlier epoch.
    OldAckTolerance,
    /// During broadcast, the leader accepts a repeated ACK, or one before the ACK of NEWLEADER.
    IrregularAckTolerance,
    /// The leader sends SNAP instead of a transaction whose zxid counter overflowed.
    SnapAfterOverflow,
    /// A learner skips the proposals and commits of transactions that it already has.
    DuplicateFilter,
    /// A learner rejects a TRUNC to a zxid after the end of its log.
    TruncCheck,
    /// A learner requests SNAP after several failed synchronizations.
    SnapAfterFailures,
    /// A server logs a peer's protocol error, and a learner delays its next synchronization.
    Backoff,
    /// In revisions 2 and 3, an election recovers the votes that a leader or follower dropped.
    DroppedVoteRecovery,
}

impl Safeguard {
    /// The safeguards against faulty peers, which every bug disables before revision 3.
    pub const ALL: &'static [Safeguard] = &[
        Safeguard::TxnSizeLimit,
        Safeguard::OldAckTolerance,
        Safeguard::IrregularAckTolerance,
        Safeguard::SnapAfterOverflow,
        Safeguard::DuplicateFilter,
        Safeguard::TruncCheck,
        Safeguard::SnapAfterFailures,
        Safeguard::Backoff,
    ];
}
