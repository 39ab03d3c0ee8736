//! What a leader knows of each learner, whatever phase it is in itself.
//!
//! Not here: whom it takes in (see [`super::admission`]), and how a history is brought up to date
//! (see [`super::bring_up`]). Source: ZooKeeper's `LearnerHandler`.

use alloc::collections::VecDeque;
use alloc::vec::Vec;

use crate::config::PeerRole;
use crate::limits::{INTRODUCTION_MAX, QUORUM_PACKET_MAX};
use crate::process::Effect;
use crate::server::Turn;
use crate::server::store::Store;
use crate::sorted::SortedMap;
use crate::storage::LogPlace;
use crate::trace::{Event, Refusal};
use crate::types::{ConnId, Epoch, Mono, ServerId, Ticket, Zxid};
use crate::view::LearnerView;
use crate::wire::quorum::QuorumPacket;
use crate::zab::packet;

/// All learners of a leader.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Learners {
    pub(super) by: SortedMap<ConnId, Handler>,
    /// The greatest zxid each voter has acknowledged; ACKs are cumulative because they are FIFO.
    pub(super) acked: SortedMap<ServerId, Zxid>,
    /// Who was read a history and is registered behind these writes; only a bug does that.
    pub(super) late: VecDeque<(Ticket, ConnId)>,
}

/// One learner's connection.
#[derive(Clone, Debug, Hash)]
pub(super) struct Handler {
    pub(super) sid: ServerId,
    pub(super) role: PeerRole,
    pub(super) progress: Progress,
    /// When it last said something, or took something.
    pub(super) last_heard: Mono,
    /// When it last said something.
    last_said: Mono,
    pub(super) last_acked: Zxid,
    /// The oldest proposal without an ACK, and since when it is waited for.
    pub(super) unacked: Option<(Zxid, Mono)>,
    /// The role that it claims, if it [may be ZooKeeper](packet::is_from_zookeeper).
    pub(super) zookeeper_role: Option<PeerRole>,
    /// The commits that are held back until UPTODATE, if this learner needs that.
    pub(super) deferred_commits: Option<Vec<QuorumPacket>>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(super) enum Progress {
    /// Connected; FOLLOWERINFO or OBSERVERINFO is to come.
    Connected,
    /// It said that it is somebody who has a connection. It waits until that one ends, or is
    /// refused when something comes from there. A learner also waits here during a backoff.
    Doubted { accepted: Epoch, since: Mono },
    /// It said who it is; ACKEPOCH is to come.
    Informed,
    /// It acknowledged the epoch and ends at this transaction; it waits to be synchronized.
    Promised { last: Zxid },
    /// The log is being read for it.
    Reading { last: Zxid },
    /// It gets what it lacks in parts, and nothing new yet.
    CatchingUp(CatchUp),
    /// NEWLEADER is sent; from then on everything is forwarded.
    Synchronizing,
    /// It acknowledged NEWLEADER.
    Ready,
}

/// How far a learner is that gets its history in parts, see [`super::catch_up`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(super) struct CatchUp {
    /// The last transaction that it was sent.
    pub(super) last: Zxid,
    /// Where that is in the log, if it came from there.
    pub(super) place: Option<LogPlace>,
    /// How many bytes it was sent on this connection, a SNAP's body not counted.
    pub(super) sent: u64,
    pub(super) awaits: Awaits,
}

/// What the next part waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Hash)]
pub(super) enum Awaits {
    /// All that was sent has left.
    Sent,
    /// The body of the SNAP has left.
    Snapshot,
    /// A part of the log has been read.
    Log,
}

/// Up to where learners are brought.
#[derive(Clone, Copy, Debug)]
pub(super) struct Target {
    /// The epoch.
    pub(super) epoch: Epoch,
    /// The last transaction that is committed, applied here or not.
    pub(super) committed: Zxid,
    /// Whether the epoch is established. Then more may be proposed, which voters get, too.
    pub(super) established: bool,
}

impl Handler {
    /// Whether it gets what is proposed and committed.
    pub(super) fn is_forwarded(&self) -> bool {
        matches!(self.progress, Progress::Synchronizing | Progress::Ready)
    }

    /// Whether it acknowledged NEWLEADER.
    pub(super) fn is_ready(&self) -> bool {
        self.progress == Progress::Ready
    }

    /// Whether it acknowledges what is proposed. Where the ensemble may change, that is also who
    /// is to join it: the configuration decides whose acknowledgements count.
    pub(super) fn votes(&self) -> bool {
        self.role == PeerRole::Participant
    }

    /// Whether it gets PROPOSAL and COMMIT instead of INFORM. A ZooKeeper follower needs them even
    /// if this server's configuration lists it as an observer.
    pub(super) fn gets_proposals(&self) -> bool {
        self.votes() || self.zookeeper_role == Some(PeerRole::Participant)
    }

    /// The packet to send to this learner in place of `packet`, if it needs another form.
    pub(super) fn adapt(&self, packet: &QuorumPacket) -> Option<QuorumPacket> {
        self.zookeeper_role.and_then(|_| packet::for_zookeeper(packet))
    }

    /// Sends a packet that may carry a transaction. Returns its size in bytes.
    pub(super) fn send(&self, turn: &mut Turn, conn: ConnId, packet: &QuorumPacket) -> u64 {
        turn.send(conn, self.sid, self.adapt(packet).as_ref().unwrap_or(packet))
    }

    /// Whether this ACK is for a transaction from before `epoch`. ZooKeeper up to 3.8.6 and 3.9.2
    /// acknowledges every transaction of a DIFF, before or after its ACK of NEWLEADER.
    pub(super) fn acks_earlier_epoch(&self, zxid: Zxid, epoch: Epoch) -> bool {
        self.is_forwarded() && zxid.epoch() < epoch
    }

    pub(super) fn is_believed(&self) -> bool {
        !matches!(self.progress, Progress::Connected | Progress::Doubted { .. })
    }
}

/// Connections.
impl Learners {
    /// A learner connected.
    pub(super) fn on_up(&mut self, conn: ConnId, now: Mono) {
        let handler = Handler {
            sid: ServerId::NOBODY,
            role: PeerRole::Observer,
            progress: Progress::Connected,
            last_heard: now,
            last_said: now,
            last_acked: Zxid::ZERO,
            unacked: None,
            zookeeper_role: None,
            deferred_commits: None,
        };
        self.by.insert(conn, handler);
    }

    /// A connection ended.
    pub(super) fn on_down(&mut self, conn: ConnId) {
        self.by.remove(&conn);
    }

    /// All of them end.
    pub(super) fn take_all(&mut self) -> impl Iterator<Item = ConnId> + use<> {
        core::mem::take(&mut self.by).into_keys()
    }

    /// Ends one, and says why.
    pub(super) fn refuse(&mut self, turn: &mut Turn, conn: ConnId, why: Refusal) {
        if let Some(handler) = self.by.get(&conn) {
            turn.milestone(Event::LearnerRefused { learner: handler.sid, why });
            self.on_down(conn);
            turn.push(Effect::Disconnect { conn });
        }
    }

    /// A packet came in. Returns whether it is of any concern.
    pub(super) fn hear(&mut self, turn: &mut Turn, conn: ConnId, packet: &QuorumPacket) -> bool {
        let Some(handler) = self.by.get_mut(&conn) else { return false };
        handler.last_heard = turn.now.mono;
        handler.last_said = turn.now.mono;
        let from = handler.sid;
        if from.is_named() {
            self.refuse_who_claims(turn, from, conn);
            let (kind, zxid) = (packet.kind, packet.zxid);
            turn.event(|| Event::PacketReceived { from, kind, zxid });
        }
        true
    }

    /// How long the next packet of a learner may be. Before it has acknowledged NEWLEADER it says
    /// who it is and what it has, and may still be anybody.
    pub(super) fn packet_max(&self, conn: ConnId) -> usize {
        if self.ready_on(conn).is_some() { QUORUM_PACKET_MAX } else { INTRODUCTION_MAX }
    }

    /// The learner on this connection, if it has acknowledged NEWLEADER.
    pub(super) fn ready_on(&self, conn: ConnId) -> Option<ServerId> {
        self.by.get(&conn).filter(|handler| handler.is_ready()).map(|handler| handler.sid)
    }

    /// Whether nobody has said yet whose connection this is.
    pub(super) fn is_nobodys(&self, conn: ConnId) -> bool {
        self.by.get(&conn).is_some_and(|handler| !handler.sid.is_named())
    }

    /// A learner that has just said something.
    pub(super) fn get(&mut self, conn: ConnId) -> Result<&mut Handler, Refusal> {
        self.by.get_mut(&conn).ok_or(Refusal::ProtocolError)
    }
}

/// Who is there.
impl Learners {
    /// PING to everybody who takes part.
    pub(super) fn ping(&self, turn: &mut Turn, last_proposed: Zxid) {
        for (conn, handler) in self.by.iter().filter(|(_, handler)| handler.is_ready()) {
            turn.send(*conn, handler.sid, &packet::ping(last_proposed));
        }
    }

    /// Learners that were silent for too long, or that answer pings but do not acknowledge.
    pub(super) fn drop_silent(&mut self, turn: &mut Turn) {
        let now = turn.now.mono;
        let (init_ms, sync_ms) = (turn.config.init_limit_ms(), turn.config.sync_limit_ms());
        let is_late = |handler: &Handler| {
            let limit_ms = if handler.is_ready() { sync_ms } else { init_ms };
            let is_silent = now >= handler.last_heard.plus_ms(limit_ms);
            let withholds = handler.unacked.is_some_and(|(_, at)| now >= at.plus_ms(sync_ms));
            is_silent || (withholds && handler.is_ready())
        };
        let late = self.by.iter().filter(|(_, handler)| is_late(handler));
        for conn in late.map(|(conn, _)| *conn).collect::<Vec<_>>() {
            self.refuse(turn, conn, Refusal::TooSlow);
        }
    }

    /// Who is being brought up to date counts for a while, as in Java: a follower that is back at
    /// once makes no election.
    pub(super) fn has_quorum(&self, turn: &Turn) -> bool {
        let init_ms = turn.config.init_limit_ms();
        let counts = |handler: &&Handler| {
            turn.now.mono < handler.last_said.plus_ms(init_ms) && handler.is_believed()
        };
        let voters = self.by.values().filter(counts).filter(|handler| handler.votes());
        turn.members.is_quorum(voters.map(|handler| handler.sid).chain([turn.members.me()]))
    }

    /// The learners that acknowledge proposals, voters or not.
    pub(super) fn connected(&self) -> impl Iterator<Item = ServerId> + Clone {
        let forwarded = self.by.values();
        let forwarded = forwarded.filter(|handler| handler.is_forwarded() && handler.votes());
        forwarded.map(|handler| handler.sid)
    }

    /// Who acknowledged a proposal.
    pub(super) fn acks_of(&self, zxid: Zxid) -> Vec<ServerId> {
        self.acked.iter().filter(|(_, acked)| **acked >= zxid).map(|(sid, _)| *sid).collect()
    }

    /// While a learner catches up the window keeps more: else it could pass by faster than a
    /// learner gets near.
    pub(super) fn set_window(&self, store: &mut Store) {
        let catches_up = |handler: &Handler| matches!(handler.progress, Progress::CatchingUp(_));
        store.keep_more(self.by.values().any(catches_up));
    }

    /// For showing.
    pub(super) fn views(&self) -> Vec<LearnerView> {
        let named = self.by.values().filter(|handler| handler.sid.is_named());
        let view = |handler: &Handler| LearnerView {
            sid: handler.sid,
            role: handler.role,
            synced: handler.is_ready(),
            last_acked: handler.last_acked,
        };
        named.map(view).collect()
    }
}
