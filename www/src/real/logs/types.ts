// The results of the log reader. Generated from explain/src. To regenerate:
//   REWRITE=1 cargo test --profile ci --workspace --lib typescript

/**
 * The value of a placeholder in a message.
 */
export type Arg = number | string | Array<string> | { 
/**
 * The key of that message.
 */
key: string, };

export type Comparison = { sid: number, winner: Vote, loser: Vote, field: VoteField, kind: Decision, };

export type Contact = "vote" | "refused" | "unreachable";

export type Decision = "switched" | "kept";

/**
 * An epoch that a quorum established.
 */
export type Epoch = { 
/**
 * The epoch's number.
 */
epoch: number, 
/**
 * The id of its leader.
 */
leader: number, };

/**
 * A conclusion from the logs.
 */
export type Finding = { 
/**
 * Such as `leader-stopped`.
 */
kind: string, 
/**
 * The kind, or `KIND.CASE`. A message `finding.TOPIC.PART` overrides `finding.KIND.PART`.
 */
topic: string, 
/**
 * How much attention the finding needs.
 */
severity: Severity, 
/**
 * The server that the finding is about.
 */
server: number | null, 
/**
 * The arguments of the first occurrence. `ms` is the maximum, and `by` lists all witnesses.
 */
args: { [key in string]: Arg }, 
/**
 * The time of the first occurrence, on the clock of the server that logged it.
 */
time: string | null, 
/**
 * The date and time of the first occurrence, as far as the log states them.
 */
start: string | null, 
/**
 * The date and time of the last occurrence.
 */
end: string | null, 
/**
 * The largest number of occurrences in one log.
 */
count: number, 
/**
 * The position of the line that shows the finding best.
 */
position: number, 
/**
 * The positions of the first supporting lines.
 */
evidence: Array<number>, 
/**
 * The id of the lesson that explains the background.
 */
lesson: string, 
/**
 * What to check next. Not every finding has this message in the catalog.
 */
next: Message, 
/**
 * The index of the incident that the finding belongs to.
 */
incident: number | null, 
/**
 * Whether later lines show that the trouble ended by itself.
 */
is_healed: boolean, };

/**
 * How serious an incident is.
 */
export type Impact = "violation" | "problem" | "recovered";

/**
 * One event in the life of an ensemble or a client, with its cause and consequences.
 */
export type Incident = { 
/**
 * `outage`, `failover`, `server-out`, `restart`, or the kind of the main finding.
 */
kind: string, 
/**
 * How serious the incident is.
 */
severity: Impact, 
/**
 * One sentence.
 */
title: Message, 
/**
 * What happened, and what users noticed.
 */
effect: Array<Message>, 
/**
 * The index of the finding that is the probable cause.
 */
cause: number | null, 
/**
 * What to do.
 */
advice: Array<Message>, 
/**
 * The indexes of the other findings.
 */
findings: Array<number>, 
/**
 * The positions of the lines that show the incident.
 */
evidence: Array<number>, 
/**
 * The position of the line that shows it best.
 */
position: number, 
/**
 * The position of its first line.
 */
from: number, 
/**
 * The position of its last line.
 */
to: number, 
/**
 * Its date and time, on the clock of the server that logged the first line.
 */
start: string | null, 
/**
 * The time from the first line to the last.
 */
duration_ms: number | null, 
/**
 * Whether the logs omit its beginning or its end, so that it may have lasted longer.
 */
is_open: boolean, 
/**
 * How often it happened. The other fields describe the worst occurrence.
 */
count: number, 
/**
 * The id of the lesson that explains the background.
 */
lesson: string, };

export type LaneState = Role | SessionState | Witnessed;

/**
 * A sentence of the message catalog.
 */
export type Message = { 
/**
 * The key in the catalog.
 */
key: string, 
/**
 * The values of its placeholders.
 */
args: { [key in string]: Arg }, };

/**
 * The ensemble at one line, as far as the logs show it.
 */
export type Moment = { row: Row & { position: number }, servers: Array<Server>, 
/**
 * The sender and the receiver of a vote.
 */
arrow: [number, number] | null, comparison: Comparison | null, replay: Replay | null, spans: Array<Span>, 
/**
 * Positions in the neighboring parts of a long chart.
 */
earlier: number | null, later: number | null, };

export type Point = { position: number, 
/**
 * On the clock of the chart.
 */
time: string | null, };

/**
 * A simulation of a logged election.
 */
export type Replay = { 
/**
 * Sets up the servers, and starts those that took part.
 */
script: string, 
/**
 * The id that the logged winner has in the script.
 */
winner: number, 
/**
 * The logged id of each simulated server, in order.
 */
ids: Array<number>, 
/**
 * The first votes that the logs show.
 */
votes: Array<Vote>, 
/**
 * The servers whose first vote is missing. They start without data.
 */
unknown: Array<number>, 
/**
 * Whether the logged voters are a majority of the simulated servers.
 */
has_quorum: boolean, };

export type Role = "Looking" | "Following" | "Leading" | "Observing";

/**
 * A line of the input, without control characters.
 */
export type Row = { 
/**
 * The index of the file, in the order of reading.
 */
file: number, 
/**
 * The path inside that file, if it is an archive.
 */
member: string | null, 
/**
 * The server that wrote the line, if the line is explained and that is known.
 */
server: number | null, 
/**
 * The 1-based line number in that file or member.
 */
number: number, 
/**
 * The line. An explained line includes its continuation and its exception.
 */
text: string, 
/**
 * What the line means.
 */
caption: Message | null, 
/**
 * The text without the header.
 */
message: string, index: number, position: number | null, time: string | null, vote: Vote | null, };

export type Server = { id: number, role: Role | null, vote: Vote | null, 
/**
 * Without a log of its own: what the selected line's server last saw of it.
 */
seen: Contact | null, };

/**
 * The state of a session, as its client sees it.
 */
export type SessionState = "Connected" | "Disconnected" | "Expired";

/**
 * How much attention a finding needs.
 */
export type Severity = "problem" | "event" | "detail";

/**
 * Why a file was skipped. An earlier reason is more likely to hide a log.
 */
export type SkipReason = "damaged" | "encrypted" | "compression" | "nested" | "unrecognized" | "binary" | "name";

/**
 * A file or a member of an archive that was not read, or only in part.
 */
export type Skipped = { 
/**
 * The index of the file, in the order of reading.
 */
file: number, 
/**
 * The path inside that file, if it is an archive.
 */
member: string | null, 
/**
 * Its sentence is `finding.skipped.REASON`.
 */
reason: SkipReason, };

export type Span = { lane: number, server: number | null, session: string | null, role: LaneState, leader: number | null, epoch: number | null, from: Point, to: Point, };

/**
 * The conclusions.
 */
export type Summary = { 
/**
 * Who led, and how the logs end.
 */
headline: Array<Message>, 
/**
 * The worst first.
 */
incidents: Array<Incident>, 
/**
 * The earliest time in the logs.
 */
from: string | null, 
/**
 * The latest time in the logs.
 */
to: string | null, 
/**
 * The epochs whose leaders the logs show, in order.
 */
epochs: Array<Epoch>, 
/**
 * Problems first, then in the order of the logs.
 */
findings: Array<Finding>, 
/**
 * The ZooKeeper releases that the logs name.
 */
versions: Array<string>, 
/**
 * The number of lines.
 */
lines: number, 
/**
 * The number of explained lines. Their positions count from 0.
 */
explained: number, 
/**
 * The warnings and errors that were not understood.
 */
unrecognized: Unrecognized, 
/**
 * The files and members of archives that were not read, or only in part.
 */
skipped: Array<Skipped>, 
/**
 * Whether a file listed its newest line first, and was read from its end.
 */
is_reversed: boolean, };

/**
 * The warnings and errors that no rule explains. While there are any, a failure may be missed.
 */
export type Unrecognized = { 
/**
 * The number of entries. A stack trace belongs to the entry above it.
 */
lines: number, 
/**
 * The number of different messages, without regard to their numbers.
 */
kinds: number, };

/**
 * A candidate and its history. The fields are in the order of `totalOrderPredicate`.
 */
export type Vote = { 
/**
 * The candidate's `currentEpoch`.
 */
peer_epoch: number, 
/**
 * The candidate's last zxid.
 */
zxid: { epoch: number, counter: number }, 
/**
 * The candidate's server id.
 */
leader: number, };

export type VoteField = "epoch" | "zxid" | "id";

/**
 * What the logs of the others say about a server whose own log is silent.
 */
export type Witnessed = "Followed";
