//! Extracts from a run what the voters sent, received and stored.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

use zablab_core::process::PortKind;
use zablab_core::trace::{Event, Role, VoteReason};
use zablab_core::txn::LogRecord;
use zablab_core::types::{Epoch, Epochs, ServerId, Zxid};
use zablab_core::wire::frame::FrameBuffer;
use zablab_core::wire::quorum::{AckEpoch, PacketKind, QuorumPacket};
use zablab_core::wire::txn;
use zablab_sim::simulation::link::{EndState, Segment};
use zablab_sim::{EventKind, HalfConnectionId, Host, LinkId, TraceEvent, World};

/// The number of a server's newest transactions that are compared at each election.
const COMPARED_TXNS: usize = 16;

/// A transaction: its zxid, and a hash of its header, body and tree digest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Txn {
    pub zxid: Zxid,
    pub content: u64,
}

impl From<&LogRecord> for Txn {
    fn from(record: &LogRecord) -> Txn {
        // The log has a portable encoding of some transactions.
        let portable = txn::without_create2_parts(&record.encoded);
        let mut hasher = DefaultHasher::new();
        portable.as_ref().unwrap_or(&record.encoded).hash(&mut hasher);
        Txn { zxid: record.zxid(), content: hasher.finish() }
    }
}

/// A server's persistent state.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub epochs: Epochs,
    pub last: Zxid,
    /// Consecutive transactions of the history, normally the newest.
    pub txns: Vec<Txn>,
}

/// A quorum packet, decoded from the bytes on the network.
#[derive(Clone, Copy, Debug)]
pub struct Packet {
    pub link: LinkId,
    pub kind: PacketKind,
    pub zxid: Zxid,
    /// The transaction of a PROPOSAL.
    pub txn: Option<Txn>,
    /// The currentEpoch in an ACKEPOCH, unless the follower had already accepted the new epoch.
    pub current: Option<Epoch>,
}

/// Something that one server did.
#[derive(Clone, Debug)]
pub enum Fact {
    /// The server started an election with this state, and has no pending writes.
    Looking(Disk),
    /// The server left its role or stopped.
    RoleEnded,
    Sent(Packet),
    /// A packet was discarded at once, because its connection to this peer is broken.
    Unsent(ServerId),
    Received(LinkId, PacketKind, Zxid),
    /// The leader's end of a connection is closed.
    Closed(LinkId),
    Proposed(Txn),
    Appended(Txn),
    /// Any other trace event.
    Event(Event),
}

/// A fact, with its server and the number of the simulator's step.
#[derive(Clone, Debug)]
pub struct Observation {
    pub step: usize,
    pub server: ServerId,
    pub fact: Fact,
}

/// Collects the observations of one run.
#[derive(Debug, Default)]
pub struct Observer {
    pub observations: Vec<Observation>,
    /// The followers' connections that are open at the leader or not yet accepted, by leader.
    open: BTreeMap<LinkId, ServerId>,
    /// The link of the last message between two servers, by receiver and sender.
    last_delivery: BTreeMap<(ServerId, ServerId), LinkId>,
}

impl Observer {
    /// Adds the events of one step. `world` is the state after that step.
    pub fn add(&mut self, step: usize, world: &World, events: &[TraceEvent]) {
        self.open.retain(|link, leader| {
            let end = world.net().link(*link).map(|link| link.acceptor.state);
            let is_open = end.is_some_and(|end| end != EndState::Closed);
            if !is_open {
                let fact = Fact::Closed(*link);
                self.observations.push(Observation { step, server: *leader, fact });
            }
            is_open
        });
        let mut sent = sent_packets(world, events);
        for event in events {
            if let Some(Host::Server(server)) = event.host
                && let Some(fact) = self.fact(world, server, &event.what, &mut sent)
            {
                self.observations.push(Observation { step, server, fact });
            }
        }
    }

    fn fact(
        &mut self,
        world: &World,
        server: ServerId,
        what: &EventKind,
        sent: &mut Vec<(ServerId, ServerId, Packet)>,
    ) -> Option<Fact> {
        let event = match what {
            EventKind::Core(event) => event,
            EventKind::Crashed { .. } | EventKind::Stopped { .. } => return Some(Fact::RoleEnded),
            EventKind::MessageDelivered { lane, from: Host::Server(from), .. } => {
                self.last_delivery.insert((server, *from), lane.link);
                return None;
            }
            _ => return None,
        };

        Some(match *event {
            Event::RoleChanged { role: Role::Looking, .. } => Fact::Looking(disk(world, server)?),
            Event::RoleLeft { .. }
            | Event::DiskTimedOut { .. }
            | Event::DiskFellBehind { .. }
            | Event::PauseDetected { .. }
            | Event::Halted { .. } => Fact::RoleEnded,
            Event::PacketSent { to, kind, zxid } if is_zab(kind) => {
                let is_same = |(a, b, it): &(ServerId, ServerId, Packet)| {
                    (*a, *b, it.kind, it.zxid) == (server, to, kind, zxid)
                };
                let Some(index) = sent.iter().position(is_same) else {
                    return Some(Fact::Unsent(to));
                };
                let (.., packet) = sent.remove(index);
                if kind == PacketKind::FollowerInfo {
                    self.open.insert(packet.link, to);
                }
                Fact::Sent(packet)
            }
            Event::PacketReceived { from, kind, zxid } if is_zab(kind) => {
                Fact::Received(*self.last_delivery.get(&(server, from))?, kind, zxid)
            }
            Event::Proposed { zxid, .. } => Fact::Proposed(logged(world, server, zxid)?),
            Event::Appended { zxid, .. } => Fact::Appended(logged(world, server, zxid)?),
            Event::RoleChanged { .. }
            | Event::VoteChanged { reason: VoteReason::OwnVote, .. }
            | Event::EpochProposed { .. }
            | Event::AcceptedEpochSet { .. }
            | Event::CurrentEpochSet { .. }
            | Event::LearnerRefused { .. }
            | Event::HistoryAdopted { .. }
            | Event::SnapshotInstalled { .. }
            | Event::Established { .. }
            | Event::Committed { .. }
            | Event::Applied { .. } => Fact::Event(event.clone()),
            _ => return None,
        })
    }
}

/// Returns whether packets of this kind have a counterpart in the specification.
fn is_zab(kind: PacketKind) -> bool {
    use PacketKind::{Ping, Request, Revalidate, Sync};
    !matches!(kind, Ping | Request | Revalidate | Sync)
}

fn disk(world: &World, server: ServerId) -> Option<Disk> {
    let view = world.view(server)?;
    let history = world.node(server)?.process()?.history();
    let records = history.applied().iter().chain(history.pending());
    let mut txns: Vec<Txn> = records.rev().take(COMPARED_TXNS).map(Txn::from).collect();
    txns.reverse();
    Some(Disk { epochs: view.epochs, last: view.last_logged, txns })
}

/// Returns a transaction that a server has just submitted to its log.
fn logged(world: &World, server: ServerId, zxid: Zxid) -> Option<Txn> {
    let history = world.node(server)?.process()?.history();
    let mut records = history.applied().iter().chain(history.pending());
    records.rfind(|record| record.zxid() == zxid).map(Txn::from)
}

/// Returns the quorum packets that a step put on the network, each with its sender and receiver.
fn sent_packets(world: &World, events: &[TraceEvent]) -> Vec<(ServerId, ServerId, Packet)> {
    let packet = |event: &TraceEvent| match (event.host?, &event.what) {
        (Host::Server(from), &EventKind::MessageSent { lane, seq, to: Host::Server(to), .. }) => {
            Some((from, to, decode(world, lane, seq)?))
        }
        _ => None,
    };
    events.iter().filter_map(packet).collect()
}

fn decode(world: &World, lane: HalfConnectionId, seq: u64) -> Option<Packet> {
    let link = world.net().link(lane.link).filter(|link| link.port == PortKind::Quorum)?;
    let segment = link.in_flight(lane.to).find(|segment| segment.seq == seq)?;
    let Segment::Message(chunks) = &segment.cargo else { return None };
    let mut buffer = FrameBuffer::default();
    chunks.iter().for_each(|chunk| buffer.push(chunk.clone()));
    let QuorumPacket { kind, zxid, data, .. } = QuorumPacket::decode(&mut buffer).ok()??;
    let mut packet = Packet { link: lane.link, kind, zxid, txn: None, current: None };
    match kind {
        PacketKind::Proposal => packet.txn = Some(Txn::from(&txn::decode(data?).ok()?)),
        PacketKind::AckEpoch => packet.current = AckEpoch::decode(data?).ok()?.current_epoch,
        _ => {}
    }
    Some(packet)
}
