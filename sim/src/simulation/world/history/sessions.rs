//! Remembers the sessions that clients have lost, and those that a fault has interrupted.

use zablab_core::sorted::SortedMap;
use zablab_core::tree::PageMap;
use zablab_core::types::{MonoTime, Path, ServerId, SessionId};

use crate::simulation::ids::ClientId;

#[derive(Clone, Debug, Default)]
pub(crate) struct Sessions {
    /// The sessions that ended while their clients still used them, oldest first.
    pub(crate) lost: Vec<LostSession>,
    /// The sessions that a server has timed out, until they are lost.
    pub(crate) doomed: Vec<LostSession>,
    /// The state of each client's current session, once it has been established.
    pub(crate) contacts: SortedMap<ClientId, Contact>,
    /// The last session of each client that has lost its connection or met an outage.
    pub(crate) interruptions: SortedMap<ClientId, Interruption>,
    /// True if the current step has paused a host.
    pub(crate) has_new_pause: bool,
    /// The last server that began to track the sessions, and so restarted all their timeouts.
    pub(crate) last_takeover: Option<(MonoTime, ServerId)>,
    /// The step in which each session was timed out, unless a later leader has taken it over.
    pub(crate) timeouts: PageMap<SessionId, u64>,
    /// The last session of each client that has connected.
    pub(crate) attachments: SortedMap<ClientId, Attachment>,
}

/// The last two servers that a client has connected to in one session.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Attachment {
    pub(crate) session: SessionId,
    server: ServerId,
    pub(crate) previous_server: Option<ServerId>,
}

impl Sessions {
    pub(super) fn on_connected(&mut self, client: ClientId, session: SessionId, server: ServerId) {
        let previous_server = match self.attachments.get(&client) {
            Some(last) if last.session != session => None,
            Some(last) if last.server == server => last.previous_server,
            last => last.map(|last| last.server),
        };
        self.attachments.insert(client, Attachment { session, server, previous_server });
    }
}

#[derive(Clone, Debug)]
pub(crate) struct LostSession {
    pub(crate) client: ClientId,
    pub(crate) session: SessionId,
    pub(crate) timeout_ms: u32,
    /// When the expiry was committed or the client was notified, whichever came first.
    pub(crate) at: MonoTime,
    /// When the expiry was committed, if it has been.
    pub(crate) committed_at: Option<MonoTime>,
    /// `None` if the client has reached a server that did not know the session.
    pub(crate) timeout: Option<Timeout>,
    /// What depended on the session until it ended.
    pub(crate) holdings: Holdings,
    /// One of the session's ephemeral znodes.
    pub(crate) ephemeral: Option<Path>,
    /// A lock that the client had tried to release.
    pub(crate) unreleased: Option<Path>,
}

/// A server's decision that a session has timed out.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Timeout {
    pub(crate) server: ServerId,
    pub(crate) authority: Authority,
}

/// The capacity in which a server has timed a session out.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Authority {
    Leader,
    LeaderWithoutQuorum,
    /// A leader whose request pipeline is stalled, whether or not it has a quorum.
    StuckLeader,
    /// A standalone server, or the server of a local session.
    Own,
}

/// When a client last heard from a server, as the Java client measures it (`ClientCnxn`).
#[derive(Clone, Copy, Debug)]
pub(crate) struct Contact {
    pub(crate) session: SessionId,
    pub(crate) timeout_ms: u32,
    pub(crate) heard_at: MonoTime,
    /// False if a real client would not have met the same silence since `heard_at`.
    pub(crate) is_comparable: bool,
    pub(crate) disconnected_at: Option<MonoTime>,
}

impl Contact {
    /// Returns the silence after which the Java client gives up, if it has lasted that long.
    pub(crate) fn exceeded_java_limit_ms(&self, now: MonoTime) -> Option<u64> {
        let limit_ms = u64::from(self.timeout_ms) * 4 / 3;
        if !self.is_comparable || now < self.heard_at.plus_ms(limit_ms) {
            return None;
        }
        Some(limit_ms)
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Interruption {
    pub(crate) session: SessionId,
    /// True for a session that only its server knows.
    pub(crate) is_local: bool,
    /// What the session had when it was interrupted.
    pub(crate) holdings: Holdings,
    pub(crate) ephemerals: Vec<Path>,
    /// `None` unless the client has lost its connection, and has a new one.
    pub(crate) recovery: Option<Recovery>,
    /// Set once a silence has ended that the Java client would not have sat out.
    pub(crate) java_limit_ms: Option<u64>,
}

/// What depends on a session. The locks are those that its client believes that it holds.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Holdings {
    pub(crate) ephemerals: bool,
    pub(crate) watches: bool,
    pub(crate) locks: bool,
}

/// Why a session was still there when its client reconnected.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Recovery {
    InTime,
    /// The client was away for longer than its timeout, which this server had restarted.
    TimeoutRestarted(ServerId),
}
