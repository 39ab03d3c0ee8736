// The contents of the space-time diagram for a range of display time: host lines and messages.
import type { Host, LinkDirection, MessageFrame } from "../../types";
import type { Times } from "../reruns/comparison";
import { cutPeriods } from "../record/partition-periods";
import { serverHost } from "../hosts";
import type { BranchRecord, Life } from "../record/branch-record";
import { gapMs } from "../record/time-map";

/** A part of a host's line with one role. */
export type Band = { role: string; from: number; to: number };
/** `writes` are the intervals in which the host's disk is syncing. */
export type Line = { host: Host; bands: Band[]; writes: { from: number; to: number }[] };
export type Arrow = {
  flight: MessageFrame;
  /** The position of the step that sent it. */
  sent: number;
  /** The position of the step that delivered or lost it, if that is recorded. */
  end: number | null;
  from: number;
  to: number;
  lost: boolean;
  /** True if the message was held at any time. */
  held: boolean;
  /** True if its link was blocked at any time. */
  blocked: boolean;
};
export type Span = {
  /** The first and the last step of the range. */
  positions: [number, number];
  lines: Line[];
  arrows: Arrow[];
  /** The periods in which links are blocked. */
  cuts: { from: number; to: number; directions: LinkDirection[] }[];
  instants: { display_ms: number; at_us: number }[];
};

/** The travel time assumed for a message whose end is not recorded. */
const EXPECTED_MS = gapMs(10_000);
/** The role of a client. */
const NO_ROLE = "";

/** Lays out a range. With `far`, individual messages and disk writes are omitted. */
export function spanOf(
  record: BranchRecord,
  times: Times,
  from: number,
  to: number,
  heartbeats: boolean,
  far = false,
): Span {
  const first = times.place(Math.max(0, from)).position;
  // Steps after the last stop share its display time.
  const last = to >= times.end.display_ms ? record.length - 1 : times.place(to).position + 1;
  const servers = record.sids.map((sid): Line => {
    const roles = record.rolesBetween(sid, first, last);
    const bands = roles.map(({ position, state }, index): Band => {
      const next = roles[index + 1];
      return {
        role: state,
        from: Math.max(from, times.at(position)),
        to: next ? times.at(next.position) : to,
      };
    });
    return {
      host: serverHost(sid),
      bands,
      writes: far ? [] : writesOf(record, times, sid, first, last, to),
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
    positions: [first, last],
    lines: [...servers, ...clients],
    arrows: seen.map((life) => arrowOf(life, times)),
    cuts: cutPeriods(record, first, last)
      .map((period) => ({
        directions: period.directions,
        from: Math.max(from, times.at(period.from)),
        to: period.to === null ? to : times.at(period.to),
      }))
      .filter((period) => period.to > period.from),
    instants: record
      .narratedBetween(first, last, heartbeats)
      .map(({ position, at_us }) => ({ display_ms: times.at(position), at_us })),
  };
}

/** The disk writes between two positions. An unfinished one lasts until `end`. */
function writesOf(
  record: BranchRecord,
  times: Times,
  sid: number,
  first: number,
  last: number,
  end: number,
): Line["writes"] {
  const writes = [];
  let open: { from: number; to: number } | null = null;
  for (const { position, state: isWriting } of record.writesBetween(sid, first, last)) {
    if (isWriting && !open) {
      open = { from: times.at(Math.max(first, position)), to: end };
      writes.push(open);
    } else if (!isWriting && open) {
      open.to = times.at(position);
      open = null;
    }
  }
  return writes;
}

/** The messages in flight at any time between two positions, in the order sent. */
const inFlightBetween = (record: BranchRecord, from: number, to: number): Life[] => [
  ...record.around(from).filter(({ sent, end }) => sent < from && (end === null || end >= from)),
  ...record.sentBetween(from, to),
];

/**
 * If no message is in flight during a range, returns the step that sends the next one up to `seen`,
 * or else the previous one. Otherwise returns null.
 */
export function nearestSending(
  record: BranchRecord,
  times: Times,
  { from, to, seen }: { from: number; to: number; seen: number },
  heartbeats: boolean,
): number | null {
  const { lives } = record;
  const isShown = ({ flight }: Life): boolean => heartbeats || !flight.quiet;
  const first = times.place(Math.max(0, from)).position;
  const last = times.place(to).position;
  const isDrawn = (life: Life): boolean => isShown(life) && arrowOf(life, times).to > from;
  if (inFlightBetween(record, first, last).some(isDrawn)) return null;
  const next = lives.find((life) => life.sent > last && isShown(life));
  if (next && times.at(next.sent) <= seen) return next.sent;
  return lives.findLast((life) => life.sent <= last && isShown(life))?.sent ?? null;
}

function arrowOf({ flight, sent, end, lost, holds, cuts, expected }: Life, times: Times): Arrow {
  const from = times.at(sent);
  const to =
    end !== null && end <= times.end.position ? times.at(end) : from + (expected ?? EXPECTED_MS);
  return { flight, sent, end, from, to, lost, held: holds.length > 0, blocked: cuts.length > 0 };
}
