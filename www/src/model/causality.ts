// What may have led to what: Lamport's happened-before, over the messages of one branch.
//
// A step of a host knows of all earlier steps there, and of whatever the senders of its messages knew. Positions order the
// steps, so nothing here depends on how time is drawn.
import type { MessageId, Host } from "../core/types";
import type { BranchRecord, Life } from "./record";

/** A step of a host. */
export type Point = { host: Host; position: number };
export const sendingOf = ({ flight, sent }: Life): Point => ({ host: flight.from, position: sent });

/** What has come to a point: for each message in it, the one that carried the news on; null for the last ones. */
type Past = {
  led: Map<Life, Life | null>;
  /** Until when the point knows a host, and by which message. */
  known: Map<Host, { until: number; by: Life | null }>;
};

function pastOf(record: BranchRecord, { host, position }: Point): Past {
  const known: Past["known"] = new Map([[host, { until: position, by: null }]]);
  const led: Past["led"] = new Map();
  // From the last arrival backwards: whatever makes a host known until later has arrived later itself.
  const arrived = record.lives.filter(({ end, lost }) => end !== null && !lost && end <= position);
  arrived.sort((a, b) => (b.end ?? 0) - (a.end ?? 0));
  for (const life of arrived) {
    const to = known.get(life.flight.to);
    if (!to || (life.end ?? Infinity) > to.until) continue;
    led.set(life, to.by);
    if (life.sent > (known.get(life.flight.from)?.until ?? -1)) known.set(life.flight.from, { until: life.sent, by: life });
  }
  return { led, known };
}

/** The messages that may have had a part in what a host did at a step. */
export function causesOf(record: BranchRecord, point: Point): Set<MessageId> {
  return new Set([...pastOf(record, point).led.keys()].map(({ flight }) => flight.id));
}

/** The messages by which a point knows of an earlier one, in order; empty on the same host, null if it cannot know. */
export function wayBetween(record: BranchRecord, from: Point, to: Point): Life[] | null {
  const { led, known } = pastOf(record, to);
  const host = known.get(from.host);
  if (!host || host.until < from.position) return null;
  const way = [];
  for (let life = host.by; life; life = led.get(life) ?? null) way.push(life);
  return way;
}

export type Order = "before" | "after" | "concurrent" | "together";
/** How two points lie to each other, and the messages between them. */
export function orderOf(record: BranchRecord, one: Point, other: Point): { order: Order; way: Life[] } {
  if (one.host === other.host && one.position === other.position) return { order: "together", way: [] };
  const forth = one.position <= other.position ? wayBetween(record, one, other) : null;
  if (forth) return { order: "before", way: forth };
  const back = other.position <= one.position ? wayBetween(record, other, one) : null;
  return back ? { order: "after", way: back } : { order: "concurrent", way: [] };
}
