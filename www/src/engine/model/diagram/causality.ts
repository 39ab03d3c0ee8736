// Lamport's happened-before relation over the messages of one branch. A step depends on the earlier
// steps of its host, and on the sending of every message that the host has received.
import type { MessageId, Host } from "../../types";
import type { BranchRecord, Life } from "../record/branch-record";

/** One step on one host. */
export type Point = { host: Host; position: number };
export const sendingOf = ({ flight, sent }: Life): Point => ({ host: flight.from, position: sent });

/** The causal past of a point. `led` maps each message to the next one on its chain, or to null. */
type Past = {
  led: Map<Life, Life | null>;
  /** For each host, its last position in the causal past, and the message that it sent there. */
  known: Map<Host, { until: number; by: Life | null }>;
};

function pastOf(record: BranchRecord, { host, position }: Point): Past {
  const known: Past["known"] = new Map([[host, { until: position, by: null }]]);
  const led: Past["led"] = new Map();
  // Go backwards: a message that extends a host's range always arrives later than those it adds.
  const arrived = record.lives.filter(({ end, lost }) => end !== null && !lost && end <= position);
  arrived.sort((a, b) => (b.end ?? 0) - (a.end ?? 0));
  for (const life of arrived) {
    const to = known.get(life.flight.to);
    if (!to || (life.end ?? Infinity) > to.until) continue;
    led.set(life, to.by);
    if (life.sent > (known.get(life.flight.from)?.until ?? -1))
      known.set(life.flight.from, { until: life.sent, by: life });
  }
  return { led, known };
}

/** The messages in the causal past of a point. */
export function causesOf(record: BranchRecord, point: Point): Set<MessageId> {
  return new Set([...pastOf(record, point).led.keys()].map(({ flight }) => flight.id));
}

/**
 * The chain of messages from one point to a later one. Empty on the same host, null if there is
 * none.
 */
function wayBetween(record: BranchRecord, from: Point, to: Point): Life[] | null {
  const { led, known } = pastOf(record, to);
  const host = known.get(from.host);
  if (!host || host.until < from.position) return null;
  const way = [];
  for (let life = host.by; life; life = led.get(life) ?? null) way.push(life);
  return way;
}

export type Order = "before" | "after" | "concurrent" | "together";
/** The causal order of two points, and the chain of messages between them. */
export function orderOf(
  record: BranchRecord,
  one: Point,
  other: Point,
): { order: Order; way: Life[] } {
  if (one.host === other.host && one.position === other.position)
    return { order: "together", way: [] };
  const forward = one.position <= other.position ? wayBetween(record, one, other) : null;
  if (forward) return { order: "before", way: forward };
  const back = other.position <= one.position ? wayBetween(record, other, one) : null;
  return back ? { order: "after", way: back } : { order: "concurrent", way: [] };
}
