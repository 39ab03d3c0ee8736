//! The shapes of what a camera sees. Their JSON is what the page's `types.ts` says.
//!
//! Not here: where the values come from (the other modules of this one).

use serde::Serialize;
use zablab_core::paxos::{Ballot, Proposal, Reading, Stage};
use zablab_core::trace::{Phase, Role};
use zablab_core::types::{ElectionEpoch, Epoch, Epochs, Mono, ServerId, SessionId, Zxid};
use zablab_core::view::Alarm;
use zablab_core::wire::election::{PeerState, Vote};

use super::beat::Told;
use super::faults::FaultsFrame;
use super::stored::TreeFrame;
use crate::names::{Host, LaneId};

/// What one step changed. Frame 0 is the start and has everything.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Frame {
    /// Steps from the beginning of the run after this one.
    pub position: u64,
    /// Simulated time, in microseconds.
    pub at_us: Mono,
    /// The step in the words of docs/formats.md, section 2; null at the start.
    pub step: Option<String>,
    /// What is told of it, in order; empty if there is nothing to tell.
    pub told: Vec<Told>,
    /// True if that is only noise: signs of life, and attempts that lead to nothing.
    pub noise: bool,
    /// What the step is on the time axis, if it is a mark there.
    pub mark: Option<Mark>,
    /// Servers that changed, whole.
    pub servers: Vec<ServerFrame>,
    /// What changed in the servers' trees.
    pub trees: Vec<TreeFrame>,
    /// Clients that changed, whole.
    pub clients: Vec<ClientFrame>,
    /// Quorums that were completed by it.
    pub filled: Vec<Filled>,
    /// What is wrong, and what the ensemble can do without, if that changed.
    pub faults: Option<FaultsFrame>,
    /// All cut ways, if they changed.
    pub cuts: Option<Vec<Way>>,
    /// Messages that went under way.
    pub sent: Vec<Flight>,
    /// Messages that arrived or were lost.
    pub ended: Vec<FlightEnd>,
    /// All held messages (those behind a held one included), if they changed.
    pub held: Option<Vec<FlightId>>,
    /// Invariants that this step broke.
    pub broken: Vec<ViolationFrame>,
    /// How leaders chose in this step to bring learners up to date.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub syncs: Option<Vec<SyncFrame>>,
    /// The Paxos numbers that a majority has accepted with this step, though nobody may know.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub chosen: Option<Vec<Ballot>>,
}

/// What a step was, for marks on the time axis.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "the words are those of the protocol")]
pub enum Mark {
    Elected,
    Established,
    Committed,
    Crashed,
    Started,
    Cut,
    Healed,
    /// Any other fault.
    Disturbed,
    Watch,
    Expired,
    Truncated,
    Halted,
    Broken,
}

/// A direction between two hosts.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Way {
    /// The sender.
    pub from: Host,
    /// The receiver.
    pub to: Host,
}

/// An invariant that was broken.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ViolationFrame {
    /// Its id, such as `Z10`.
    pub invariant: String,
    /// What does not go together, in words.
    pub message: String,
    /// The servers concerned; the first one is where it showed.
    pub servers: Vec<ServerId>,
    /// The messages concerned, the most telling one first.
    pub witnesses: Vec<Witness>,
    /// The transaction concerned, if there is one.
    pub record: Option<Zxid>,
}

/// A message that has to do with a break. What is null here may be anything.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Witness {
    /// `early`: the breaking step sent it before what it says was true. `wrong`: that step should
    /// not have sent it. `asked`: the last such one that had arrived, which that step answers.
    #[cfg_attr(feature = "ts", ts(type = "\"early\" | \"wrong\" | \"asked\""))]
    pub is: &'static str,
    /// The packet's name, as in a flight.
    pub kind: String,
    /// The sender.
    pub from: ServerId,
    /// The receiver.
    pub to: Option<ServerId>,
    /// What it is about.
    pub zxid: Option<Zxid>,
}

/// A leader's choice of DIFF, TRUNC or SNAP.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SyncFrame {
    /// Who chose.
    pub leader: ServerId,
    /// For whom.
    pub learner: ServerId,
    /// What it chose, and why.
    #[cfg_attr(
        feature = "ts",
        ts(type = "`diff.${'same' | 'window' | 'log'}` | `trunc.${'ahead' | 'other'}` \
                   | `snap.${'empty' | 'unknown' | 'uncut' | 'old' | 'other'}`")
    )]
    pub why: &'static str,
    /// The learner's last transaction.
    pub last: Zxid,
    /// Where the leader's window began.
    pub oldest: Zxid,
    /// The last transaction to come (DIFF, SNAP), or the last that stays (TRUNC).
    pub to: Zxid,
    /// How many transactions are sent at once.
    pub entries: u32,
}

/// A server.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ServerFrame {
    /// Its number.
    pub sid: ServerId,
    /// True for an observer by configuration.
    pub observer: bool,
    /// null while it is down.
    pub up: Option<ServerState>,
    /// Of the disk: what a sync is under way for, or still needs; `failed` if the next one fails.
    pub disk: DiskFrame,
    /// The newest entries of its log, oldest first; of a server that is down, those on its disk.
    pub log: Vec<Tile>,
    /// How many older entries are not in `log`.
    pub earlier: u64,
    /// The first record that was durable and can no longer be read from its disk.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub damaged: Option<Zxid>,
    /// Set if it is no server but a Paxos process; then `up` is null.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub paxos: Option<PaxosFrame>,
}

/// A Paxos process.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct PaxosFrame {
    /// What a script calls it: `A1`, `P2`, `L1`.
    pub name: String,
    /// It promises and accepts.
    pub acceptor: bool,
    /// It proposes.
    pub proposer: bool,
    /// It is told what was accepted.
    pub learner: bool,
    /// null while it is down.
    pub up: Option<PaxosState>,
}

/// A Paxos process that is up. The names are those of the core's `PaxosView`.
#[allow(missing_docs, reason = "documented in PaxosView")]
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct PaxosState {
    pub promised: Option<Ballot>,
    pub accepted: Option<Proposal>,
    pub stage: Stage,
    pub ballot: Option<Ballot>,
    pub proposal: Option<Proposal>,
    pub counted: Vec<ServerId>,
    pub need: u32,
    pub learned: Option<String>,
    #[cfg_attr(
        feature = "ts",
        ts(type = "\"Idle\" | \"Asking\" | { Found: Proposal } | \"Failed\"")
    )]
    pub reading: Reading,
    pub answered: Vec<ServerId>,
    /// The next timer: when it was set and when it fires, in microseconds.
    pub timer: Option<TimerFrame>,
}

/// What a disk has to do.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "documented at the field")]
pub enum DiskFrame {
    Idle,
    Writing,
    Unsynced,
    Failed,
}

/// A server that is up. The names are those of the core's `ServerView`.
#[allow(missing_docs, reason = "most fields are documented in ServerView")]
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ServerState {
    pub role: Role,
    pub phase: Phase,
    pub leader: Option<ServerId>,
    pub serving: bool,
    pub read_only: bool,
    /// Who is the ensemble, as far as it knows; null if that cannot change.
    pub members: Option<MembersFrame>,
    pub epochs: Epochs,
    pub round: ElectionEpoch,
    pub vote: Option<Vote>,
    pub last_logged: Zxid,
    pub last_durable: Zxid,
    pub last_applied: Zxid,
    pub last_processed: Zxid,
    pub min_committed_log: Zxid,
    pub max_committed_log: Zxid,
    /// The latest vote of each voter known here, its own included.
    pub tally: Vec<TallyVote>,
    /// What it waits for a quorum of, if anything: the tray in the middle of the ring.
    pub tray: Option<Tray>,
    pub learners: Vec<LearnerFrame>,
    pub sessions: Vec<SessionFrame>,
    pub nodes: u64,
    pub watches: u64,
    /// All its timers, in no order: what each does, and when.
    pub timers: Vec<(Alarm, Mono)>,
    /// The next timer: when it was set and when it fires, in microseconds.
    pub timer: Option<TimerFrame>,
}

/// The configuration that a server has in force.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct MembersFrame {
    /// Which transaction changed it last.
    pub version: Zxid,
    /// Who votes.
    pub voters: Vec<ServerId>,
    /// Who observes.
    pub observers: Vec<ServerId>,
}

/// A vote that a server has counted.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct TallyVote {
    /// The server.
    pub voter: ServerId,
    /// What the voter said of itself.
    pub state: PeerState,
    /// For whom.
    pub vote: Vote,
    /// False for a vote outside the election (of a server that leads or follows).
    pub counted: bool,
}

/// What a server waits for a quorum of.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Tray {
    /// `votes` for a candidate, `promises` of an epoch (ACKEPOCH), `synced` (ACK of NEWLEADER),
    /// `acks` of a proposal.
    pub of: TrayOf,
    /// For whom the votes are.
    pub candidate: Option<ServerId>,
    /// Which epoch is promised or synchronized; null while none is chosen.
    pub epoch: Option<Epoch>,
    /// Which proposal is acknowledged.
    pub zxid: Option<Zxid>,
    /// One for each voter.
    pub slots: Vec<Slot>,
    /// How many are in.
    pub have: u32,
    /// How many make a quorum.
    pub need: u32,
}

/// A quorum in the moment in which it is complete. The server itself waits for it no more.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Filled {
    /// Who waited for it.
    pub sid: ServerId,
    /// What it waited for, with the last one in.
    pub tray: Tray,
}

impl Tray {
    /// Whether the same is counted in both.
    pub(super) fn is_for_the_same(&self, other: &Tray) -> bool {
        let of = |tray: &Tray| (tray.of, tray.candidate, tray.epoch, tray.zxid);
        of(self) == of(other)
    }
}

/// What is counted.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "documented at the field")]
pub enum TrayOf {
    Votes,
    Promises,
    Synced,
    Acks,
}

/// A voter's place in a tray.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Slot {
    /// The server.
    pub sid: ServerId,
    /// `in`: counted. `expected`: what will be counted is under way. `open`: not yet.
    /// `down`, `cut`: cannot be filled as things are.
    pub state: SlotState,
}

/// How full a slot is.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "documented at the field")]
pub enum SlotState {
    In,
    Expected,
    Open,
    Down,
    Cut,
}

/// A learner, as its leader sees it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct LearnerFrame {
    /// The server.
    pub sid: ServerId,
    /// True once it acknowledged NEWLEADER.
    pub synced: bool,
    /// The last zxid it acknowledged.
    pub last_acked: Zxid,
}

/// A session, as a server knows it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SessionFrame {
    /// Its number.
    pub id: SessionId,
    /// Its timeout in ms.
    pub timeout_ms: i32,
    /// Its ephemeral znodes.
    pub ephemerals: u64,
    /// When it expires if nobody hears from its client; null unless this server decides that.
    pub expires_us: Option<Mono>,
}

/// A timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct TimerFrame {
    /// When it was set.
    pub since_us: Mono,
    /// When it fires.
    pub due_us: Mono,
}

/// An entry of a log.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Tile {
    /// Its place in the order of all transactions.
    pub zxid: Zxid,
    /// `create`, `set`, `delete`, `session`, `close`, `multi`, …
    pub op: String,
    /// Of which znode; null if of none, or of several.
    pub path: Option<String>,
    /// How far it has come on this server.
    pub state: TileState,
}

/// How far a log entry has come.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum TileState {
    /// Handed to the disk, not durable.
    Memory,
    /// Durable here.
    Disk,
    /// Durable here, and a quorum has it; this server does not know that yet.
    Acked,
    /// Known here to be committed.
    Committed,
    /// Committed, and in the tree.
    Applied,
    /// Cut from the log.
    Truncated,
    /// A part of it is on the disk: a crash tore it.
    Torn,
    /// A snapshot that ends with it: all before it is folded in here.
    Snapshot,
}

/// A client.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ClientFrame {
    /// Its name in events and lanes.
    pub host: Host,
    /// As in the script.
    pub name: String,
    /// Its session's state.
    pub state: ClientState,
    /// True while its process stands still.
    pub paused: bool,
    /// True while the server that it is connected to answers reads only, for want of a leader.
    pub read_only: bool,
    /// The server that it is connected to, or tries.
    pub server: Option<ServerId>,
    /// Its session, once it has a number.
    pub session: Option<SessionId>,
    /// Its calls without a result, oldest first.
    pub pending: Vec<CallFrame>,
    /// Its newest finished calls, oldest first, at most 8.
    pub done: Vec<CallFrame>,
    /// What it waits for or holds by a recipe.
    pub claims: Vec<ClaimFrame>,
    /// The watches it has.
    pub watches: Vec<WatchFrame>,
}

/// The state of a client's session.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[allow(missing_docs, reason = "the words are those of ZooKeeper's clients")]
pub enum ClientState {
    Disconnected,
    Connected,
    Expired,
    Closed,
}

/// A request of a client.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct CallFrame {
    /// Its number, counted over all clients.
    pub call: String,
    /// What it asks for.
    pub op: String,
    /// Of which znode.
    pub path: Option<String>,
    /// null while it is pending; `OK` or the error's name.
    pub result: Option<String>,
    /// The zxid in the reply's header.
    pub zxid: Option<Zxid>,
    /// What a read found: data, or names of children, as text.
    pub found: Option<String>,
}

/// A lock, a lease or the like that a client asked for.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ClaimFrame {
    /// What it asked for, as in a script: `lock`, `acquire`, `run-for-master`, …
    #[cfg_attr(feature = "ts", ts(type = "string"))]
    pub verb: &'static str,
    /// The znode that the recipe is about.
    pub path: String,
    /// False while it waits.
    pub held: bool,
}

/// A watch of a client.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct WatchFrame {
    /// On which znode.
    pub path: String,
    /// By which read it was left.
    pub kind: WatchOf,
}

/// Kinds of watches.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "the words are those of the reads")]
pub enum WatchOf {
    Data,
    Exists,
    Child,
    Persistent,
    Recursive,
}

/// A message's name: `12a.7`, lane and number, as in docs/formats.md, section 2.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Hash, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct FlightId(pub String);

impl FlightId {
    /// The name of this message.
    pub fn new(lane: LaneId, seq: u64) -> FlightId {
        FlightId(format!("{}.{seq}", String::from(lane)))
    }
}

/// A message under way.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Flight {
    /// Its name.
    pub id: FlightId,
    /// The lane's name, `12a`.
    #[cfg_attr(feature = "ts", ts(type = "string"))]
    pub lane: LaneId,
    /// The sender.
    pub from: Host,
    /// The receiver.
    pub to: Host,
    /// Which kind of talk it belongs to.
    pub family: Family,
    /// At most three letters: `N`, `FI`, `P`, `cr`, `OK`.
    pub letters: String,
    /// The packet's name: `NOTIFICATION`, `PROPOSAL`, `create`, `reply`, …
    pub kind: String,
    /// Drawn hollow.
    pub reply: bool,
    /// Not drawn unless heartbeats are shown.
    pub quiet: bool,
    /// What it is about, if about a transaction or an epoch.
    pub zxid: Option<Zxid>,
    /// For whom, if it carries a vote.
    pub ballot: Option<ServerId>,
    /// The decoded packet, for the inspector: names are ZooKeeper's.
    pub fields: Vec<Field>,
    /// How many bytes it has.
    pub bytes: u64,
}

/// Kinds of talk.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "the words say it")]
pub enum Family {
    Election,
    Sync,
    Broadcast,
    Client,
    Heartbeat,
    Link,
}

/// A field of a packet.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Field {
    /// ZooKeeper's name for it.
    pub name: String,
    /// Its value as text.
    pub value: String,
}

/// The end of a message's way.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct FlightEnd {
    /// The message.
    pub id: FlightId,
    /// How.
    pub how: How,
}

/// How a message ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs, reason = "the words say it")]
pub enum How {
    Delivered,
    Lost,
}
