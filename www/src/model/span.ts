// The contents of the space-time diagram for a range of story time: host lines and messages.
import type { MessageFrame, Host } from "../core/types";
import type { Times } from "./compare";
import { serverHost } from "./hosts";
import type { BranchRecord, Life } from "./record";
import { gapMs, lastNotAfterBy } from "./story";

/** A part of a host's line with one role. */
export type Band = { role: string; from: number; to: number };
/** `writes` are the intervals in which the host's disk is syncing. */
export type Line = { host: Host; bands: Band[]; writes: { from: number; to: number }[] };
export type Arrow = {
  flight: MessageFrame;
  /** The position of the step that sent it. */
  sent: number;
  from: number;
  to: number;
  lost: boolean;
  /** True if the message was held at any time. */
  held: boolean;
};
export type Span = { lines: Line[]; arrows: Arrow[]; moments: { story: number; at_us: number }[] };

/** The travel time assumed for a message whose end is not recorded. */
const EXPECTED_MS = gapMs(10_000);
/** The role of a client. */
const NO_ROLE = "";

/** Lays out a range. With `far`, individual messages and disk writes are omitted. */
export function spanOf(
  record: BranchRecord,
  story: Times,
  from: number,
  to: number,
  heartbeats: boolean,
  far = false,
): Span {
  const first = story.place(Math.max(0, from)).position;
  // Steps after the last stop share its story time.
  const last = to >= story.end.story ? record.length - 1 : story.place(to).position + 1;
  const servers = record.sids.map((sid): Line => {
    const roles = record.rolesBetween(sid, first, last);
    const bands = roles.map(({ position, state }, index): Band => {
      const next = roles[index + 1];
      return {
        role: state,
        from: Math.max(from, story.at(position)),
        to: next ? story.at(next.position) : to,
      };
    });
    return {
      host: serverHost(sid),
      bands,
      writes: far ? [] : writesOf(record, story, sid, first, last, to),
    };
  });
  const clients = record.clientHosts.map((host): Line => ({
    host,
    bands: [{ role: NO_ROLE, from: Math.max(0, from), to }],
    writes: [],
  }));
  const seen = far
    ? []
    : inFlightBetween(record, first, last).filter(({ flight }) => heartbeats || !flight.quiet);
  return {
    lines: [...servers, ...clients],
    arrows: seen.map((life) => arrowOf(life, story)),
    moments: record
      .momentsBetween(first, last, heartbeats)
      .map(({ position, at_us }) => ({ story: story.at(position), at_us })),
  };
}

/** The disk writes between two positions. An unfinished one lasts until `end`. */
function writesOf(
  record: BranchRecord,
  story: Times,
  sid: number,
  first: number,
  last: number,
  end: number,
): Line["writes"] {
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

/** The messages in flight at any time between two positions, in the order sent. */
const inFlightBetween = (record: BranchRecord, from: number, to: number): Life[] => [
  ...record.around(from).filter(({ sent, end }) => sent < from && (end === null || end >= from)),
  ...sentBetween(record, from, to),
];

/** The messages sent between two positions, inclusive. */
export function sentBetween({ lives }: BranchRecord, from: number, to: number): Life[] {
  const upTo = (position: number): number =>
    lastNotAfterBy(lives, position, ({ sent }) => sent) + 1;
  return lives.slice(upTo(from - 1), upTo(to));
}

function arrowOf({ flight, sent, end, lost, holds, expected }: Life, story: Times): Arrow {
  const from = story.at(sent);
  const to =
    end !== null && end <= story.end.position ? story.at(end) : from + (expected ?? EXPECTED_MS);
  return { flight, sent, from, to, lost, held: holds.length > 0 };
}
