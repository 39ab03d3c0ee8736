//! Trace events, the single record of what a server did. The UI, the server log, the invariant
//! checks, script output and the live stream are all derived from them.
//!
//! Events are named in the past tense. The driver adds the time, server id and sequence number.

#[cfg(feature = "ts")]
use alloc::string::String;
use alloc::vec::Vec;

use crate::paxos::{Ballot, Proposal, Value};
use crate::reason::Diagnostic;
use crate::tree::QuotaViolation;
use crate::types::{
    ConnId, ElectionEpoch, Epoch, Path, ServerId, SessionId, Tag, WriteSeq, Xid, Zxid,
};
use crate::wire::election::{PeerState, Vote};
use crate::wire::quorum::PacketKind;

/// An action or observation of a server.
#[allow(missing_docs, reason = "the types of the fields are documented where they are defined")]
#[derive(Clone, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(tag = "event"))]
pub enum Event {
    // Election.
    /// A vote was queued for a peer.
    NotificationSent { to: ServerId, state: PeerState, vote: Vote },
    /// A vote was received and processed.
    NotificationReceived { from: ServerId, state: PeerState, vote: Vote, verdict: VoteOutcome },
    /// An election round started.
    ElectionStarted { round: ElectionEpoch },
    /// This server changed its proposal.
    VoteChanged { vote: Vote, reason: VoteReason },
    /// A quorum agrees on a vote, and the wait for a better one started.
    QuorumReached { vote: Vote, voters: Vec<ServerId> },
    /// An election poll ended with `valid` usable votes, of which the leading candidate got
    /// `votes`.
    PollEnded { valid: u32, votes: u32 },
    /// A challenge was requested from a peer before sending it a vote.
    ChallengeAsked { to: ServerId, tag: Tag },
    /// A challenge was sent to a peer's address.
    ChallengeGiven { to: ServerId, tag: Tag },
    /// A vote with a missing or wrong challenge was dropped.
    NotificationDistrusted { from: ServerId, tag: Tag },
    /// A vote received as a datagram was acknowledged.
    NotificationAcked { to: ServerId, tag: Tag },
    /// This empty voter supports no other candidate until `voters` take part in its round.
    VotersAwaited { voters: Vec<ServerId> },
    /// The election ended with this vote.
    Elected { vote: Vote },
    /// The configuration of `peer` has other voters, groups or weights than this server's. This is
    /// only a warning: it is normal during a rolling restart.
    MemberListDiffers { peer: ServerId, peer_voters: Vec<ServerId>, own_voters: Vec<ServerId> },
    // Roles.
    /// The server entered a role.
    RoleChanged { role: Role, leader: Option<ServerId> },
    /// The server entered a Zab phase.
    PhaseEntered { phase: Phase },
    /// The server left a role.
    RoleLeft { role: Role, why: RoleExitReason },
    /// The server left a role because it had waited `waited_ms` for its own disk. `limit_ms` is
    /// syncLimit in the broadcast phase, and initLimit before. This event replaces `RoleLeft`.
    DiskTimedOut { role: Role, phase: Phase, waited_ms: u64, limit_ms: u64 },
    /// The server left a role because its own disk completed writes more slowly than the ensemble
    /// committed them. The oldest unapplied commit had waited `waited_ms`, which is at least twice
    /// syncLimit unless these commits took too much memory (`is_overfull`). This event replaces
    /// `RoleLeft`.
    DiskFellBehind { role: Role, waited_ms: u64, is_overfull: bool },
    /// The server left a role because its process had not run for `paused_ms`, which is at least
    /// syncLimit (`limit_ms`). This event replaces `RoleLeft`.
    PauseDetected { role: Role, paused_ms: u64, limit_ms: u64 },
    /// A new leader left its role because it could not open its quorum port. This event replaces
    /// `RoleLeft`, and occurs only on real servers.
    ListenFailed,
    // Discovery and synchronization.
    /// The leader chose a new epoch.
    EpochProposed { epoch: Epoch },
    /// A new acceptedEpoch became durable.
    AcceptedEpochSet { epoch: Epoch },
    /// A new currentEpoch became durable.
    CurrentEpochSet { epoch: Epoch },
    /// The leader rejected or disconnected a learner.
    LearnerRefused { learner: ServerId, why: LearnerRejection },
    /// The leader searched its transaction log for a learner's missing transactions.
    LogRead {
        /// The learner's server id.
        learner: ServerId,
        /// The learner's last zxid.
        peer_last: Zxid,
        /// The number of records found from `peer_last` on, or 0 if the log cannot be used.
        records: u32,
    },
    /// The leader chose how to synchronize a learner.
    SyncChosen { learner: ServerId, peer_last: Zxid, mode: SyncMode, to: Zxid, entries: u32 },
    /// A quorum acknowledged NEWLEADER.
    Established { epoch: Epoch },
    /// This server adopted the epoch's initial history, which ends at `last`.
    HistoryAdopted { epoch: Epoch, last: Zxid },
    /// The log was truncated to a zxid.
    Truncated { after: Zxid },
    /// A snapshot from the leader replaced the tree.
    SnapshotInstalled { zxid: Zxid },
    /// The tree's digest after `zxid` is not the `expected` one in that transaction. Further
    /// mismatches have no event until a digest has matched again.
    DigestMismatch { zxid: Zxid, expected: u64, actual: u64 },
    // Reconfiguration.
    /// A configuration was proposed and is being persisted.
    ConfigSeen { version: Zxid },
    /// A configuration became active.
    ConfigActivated { version: Zxid },
    /// The reconfiguration at `zxid` was refused, because the active version is not below it.
    ConfigVersionAhead { version: Zxid, zxid: Zxid },
    /// A reconfiguration designated a new leader.
    LeaderDesignated { leader: ServerId },
    // Packets between servers.
    /// A packet was sent on the quorum port.
    PacketSent { to: ServerId, kind: PacketKind, zxid: Zxid },
    /// A packet was received on the quorum port.
    PacketReceived { from: ServerId, kind: PacketKind, zxid: Zxid },
    /// A peer violated the protocol. `why` describes the packet and the consequence, and contains
    /// no client data.
    UnexpectedPacket { from: ServerId, phase: Phase, why: Diagnostic },
    // Broadcast.
    /// A request exceeded a subtree's quota with `enforceQuota` enabled. It is rejected if the
    /// quota is a hard limit.
    QuotaExceeded(QuotaViolation),
    /// The leader assigned a zxid to a transaction and proposed it.
    Proposed { zxid: Zxid, op: i32, session: SessionId, cxid: Xid },
    /// A transaction was submitted to the log.
    Appended { zxid: Zxid, ticket: WriteSeq },
    /// All writes up to `through` became durable.
    Synced { through: WriteSeq, last_logged: Zxid },
    /// The leader counted an ACK.
    Acked { zxid: Zxid, by: ServerId },
    /// A transaction was committed: the leader reached a quorum, or a learner received the commit.
    Committed { zxid: Zxid },
    /// A transaction was applied to the tree.
    Applied { zxid: Zxid, op: i32, session: SessionId, error: i32 },
    // Sessions and clients.
    /// A client connection was attached to a session.
    SessionAttached { session: SessionId, conn: ConnId, timeout_ms: i32, renewed: bool },
    /// A client connection was rejected.
    ClientRefused { conn: ConnId, why: Diagnostic },
    /// The server entered read-only mode.
    ReadOnlyBegan,
    /// The server left read-only mode because an election ended.
    ReadOnlyEnded,
    /// A local session was created.
    LocalSessionBegun { session: SessionId, timeout_ms: i32 },
    /// A local session is being upgraded to a global session.
    LocalSessionUpgraded { session: SessionId },
    /// A local session expired or was closed by its client.
    LocalSessionEnded { session: SessionId, expired: bool },
    /// The leader expired a session.
    SessionExpired { session: SessionId },
    /// A client request was received.
    Requested { session: SessionId, xid: Xid, op: i32, path: Option<Path> },
    /// A reply was sent to a client.
    Replied { session: SessionId, xid: Xid, op: i32, zxid: Zxid, error: i32 },
    /// A watch event was sent to a client.
    WatchFired { session: SessionId, kind: i32, path: Path, zxid: Zxid },
    /// The server stopped permanently.
    Halted { why: Diagnostic },
    // Single-decree Paxos.
    /// A proposer persisted its ballot number and requested promises.
    BallotBegun { ballot: Ballot },
    /// An acceptor made a promise and reported its previously accepted proposal.
    PromiseGiven { to: ServerId, ballot: Ballot, accepted: Option<Proposal> },
    /// An acceptor rejected a ballot because it had promised a higher one.
    BallotRefused { to: ServerId, ballot: Ballot, promised: Ballot },
    /// A proposer sent an accept request. `adopted` means that the value came from an acceptor.
    ValueProposed { ballot: Ballot, value: Value, adopted: bool },
    /// An acceptor durably accepted a value.
    ValueAccepted { ballot: Ballot, value: Value },
    /// A server learned that a majority has accepted a value.
    ValueLearned { ballot: Ballot, value: Value },
    /// A reader started querying all acceptors.
    ReadBegun,
    /// A read ended, with the proposal that a majority has accepted, if any.
    ReadEnded { found: Option<Proposal> },
    /// A reader asked a lagging acceptor to accept the majority's proposal.
    RepairSent { to: ServerId, ballot: Ballot },
    /// A proposer sent its request of phase 1 or 2 again, possibly to other acceptors.
    PhaseRepeated { ballot: Ballot, phase: u32 },
}

/// The outcome of processing a notification.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum VoteOutcome {
    /// The received vote became this server's proposal.
    Adopted(VoteReason),
    /// This server kept its proposal, which is better or equal.
    Kept(VoteReason),
    /// The vote is from a newer round, so this server joined that round and cleared its tally.
    JoinedRound,
    /// The vote was recorded, to be counted at the end of the poll or of an empty voter's wait.
    Noted,
    /// The vote is from an older round. It was answered but not counted.
    OlderRound,
    /// The sender or the candidate is not a voter.
    NotVoter,
    /// The vote was counted among those of servers that already lead or follow.
    OutOfElection,
    /// This server is not LOOKING, so it replied with the result of its last election.
    Answered,
    /// The notification was ignored.
    Ignored,
}

/// The criterion that decided a comparison of votes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum VoteReason {
    /// The candidate's weight. A server with weight 0 is never elected.
    Weight,
    /// The candidate's epoch.
    Epoch,
    /// The candidate's last zxid.
    Zxid,
    /// The candidate's server id.
    Sid,
    /// The votes are equal.
    Equal,
    /// This server's initial vote in a round.
    OwnVote,
    /// The vote is from a newer round.
    Round,
}

/// The role of a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Role {
    /// Waiting for the previous role's writes to become durable before starting an election.
    Settling,
    /// Taking part in a leader election.
    Looking,
    /// Following a leader.
    Following,
    /// Leading the ensemble.
    Leading,
    /// Observing a leader.
    Observing,
    /// Running without an ensemble.
    Standalone,
    /// Stopped permanently.
    Halted,
}

/// The Zab phase within a role.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Phase {
    /// Electing a leader.
    Election,
    /// Agreeing on a new epoch.
    Discovery,
    /// Synchronizing learners with the leader's history.
    Synchronization,
    /// Proposing and committing transactions.
    Broadcast,
}

/// The reason why a server left its role.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum RoleExitReason {
    /// The leader could not be reached.
    LeaderUnreachable,
    /// The connection to the leader closed.
    LeaderLost,
    /// The leader timed out.
    LeaderSilent,
    /// The leader's epoch is lower than this server's acceptedEpoch.
    OldEpoch,
    /// The leader violated the protocol.
    ProtocolError,
    /// The leader did not reach a quorum within initLimit.
    NoQuorumInTime,
    /// The leader lost contact with a quorum for syncLimit.
    QuorumLost,
    /// The zxid counter is exhausted (ZOOKEEPER-1277).
    CounterUsedUp,
    /// The log cannot be truncated to the requested zxid, for example because no older snapshot is
    /// left.
    CannotCut,
    /// A server that had lost its history finished synchronizing and can vote again.
    Synced,
    /// A reconfiguration changed this server's role or its leader.
    Reconfigured,
    /// The leader's history may differ from this server's, which returns to compare their trees.
    TreeInDoubt,
    /// The leader lacks data that this server has committed.
    Diverged,
}

/// Why the leader rejected a learner. Scripts and trace hashes know the last four as one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum LearnerRejection {
    /// The learner's history is more recent than the leader's.
    MoreRecent,
    /// The learner's server id is unknown or already in use.
    Unknown,
    /// The learner has a newer configuration.
    NewerConfig,
    /// The learner violated the protocol.
    ProtocolError,
    /// The learner has sent nothing for syncLimit.
    #[cfg_attr(feature = "serde", serde(rename = "TooSlow"))]
    Silent,
    /// The learner answers pings, but has not acknowledged a proposal within syncLimit.
    #[cfg_attr(feature = "serde", serde(rename = "TooSlow", skip_deserializing))]
    Unacknowledged,
    /// The learner has not synchronized within initLimit.
    #[cfg_attr(feature = "serde", serde(rename = "TooSlow", skip_deserializing))]
    Unsynchronized,
    /// The transactions that the learner lacks have left the leader's log.
    #[cfg_attr(feature = "serde", serde(rename = "TooSlow", skip_deserializing))]
    BehindLog,
}

/// The method by which a learner is synchronized.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum SyncMode {
    /// The learner receives the missing transactions.
    Diff,
    /// The learner truncates its log.
    Trunc,
    /// The learner receives a full snapshot.
    Snap,
}
