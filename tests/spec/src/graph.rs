//! The actions of a run, and the causal order between them.

use zablab_core::types::{Epoch, ServerId, Zxid};

use crate::observe::{Disk, Txn};

/// An index into [`Graph::nodes`].
pub type NodeId = usize;
/// Identifies one server's time as a leader, from its election until it leaves the role.
pub type TermId = usize;
/// Identifies one connection of a follower to a leader.
pub type ConnId = usize;

/// The actions of a run.
#[derive(Debug, Default)]
pub struct Graph {
    pub nodes: Vec<Node>,
    /// The leader of each term.
    pub leaders: Vec<ServerId>,
    /// The follower of each connection, and the term that processed its FOLLOWERINFO, if any.
    pub conns: Vec<(ServerId, Option<TermId>)>,
}

/// An action and the actions that must precede it.
#[derive(Debug)]
pub struct Node {
    /// The simulator's step that revealed the action.
    pub step: usize,
    pub after: Vec<NodeId>,
    pub action: Action,
}

/// An action of the specification, or a comparison with its state.
#[derive(Clone, Debug)]
pub enum Action {
    /// Compares a server's persistent state.
    CheckDisk(ServerId, Disk),
    /// Compares the currentEpoch and last zxid that a server reported.
    CheckVote(ServerId, Epoch, Zxid),
    /// Recovery raises currentEpoch to the epoch of the log.
    RaiseCurrentEpoch(ServerId),
    /// A leader crashed while it wrote currentEpoch, which still has this value.
    LoseCurrentEpoch(ServerId, Epoch),
    Term(TermId, TermAction),
    Conn(ConnId, ConnAction),
}

/// An action of a leader that concerns no single follower.
#[derive(Clone, Debug)]
pub enum TermAction {
    Begin,
    CheckEstablished,
    Request(Txn),
    /// Broadcasts a proposal. Each synchronized follower is listed with what it was sent.
    Propose(Zxid, Vec<(ConnId, Option<Txn>)>),
    /// Compares a commit. Each up-to-date follower is listed with whether it was sent COMMIT.
    CheckCommit(Zxid, Vec<(ConnId, bool)>),
    /// Checks that a transaction that some server applied is committed.
    CheckApplied(Zxid),
    /// Compares the history that a follower was sent: transactions after a zxid.
    CheckSync(Zxid, Vec<Txn>),
    /// Ends the term. A zxid means that the leader lost its proposals after it.
    End(Option<Zxid>),
}

/// An action at either end of a connection.
#[derive(Clone, Debug)]
pub enum ConnAction {
    /// The follower connects and sends its acceptedEpoch.
    Connect(Epoch),
    ProcessCepoch,
    ProcessNewEpoch(Epoch),
    ProcessAckEpoch,
    /// Like `ProcessAckEpoch`, but uncommitted proposals follow NEWLEADER.
    SyncCommittedOnly,
    /// The follower's log ends at this zxid after an incomplete synchronization.
    InterruptSync(Zxid),
    ProcessNewLeader,
    ProcessAckLd,
    /// Compares the last commit that the follower was sent before UPTODATE.
    CheckUpToDate(Zxid),
    ProcessCommitLd,
    ProcessPropose(Txn),
    ProcessAck(Zxid),
    ProcessCommit(Zxid),
    /// The follower leaves. An epoch means that it refused that epoch.
    Disconnect(Option<Epoch>),
}
