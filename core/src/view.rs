//! A server's state as plain data, for the UI, the four-letter words and tests.
//!
//! Views are read-only copies of the live state, created on demand.

use alloc::string::String;
use alloc::vec::Vec;

use crate::config::PeerRole;
use crate::trace::{Phase, Role};
use crate::types::{
    ConnId, ElectionEpoch, Epoch, Epochs, MonoTime, ServerId, SessionId, WallMs, Xid, Zxid,
};
use crate::wire::election::{PeerState, Vote};

/// A view of one server's state.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ServerView {
    /// The server id, or 0 when standalone.
    pub me: ServerId,
    /// The current role.
    pub role: Role,
    /// The current Zab phase.
    pub phase: Phase,
    /// The current leader, which may be this server.
    pub leader: Option<ServerId>,
    /// Whether the server accepts both reads and writes.
    pub serving: bool,
    /// Whether the server is in read-only mode.
    pub read_only: bool,
    /// The acceptedEpoch and currentEpoch.
    pub epochs: Epochs,
    /// The election round.
    pub round: ElectionEpoch,
    /// The vote that the server currently reports.
    pub vote: Option<Vote>,
    /// Each voter's latest vote in this round.
    pub tally: Vec<TallyView>,
    /// The latest votes of servers that already lead or follow.
    pub out_of_election: Vec<TallyView>,
    /// The voters for which this server waits because it is empty.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Vec::is_empty"))]
    pub awaited_voters: Vec<ServerId>,
    /// The last zxid submitted to the log.
    pub last_logged: Zxid,
    /// The last durable zxid.
    pub last_durable: Zxid,
    /// The last zxid applied to the tree.
    pub last_applied: Zxid,
    /// The last zxid reported to clients: `last_applied`, or `(e,0)` in a new epoch.
    pub last_processed: Zxid,
    /// The first zxid in `committedLog`.
    pub min_committed_log: Zxid,
    /// The last zxid in `committedLog`.
    pub max_committed_log: Zxid,
    /// The uncommitted proposals, in order.
    pub outstanding: Vec<ProposalView>,
    /// The quorum that the server is waiting for, if any.
    pub awaited: Option<PendingQuorumView>,
    /// The connected learners, if this server is the leader.
    pub learners: Vec<LearnerView>,
    /// Client connections.
    pub clients: Vec<ClientView>,
    /// Global sessions.
    pub sessions: Vec<SessionView>,
    /// The number of local sessions.
    pub local_sessions: u64,
    /// The number of znodes, counting the root once.
    pub node_count: u64,
    /// The number of registered watches.
    pub watch_count: u64,
    /// The number of ephemeral znodes.
    pub ephemeral_count: u64,
    /// The total size of all paths and data, in bytes.
    pub data_size: u64,
    /// The digest of the tree.
    #[cfg_attr(feature = "serde", serde(serialize_with = "crate::json::serialize_hex"))]
    pub digest: u64,
    /// Statistics since startup.
    pub stats: Stats,
}

impl ServerView {
    /// Returns the response to the four-letter word `isro`.
    pub fn isro(&self) -> &'static str {
        match (self.serving, self.read_only) {
            (true, _) => "rw",
            (false, true) => "ro",
            (false, false) => "null",
        }
    }
}

/// A vote that a server has counted.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct TallyView {
    /// The voter's server id.
    pub voter: ServerId,
    /// The state that the voter reported.
    pub state: PeerState,
    /// The voter's vote.
    pub vote: Vote,
}

/// An outstanding proposal.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ProposalView {
    /// The proposal's zxid.
    pub zxid: Zxid,
    /// The servers known to have acknowledged the proposal.
    pub acks: Vec<ServerId>,
}

/// The progress toward a quorum that a server is waiting for.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct PendingQuorumView {
    /// The kind of message being counted.
    pub what: PendingQuorum,
    /// The voters counted so far, sorted by server id.
    pub counted: Vec<ServerId>,
    /// The number of voters required for a quorum.
    pub need: u32,
}

/// The kind of message of which a server needs a quorum.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum PendingQuorum {
    /// Votes in this round that match the server's proposal.
    Votes {
        /// The proposed leader.
        candidate: ServerId,
    },
    /// ACKEPOCH packets, or acceptedEpoch reports if no epoch is chosen yet.
    Promises {
        /// The proposed epoch, once chosen.
        epoch: Option<Epoch>,
    },
    /// ACKs of NEWLEADER.
    Synced {
        /// The epoch being established.
        epoch: Epoch,
    },
    /// ACKs of the oldest uncommitted proposal.
    Acks {
        /// The proposal's zxid.
        zxid: Zxid,
    },
}

/// The action that a server takes when a timer fires.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum TimerKind {
    /// End the election, because a quorum agrees and no better vote arrived.
    Decide,
    /// Stop waiting for votes and send the request again.
    Canvass,
    /// Retransmit or drop an unacknowledged datagram.
    Resend,
    /// Retry the connection to the leader.
    Redial,
    /// Abandon a leader that could not be joined within initLimit, or sooner on a retry. A leader
    /// steps down if no quorum has joined it.
    Join,
    /// Abandon a leader that was silent for syncLimit. A leader steps down if it has lost its
    /// quorum.
    Silence,
    /// Ping the learners and check the quorum.
    HalfTick,
    /// Expire sessions, and reap containers and TTL nodes.
    Expire,
    /// Enter read-only mode.
    ReadOnly,
}

/// The leader's view of a learner.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct LearnerView {
    /// The learner's server id.
    pub sid: ServerId,
    /// Whether the learner is a participant or an observer.
    pub role: PeerRole,
    /// Whether the learner has acknowledged NEWLEADER.
    pub synced: bool,
    /// The last zxid that the learner acknowledged.
    pub last_acked: Zxid,
}

/// A view of a client connection.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ClientView {
    /// The connection id.
    pub conn: ConnId,
    /// `address:port` of the client.
    pub remote: String,
    /// The connection's session, once established.
    pub session: Option<SessionId>,
    /// Negotiated timeout in ms.
    pub timeout_ms: i32,
    /// The number of outstanding requests.
    pub outstanding: u64,
    /// The number of frames received.
    pub received: u64,
    /// The number of frames sent.
    pub sent: u64,
    /// The xid of the last answered request.
    pub last_xid: Xid,
    /// The zxid in the last reply.
    pub last_zxid: Zxid,
    /// The number of watches set on this connection.
    pub watches: u64,
}

/// The recent activity and request latencies of a client connection.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Hash)]
pub struct ConnectionStats {
    /// The wall-clock time at which the session was attached.
    pub established: WallMs,
    /// The opcode of the last answered request.
    pub last_op: Option<i32>,
    /// The xid of the last answered request, excluding pings and other special xids.
    pub last_cxid: Option<Xid>,
    /// The time of the last reply, in ms since startup.
    pub last_reply_ms: u64,
    /// The latency of the last request, in µs.
    pub last_us: u64,
    /// The minimum request latency, in µs.
    pub min_us: u64,
    /// The maximum request latency, in µs.
    pub max_us: u64,
    /// The sum of all request latencies, in µs.
    pub total_us: u64,
    /// The number of replies sent.
    pub replies: u64,
}

impl ConnectionStats {
    /// Records a reply and its latency.
    pub(crate) fn record_reply(&mut self, xid: Xid, op: i32, now: MonoTime, took_us: u64) {
        self.last_op = Some(op);
        self.last_cxid = if xid.0 >= 0 { Some(xid) } else { self.last_cxid };
        self.last_reply_ms = now.as_ms();
        self.last_us = took_us;
        self.min_us = if self.replies == 0 { took_us } else { self.min_us.min(took_us) };
        self.max_us = self.max_us.max(took_us);
        self.total_us = self.total_us.saturating_add(took_us);
        self.replies += 1;
    }
}

/// A view of a global session.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct SessionView {
    /// The session id.
    pub id: SessionId,
    /// The session timeout in ms.
    pub timeout_ms: i32,
    /// The number of ephemeral znodes that the session owns.
    pub ephemerals: u64,
    /// The expiry time, in ms since startup. Known only to a leader or standalone server.
    pub expires_at_ms: Option<u64>,
}

/// Server statistics since startup.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Stats {
    /// Client frames received.
    pub packets_received: u64,
    /// Client frames sent.
    pub packets_sent: u64,
    /// Requests answered.
    pub requests: u64,
    /// The minimum request latency, in µs.
    pub latency_min_us: u64,
    /// The maximum request latency, in µs.
    pub latency_max_us: u64,
    /// The sum of all request latencies, in µs.
    pub latency_total_us: u64,
    /// Elections started.
    pub elections: u64,
    /// Proposals made or received.
    pub proposals: u64,
    /// Transactions committed.
    pub commits: u64,
    /// The size of the last proposal in bytes, or -1 if there was none.
    pub proposal_size_last: i64,
    /// The size of the smallest proposal in bytes, or -1 if there was none.
    pub proposal_size_min: i64,
    /// The size of the largest proposal in bytes, or -1 if there was none.
    pub proposal_size_max: i64,
    /// Learners synchronized by DIFF.
    pub syncs_diff: u64,
    /// Learners synchronized by TRUNC.
    pub syncs_trunc: u64,
    /// Learners synchronized by SNAP.
    pub syncs_snap: u64,
    /// Transactions whose digest did not match the tree.
    pub digest_mismatches: u64,
}
