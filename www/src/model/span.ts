// A stretch of time as the space-time diagram draws it: a line for each host, and the messages between the lines.
//
// Times are story milliseconds. Not here: how it looks (diagram/).
import type { MessageFrame, Host } from "../core/types";
import type { Times } from "./compare";
import { serverHost } from "./hosts";
import type { BranchRecord, Life } from "./record";
import { gapMs, lastNotAfterBy } from "./story";

/** A part of a host's line in which its role stays the same. */
export type Band = { role: string; from: number; to: number };
/** `writes`: from when its disk is given something until that is durable, or lost. */
export type Line = { host: Host; bands: Band[]; writes: { from: number; to: number }[] };
export type Arrow = {
  flight: MessageFrame;
  /** The step with which it was sent. */
  sent: number;
  from: number;
  to: number;
  /** It gets, or got, nowhere. */
  lost: boolean;
  /** It was held for a while. */
  held: boolean;
};
export type Span = { lines: Line[]; arrows: Arrow[]; moments: { story: number; at_us: number }[] };

/** How long a message travels as long as nobody knows. */
const EXPECTED_MS = gapMs(10_000);
/** The role of whatever has none. */
const NO_ROLE = "";

/** From far away there are no single messages. */
export function spanOf(record: BranchRecord, story: Times, from: number, to: number, heartbeats: boolean, far = false): Span {
  const first = story.place(Math.max(0, from)).position;
  // A silence without a moment has its steps behind the last one.
  const last = to >= story.end.story ? record.length - 1 : story.place(to).position + 1;
  const servers = record.sids.map((sid): Line => {
    const roles = record.rolesBetween(sid, first, last);
    const bands = roles.map(({ position, state }, index): Band => {
      const next = roles[index + 1];
      return { role: state, from: Math.max(from, story.at(position)), to: next ? story.at(next.position) : to };
    });
    return { host: serverHost(sid), bands, writes: far ? [] : writesOf(record, story, sid, first, last, to) };
  });
  const clients = record.clientHosts.map((host): Line => ({ host, bands: [{ role: NO_ROLE, from: Math.max(0, from), to }], writes: [] }));
  const seen = far ? [] : underWay(record, first, last).filter(({ flight }) => heartbeats || !flight.quiet);
  return {
    lines: [...servers, ...clients],
    arrows: seen.map((life) => arrowOf(life, story)),
    moments: record.momentsBetween(first, last, heartbeats).map(({ position, at_us }) => ({ story: story.at(position), at_us })),
  };
}

/** Between two positions; one that is not over by then lasts to `end`. */
function writesOf(record: BranchRecord, story: Times, sid: number, first: number, last: number, end: number): Line["writes"] {
  const writes = [];
  let open: { from: number; to: number } | null = null;
  for (let position = first; position <= last; position += 1) {
    const isWriting = record.server(sid, position)?.disk === "writing";
    if (isWriting && !open) {
      open = { from: story.at(position), to: end };
      writes.push(open);
    } else if (!isWriting && open) {
      open.to = story.at(position);
      open = null;
    }
  }
  return writes;
}

/** The messages that were under way somewhere between two positions, in the order of sending. */
const underWay = (record: BranchRecord, from: number, to: number): Life[] => [
  ...record.around(from).filter(({ sent, end }) => sent < from && (end === null || end >= from)),
  ...sentBetween(record, from, to),
];

/** The messages that were sent from one position up to another. */
export function sentBetween({ lives }: BranchRecord, from: number, to: number): Life[] {
  const upTo = (position: number): number => lastNotAfterBy(lives, position, ({ sent }) => sent) + 1;
  return lives.slice(upTo(from - 1), upTo(to));
}

function arrowOf({ flight, sent, end, lost, holds, expected }: Life, story: Times): Arrow {
  const from = story.at(sent);
  const to = end !== null && end <= story.end.position ? story.at(end) : from + (expected ?? EXPECTED_MS);
  return { flight, sent, from, to, lost, held: holds.length > 0 };
}
