// The messages between the page and the worker that holds the core: docs/formats.md, section 3.
// Made from the Rust sources; to make it anew:
//   REWRITE=1 cargo test --profile ci --workspace --lib typescript

/**
 * A server's number (`sid`), the `N` of `server.N` and of the file `myid`.
 */
export type Sid = number;

/**
 * Who owns one end of a connection. Servers come before clients.
 */
export type Host = string;

/**
 * Microseconds of a monotonic clock since the process was started.
 */
export type Micros = number;

/**
 * A session's number. Its top byte is the server that made it.
 */
export type Hex = string;

/**
 * An epoch of Zab (`acceptedEpoch`, `currentEpoch`); below 2^31.
 */
export type Epoch = number;

/**
 * A transaction id: the epoch in the high 32 bits, a counter in the low 32 bits.
 *
 * Compared as an unsigned pair, never as a signed difference. `(e, 0)` names no transaction: it
 * is the id of the NEWLEADER proposal of epoch `e`. The exception is a standalone server, which
 * starts in epoch 0 and counts through `(e, 0)` when the counter overflows.
 */
export type Zxid = { epoch: number; counter: number };

/**
 * The two epochs of one server, both durable (Zab's f.p and f.a).
 */
export type Epochs = { 
/**
 * The promise: no leader of an older epoch is followed any more.
 */
accepted: Epoch, 
/**
 * The epoch whose initial history this server has adopted; never above `accepted`.
 */
current: Epoch, };

/**
 * The role of a server.
 */
export type Role = "Settling" | "Looking" | "Following" | "Leading" | "Observing" | "Standalone" | "Halted";

/**
 * The phase of Zab inside a role.
 */
export type Phase = "Election" | "Discovery" | "Synchronization" | "Broadcast";

/**
 * The state that a server reports in a notification.
 */
export type PeerState = "Looking" | "Following" | "Leading" | "Observing";

/**
 * Whom a server proposes, and why.
 */
export type Vote = { 
/**
 * The candidate.
 */
leader: Sid, 
/**
 * The candidate's last logged transaction.
 */
zxid: Zxid, 
/**
 * The round in which this vote was made.
 */
election_epoch: Hex, 
/**
 * The candidate's currentEpoch.
 */
peer_epoch: Epoch, };

/**
 * What one step changed. Frame 0 is the start and has everything.
 */
export type Frame = { 
/**
 * Steps from the beginning of the run after this one.
 */
position: number, 
/**
 * Simulated time, in microseconds.
 */
at_us: Micros, 
/**
 * The step in the words of docs/formats.md, section 2; null at the start.
 */
step: string | null, 
/**
 * What is told of it, in order; empty if there is nothing to tell.
 */
told: Array<Told>, 
/**
 * True if that is only noise: signs of life, and attempts that lead to nothing.
 */
noise: boolean, 
/**
 * What the step is on the time axis, if it is a mark there.
 */
mark: Mark | null, 
/**
 * Servers that changed, whole.
 */
servers: Array<ServerFrame>, 
/**
 * What changed in the servers' trees.
 */
trees: Array<TreeFrame>, 
/**
 * Clients that changed, whole.
 */
clients: Array<ClientFrame>, 
/**
 * Quorums that were completed by it.
 */
filled: Array<Filled>, 
/**
 * What is wrong, and what the ensemble can do without, if that changed.
 */
faults: FaultsFrame | null, 
/**
 * All cut ways, if they changed.
 */
cuts: Array<Way> | null, 
/**
 * Messages that went under way.
 */
sent: Array<Flight>, 
/**
 * Messages that arrived or were lost.
 */
ended: Array<FlightEnd>, 
/**
 * All held messages (those behind a held one included), if they changed.
 */
held: Array<FlightId> | null, 
/**
 * Invariants that this step broke.
 */
broken: Array<ViolationFrame>, 
/**
 * How leaders chose in this step to bring learners up to date.
 */
syncs?: Array<SyncFrame>, 
/**
 * The Paxos numbers that a majority has accepted with this step, though nobody may know.
 */
chosen?: Array<Ballot>, };

/**
 * What a step was, for marks on the time axis.
 */
export type Mark = "elected" | "established" | "committed" | "crashed" | "started" | "cut" | "healed" | "disturbed" | "watch" | "expired" | "truncated" | "halted" | "broken";

/**
 * The faults that last.
 */
export type FaultsFrame = { 
/**
 * Whose votes count; in Paxos, the acceptors.
 */
voters: Array<Sid>, 
/**
 * The voters that are down, paused, or cut off from the server that reaches most of them.
 */
away: Array<Sid>, 
/**
 * Whichever so many are away, the others are a quorum.
 */
tolerated: number, 
/**
 * Whether those that are not away are a quorum.
 */
quorum: boolean, 
/**
 * Whether random trouble is still to come.
 */
trouble: boolean, 
/**
 * Whether votes, or the messages of Paxos, are datagrams.
 */
datagrams: boolean, 
/**
 * What else is not as it should be; cuts and holds are in the frame itself.
 */
lasting: Array<{ 
/**
 * Its name in the table of acts.
 */
act: string, 
/**
 * The host, or where the way begins.
 */
host: Host, 
/**
 * Where the way ends.
 */
to: Host | null, 
/**
 * The act's number, if it has one; a time is in microseconds.
 */
value: number, 
/**
 * That number when nothing is wrong.
 */
usual: number, }>, };

/**
 * A direction between two hosts.
 */
export type Way = { 
/**
 * The sender.
 */
from: Host, 
/**
 * The receiver.
 */
to: Host, };

/**
 * An invariant that was broken.
 */
export type ViolationFrame = { 
/**
 * Its id, such as `Z10`.
 */
invariant: string, 
/**
 * What does not go together, in words.
 */
message: string, 
/**
 * The servers concerned; the first one is where it showed.
 */
servers: Array<Sid>, 
/**
 * The messages concerned, the most telling one first.
 */
witnesses: Array<Witness>, 
/**
 * The transaction concerned, if there is one.
 */
record: Zxid | null, };

/**
 * A message that has to do with a break. What is null here may be anything.
 */
export type Witness = { 
/**
 * `early`: the breaking step sent it before what it says was true. `wrong`: that step should
 * not have sent it. `asked`: the last such one that had arrived, which that step answers.
 */
is: "early" | "wrong" | "asked", 
/**
 * The packet's name, as in a flight.
 */
kind: string, 
/**
 * The sender.
 */
from: Sid, 
/**
 * The receiver.
 */
to: Sid | null, 
/**
 * What it is about.
 */
zxid: Zxid | null, };

/**
 * A leader's choice of DIFF, TRUNC or SNAP.
 */
export type SyncFrame = { 
/**
 * Who chose.
 */
leader: Sid, 
/**
 * For whom.
 */
learner: Sid, 
/**
 * What it chose, and why.
 */
why: `diff.${'same' | 'window' | 'log'}` | `trunc.${'ahead' | 'other'}` | `snap.${'empty' | 'unknown' | 'uncut' | 'old' | 'other'}`, 
/**
 * The learner's last transaction.
 */
last: Zxid, 
/**
 * Where the leader's window began.
 */
oldest: Zxid, 
/**
 * The last transaction to come (DIFF, SNAP), or the last that stays (TRUNC).
 */
to: Zxid, 
/**
 * How many transactions are sent at once.
 */
entries: number, };

/**
 * What a server does when one of its timers fires.
 */
export type Alarm = "Decide" | "Canvass" | "Resend" | "Redial" | "Join" | "Silence" | "HalfTick" | "Expire" | "ReadOnly";

/**
 * A server.
 */
export type ServerFrame = { 
/**
 * Its number.
 */
sid: Sid, 
/**
 * True for an observer by configuration.
 */
observer: boolean, 
/**
 * null while it is down.
 */
up: ServerState | null, 
/**
 * Of the disk: what a sync is under way for, or still needs; `failed` if the next one fails.
 */
disk: DiskFrame, 
/**
 * The newest entries of its log, oldest first; of a server that is down, those on its disk.
 */
log: Array<Tile>, 
/**
 * How many older entries are not in `log`.
 */
earlier: number, 
/**
 * The first record that was durable and can no longer be read from its disk.
 */
damaged?: Zxid, 
/**
 * Set if it is no server but a Paxos process; then `up` is null.
 */
paxos?: PaxosFrame, };

/**
 * A Paxos process.
 */
export type PaxosFrame = { 
/**
 * What a script calls it: `A1`, `P2`, `L1`.
 */
name: string, 
/**
 * It promises and accepts.
 */
acceptor: boolean, 
/**
 * It proposes.
 */
proposer: boolean, 
/**
 * It is told what was accepted.
 */
learner: boolean, 
/**
 * null while it is down.
 */
up: PaxosState | null, };

/**
 * A Paxos process that is up. The names are those of the core's `PaxosView`.
 */
export type PaxosState = { promised: Ballot | null, accepted: Proposal | null, stage: Stage, ballot: Ballot | null, proposal: Proposal | null, counted: Array<Sid>, need: number, learned: string | null, reading: "Idle" | "Asking" | { Found: Proposal } | "Failed", answered: Array<Sid>, 
/**
 * The next timer: when it was set and when it fires, in microseconds.
 */
timer: TimerFrame | null, };

/**
 * How far a proposer is.
 */
export type Stage = "Idle" | "Preparing" | "Ready" | "Accepting" | "Refused" | "Waiting" | "Done";

/**
 * The number of a proposal: a round, and who proposes. "Paxos Made Simple" says proposal number.
 *
 * No two proposers share one, because the proposer is a part of it, and none uses a round twice,
 * because its last round is durable before the number is told to anybody.
 */
export type Ballot = { 
/**
 * Compared first; from 1.
 */
round: number, 
/**
 * Who proposes.
 */
proposer: Sid, };

/**
 * A number and the value that is proposed under it.
 */
export type Proposal = { 
/**
 * Its number.
 */
ballot: Ballot, 
/**
 * The value.
 */
value: string, };

/**
 * What a disk has to do.
 */
export type DiskFrame = "idle" | "writing" | "unsynced" | "failed";

/**
 * A server that is up. The names are those of the core's `ServerView`.
 */
export type ServerState = { role: Role, phase: Phase, leader: Sid | null, serving: boolean, read_only: boolean, 
/**
 * Who is the ensemble, as far as it knows; null if that cannot change.
 */
members: MembersFrame | null, epochs: Epochs, round: Hex, vote: Vote | null, last_logged: Zxid, last_durable: Zxid, last_applied: Zxid, last_processed: Zxid, min_committed_log: Zxid, max_committed_log: Zxid, 
/**
 * The latest vote of each voter known here, its own included.
 */
tally: Array<TallyVote>, 
/**
 * What it waits for a quorum of, if anything: the tray in the middle of the ring.
 */
tray: Tray | null, learners: Array<LearnerFrame>, sessions: Array<SessionFrame>, nodes: number, watches: number, 
/**
 * All its timers, in no order: what each does, and when.
 */
timers: Array<[Alarm, Micros]>, 
/**
 * The next timer: when it was set and when it fires, in microseconds.
 */
timer: TimerFrame | null, };

/**
 * A vote that a server has counted.
 */
export type TallyVote = { 
/**
 * The server.
 */
voter: Sid, 
/**
 * What the voter said of itself.
 */
state: PeerState, 
/**
 * For whom.
 */
vote: Vote, 
/**
 * False for a vote outside the election (of a server that leads or follows).
 */
counted: boolean, };

/**
 * What a server waits for a quorum of.
 */
export type Tray = { 
/**
 * `votes` for a candidate, `promises` of an epoch (ACKEPOCH), `synced` (ACK of NEWLEADER),
 * `acks` of a proposal.
 */
of: TrayOf, 
/**
 * For whom the votes are.
 */
candidate: Sid | null, 
/**
 * Which epoch is promised or synchronized; null while none is chosen.
 */
epoch: Epoch | null, 
/**
 * Which proposal is acknowledged.
 */
zxid: Zxid | null, 
/**
 * One for each voter.
 */
slots: Array<Slot>, 
/**
 * How many are in.
 */
have: number, 
/**
 * How many make a quorum.
 */
need: number, };

/**
 * What is counted.
 */
export type TrayOf = "votes" | "promises" | "synced" | "acks";

/**
 * A voter's place in a tray.
 */
export type Slot = { 
/**
 * The server.
 */
sid: Sid, 
/**
 * `in`: counted. `expected`: what will be counted is under way. `open`: not yet.
 * `down`, `cut`: cannot be filled as things are.
 */
state: SlotState, };

/**
 * How full a slot is.
 */
export type SlotState = "in" | "expected" | "open" | "down" | "cut";

/**
 * A learner, as its leader sees it.
 */
export type LearnerFrame = { 
/**
 * The server.
 */
sid: Sid, 
/**
 * True once it acknowledged NEWLEADER.
 */
synced: boolean, 
/**
 * The last zxid it acknowledged.
 */
last_acked: Zxid, };

/**
 * The configuration that a server has in force.
 */
export type MembersFrame = { 
/**
 * Which transaction changed it last.
 */
version: Zxid, 
/**
 * Who votes.
 */
voters: Array<Sid>, 
/**
 * Who observes.
 */
observers: Array<Sid>, };

/**
 * A session, as a server knows it.
 */
export type SessionFrame = { 
/**
 * Its number.
 */
id: Hex, 
/**
 * Its timeout in ms.
 */
timeout_ms: number, 
/**
 * Its ephemeral znodes.
 */
ephemerals: number, 
/**
 * When it expires if nobody hears from its client; null unless this server decides that.
 */
expires_us: Micros | null, };

/**
 * A timer.
 */
export type TimerFrame = { 
/**
 * When it was set.
 */
since_us: Micros, 
/**
 * When it fires.
 */
due_us: Micros, };

/**
 * An entry of a log.
 */
export type Tile = { 
/**
 * Its place in the order of all transactions.
 */
zxid: Zxid, 
/**
 * `create`, `set`, `delete`, `session`, `close`, `multi`, …
 */
op: string, 
/**
 * Of which znode; null if of none, or of several.
 */
path: string | null, 
/**
 * How far it has come on this server.
 */
state: TileState, };

/**
 * How far a log entry has come.
 */
export type TileState = "memory" | "disk" | "acked" | "committed" | "applied" | "truncated" | "torn" | "snapshot";

/**
 * A client.
 */
export type ClientFrame = { 
/**
 * Its name in events and lanes.
 */
host: Host, 
/**
 * As in the script.
 */
name: string, 
/**
 * Its session's state.
 */
state: ClientState, 
/**
 * True while its process stands still.
 */
paused: boolean, 
/**
 * True while the server that it is connected to answers reads only, for want of a leader.
 */
read_only: boolean, 
/**
 * The server that it is connected to, or tries.
 */
server: Sid | null, 
/**
 * Its session, once it has a number.
 */
session: Hex | null, 
/**
 * Its calls without a result, oldest first.
 */
pending: Array<CallFrame>, 
/**
 * Its newest finished calls, oldest first, at most 8.
 */
done: Array<CallFrame>, 
/**
 * What it waits for or holds by a recipe.
 */
claims: Array<ClaimFrame>, 
/**
 * The watches it has.
 */
watches: Array<WatchFrame>, };

/**
 * The state of a client's session.
 */
export type ClientState = "Disconnected" | "Connected" | "Expired" | "Closed";

/**
 * A request of a client.
 */
export type CallFrame = { 
/**
 * Its number, counted over all clients.
 */
call: string, 
/**
 * What it asks for.
 */
op: string, 
/**
 * Of which znode.
 */
path: string | null, 
/**
 * null while it is pending; `OK` or the error's name.
 */
result: string | null, 
/**
 * The zxid in the reply's header.
 */
zxid: Zxid | null, 
/**
 * What a read found: data, or names of children, as text.
 */
found: string | null, };

/**
 * A lock, a lease or the like that a client asked for.
 */
export type ClaimFrame = { 
/**
 * What it asked for, as in a script: `lock`, `acquire`, `run-for-master`, …
 */
verb: string, 
/**
 * The znode that the recipe is about.
 */
path: string, 
/**
 * False while it waits.
 */
held: boolean, };

/**
 * What changed in the tree of one server.
 */
export type TreeFrame = { 
/**
 * The server.
 */
sid: Sid, 
/**
 * Znodes that came or changed, whole.
 */
znodes: Array<ZnodeFrame>, 
/**
 * Paths of those that went. All of them went if the server did.
 */
gone: Array<string>, };

/**
 * A znode on a server. The names are those of ZooKeeper's `Stat`.
 */
export type ZnodeFrame = { path: string, 
/**
 * As text, and perhaps only its beginning; null if it has none.
 */
data: string | null, 
/**
 * How long it is, in bytes.
 */
data_length: number, kind: ZnodeKind, 
/**
 * Whose it is, if it is ephemeral.
 */
ephemeral_owner: Hex | null, czxid: Zxid, mzxid: Zxid, pzxid: Zxid, version: number, cversion: number, aversion: number, num_children: number, 
/**
 * In milliseconds of the leader's wall clock.
 */
ctime: number, mtime: number, };

/**
 * When a znode goes by itself.
 */
export type ZnodeKind = "persistent" | "ephemeral" | "container" | "ttl";

/**
 * A watch of a client.
 */
export type WatchFrame = { 
/**
 * On which znode.
 */
path: string, 
/**
 * By which read it was left.
 */
kind: WatchOf, };

/**
 * Kinds of watches.
 */
export type WatchOf = "data" | "exists" | "child" | "persistent" | "recursive";

/**
 * A message's name: `12a.7`, lane and number, as in docs/formats.md, section 2.
 */
export type FlightId = string;

/**
 * A message under way.
 */
export type Flight = { 
/**
 * Its name.
 */
id: FlightId, 
/**
 * The lane's name, `12a`.
 */
lane: string, 
/**
 * The sender.
 */
from: Host, 
/**
 * The receiver.
 */
to: Host, 
/**
 * Which kind of talk it belongs to.
 */
family: Family, 
/**
 * At most three letters: `N`, `FI`, `P`, `cr`, `OK`.
 */
letters: string, 
/**
 * The packet's name: `NOTIFICATION`, `PROPOSAL`, `create`, `reply`, …
 */
kind: string, 
/**
 * Drawn hollow.
 */
reply: boolean, 
/**
 * Not drawn unless heartbeats are shown.
 */
quiet: boolean, 
/**
 * What it is about, if about a transaction or an epoch.
 */
zxid: Zxid | null, 
/**
 * For whom, if it carries a vote.
 */
ballot: Sid | null, 
/**
 * The decoded packet, for the inspector: names are ZooKeeper's.
 */
fields: Array<Field>, 
/**
 * How many bytes it has.
 */
bytes: number, };

/**
 * Kinds of talk.
 */
export type Family = "election" | "sync" | "broadcast" | "client" | "heartbeat" | "link";

/**
 * A field of a packet.
 */
export type Field = { 
/**
 * ZooKeeper's name for it.
 */
name: string, 
/**
 * Its value as text.
 */
value: string, };

/**
 * The end of a message's way.
 */
export type FlightEnd = { 
/**
 * The message.
 */
id: FlightId, 
/**
 * How.
 */
how: How, };

/**
 * Something that a sentence speaks of, with what it is: each is written in its own way.
 */
export type Arg = { "hosts": Array<Host> } | { "itself": Host } | { "zxid": Zxid } | { "op": { code: number, path: string | null, } } | { "number": number } | { "text": string };

/**
 * A cause, an effect, or what is still missing.
 */
export type Beat = { 
/**
 * Which sentence it is: `vote.adopted.Sid`.
 */
tells: string, 
/**
 * Where it happened.
 */
host: Host, 
/**
 * What the sentence speaks of, by the names of its gaps.
 */
args: { [name: string]: Arg }, };

/**
 * What is told: a beat, or an event that speaks for itself.
 */
export type Told = Beat | TraceLine;

/**
 * A quorum in the moment in which it is complete. The server itself waits for it no more.
 */
export type Filled = { 
/**
 * Who waited for it.
 */
sid: Sid, 
/**
 * What it waited for, with the last one in.
 */
tray: Tray, };

/**
 * How a message ends.
 */
export type How = "delivered" | "lost";

/**
 * What the page asks for.
 */
export type Request = { "do": "open" } & Source | { "do": "advance", 
/**
 * Up to this moment, in microseconds of simulated time.
 */
until_us: Micros, 
/**
 * At most so many steps.
 */
max_steps: number, } | { "do": "step" } & Steps | { "do": "act", 
/**
 * A line of section 1.3, or a `step` of section 2.
 */
line: string, 
/**
 * At this moment, in microseconds of simulated time, if nothing happens before it.
 */
at_us?: Micros, } | { "do": "seek", 
/**
 * Of this branch, by its number.
 */
branch: number, 
/**
 * After so many steps from the beginning of the run.
 */
position: number, 
/**
 * The later steps of this branch go: nobody has seen them.
 */
forget?: boolean, } | { "do": "frames", 
/**
 * Of this branch.
 */
branch: number, 
/**
 * After so many steps; the frame of this position is not part of the answer.
 */
from: number, 
/**
 * Up to this position.
 */
to: number, } | { "do": "view", 
/**
 * At this server in detail, or at all of them in short.
 */
server?: Sid, } | { "do": "predict", 
/**
 * A `predict` line of section 1.4.
 */
line: string, } | { "do": "check", 
/**
 * A predicate of section 1.5.
 */
predicate: string, } | { "do": "export", 
/**
 * In this form.
 */
as: ExportForm, };

/**
 * From what a run is opened.
 */
export type Source = { "script": string } | { "played": string } | { "zlab": string } | { "link": string };

/**
 * Which steps are taken.
 */
export type Steps = { "count": number } | { "step": string };

/**
 * In which form a run is written.
 */
export type ExportForm = "zlab" | "script" | "jsonl";

/**
 * A run in short.
 */
export type View = { 
/**
 * Simulated time, in microseconds.
 */
now_us: Micros, 
/**
 * The present branch.
 */
branch: number, 
/**
 * How many steps the present moment is from the beginning of the run.
 */
position: number, 
/**
 * How many steps the end of the branch is from there.
 */
length: number, 
/**
 * Every server, by number.
 */
servers: Array<ServerShort>, 
/**
 * All branches, by number.
 */
branches: Array<BranchView>, 
/**
 * The known bugs that its servers have.
 */
bugs: Array<string>, };

/**
 * A server in short.
 */
export type ServerShort = { 
/**
 * Its number.
 */
sid: Sid, 
/**
 * What it knows; `None` if it is down.
 */
up: Short | null, };

/**
 * What a server that is up knows, in short. The names are those of [`ServerView`].
 */
export type Short = { role: Role, phase: Phase, leader: Sid | null, epochs: Epochs, round: Hex, vote: Vote | null, last_logged: Zxid, last_applied: Zxid, };

/**
 * A branch in short.
 */
export type BranchView = { 
/**
 * The branch that it left, and after how many steps; null for the first.
 */
parent: Parent | null, 
/**
 * How many steps it has from the beginning of the run.
 */
length: number, 
/**
 * The step with which it left.
 */
step: string | null, };

/**
 * Where a branch left another one.
 */
export type Parent = { 
/**
 * The branch, by its number.
 */
branch: number, 
/**
 * After how many steps.
 */
at: number, };

/**
 * A [`Done`] as its keys. A key that is there and `null` is not a key that is absent.
 */
export type Done = { view: View, frames: Array<Frame>, server?: unknown, answer?: string, value?: boolean, data?: string, };

/**
 * Why a request was not carried out.
 */
export type Problem = { 
/**
 * Whose fault it is.
 */
kind: ProblemKind, 
/**
 * What happened, in words.
 */
message: string, 
/**
 * The line of the text that is wrong, from 1.
 */
line?: number, 
/**
 * The character of that line, from 1.
 */
column?: number, };

/**
 * Kinds of problems.
 */
export type ProblemKind = "request" | "syntax" | "run";

/**
 * Something for the reader, and after how many steps it comes.
 */
export type Milestone = { 
/**
 * The position.
 */
position: number, 
/**
 * As the script calls it.
 */
name: string, } & ({ "is": "mark" } | { "is": "question", 
/**
 * The line, which the core answers on any branch.
 */
line: string, 
/**
 * The answers that it knows, in the order of the script. Empty if the value is the answer.
 */
answers: Array<string>, 
/**
 * After how many steps the answer is known, if nobody does anything else.
 */
known: number, } | { "is": "task", 
/**
 * What is to become true.
 */
predicate: string, });

/**
 * What a script has for its reader.
 */
export type ForReader = { "is": "mark" } | { "is": "question", 
/**
 * The line, which the core answers on any branch.
 */
line: string, 
/**
 * The answers that it knows, in the order of the script. Empty if the value is the answer.
 */
answers: Array<string>, 
/**
 * After how many steps the answer is known, if nobody does anything else.
 */
known: number, } | { "is": "task", 
/**
 * What is to become true.
 */
predicate: string, };

/** One event in full: docs/formats.md, section 4. Which fields there are depends on `event`. */
export type TraceLine = {
  seq: number; at_us: number; host?: Host; event: string; [field: string]: unknown;
};

/** The answer to a request. */
export type Answer =
  | ({ v: 1; id: number; ok: true } & Done)
  | { v: 1; id: number | null; ok: false; error: Problem };

/** All invariants: true if checked after each step, false if when a run is over. */
export const INVARIANTS = {
  Z1: true,
  Z2: true,
  Z3: true,
  Z4: true,
  Z8: true,
  Z10: true,
  Z11: true,
  Z13: true,
  Z14: true,
  Z15: true,
  Z16: true,
  Z17: true,
  L1: true,
  L2: true,
  L3: true,
  L4: true,
  L5: true,
  L6: true,
  L7: true,
  L8: true,
  L9: true,
  E2: true,
  E3: true,
  E5: true,
  E6: true,
  K1: true,
  K2: true,
  K3: false,
  K4: true,
  K5: true,
  K6: true,
  K7: true,
  K8: true,
  K9: true,
  K10: false,
  K11: true,
  K12: false,
  Q1: true,
  W1: true,
  W2: true,
  W3: true,
  W4: false,
  X1: true,
  X2: true,
  X3: true,
  X4: true,
  X5: true,
} as const;
