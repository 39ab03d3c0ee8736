// Changes when a message arrives. The original arrival times come from the simulator's look-ahead.
import type { MessageFrame } from "../../engine/types";
import type { Picture } from "../../engine/model/picture/picture";
import type { BranchRecord } from "../../engine/model/record/branch-record";
import { canReorder } from "./action-conditions";

/**
 * `earlier` and `later` swap a message with its neighbor in the receiver's arrival order. A number
 * is the fraction of the trip that the message has completed.
 */
export type Retiming = "delay" | "earlier" | "later" | number;

const DELAY_US = 100_000;
/** The gap between two messages that have swapped places. */
const SWAP_GAP_US = 1000;

type Arrival = { message: MessageFrame; sent_us: number; at_us: number };

/** Returns the visible messages that will arrive, in order of arrival. */
function arrivals({ flights, cursor }: Picture, record: BranchRecord): Arrival[] {
  const visible = new Set(flights.map(({ flight }) => flight.id));
  const timeOf = (position: number): number => record.frame(position)?.at_us ?? 0;
  return record
    .around(cursor.position)
    .flatMap(({ flight, sent, end, lost }) =>
      visible.has(flight.id) && end !== null && !lost ? [{ flight, sent, end }] : [],
    )
    .sort((a, b) => a.end - b.end)
    .map(({ flight, sent, end }) => ({
      message: flight,
      sent_us: timeOf(sent),
      at_us: timeOf(end),
    }));
}

/** Returns the `retime` step, or null if the arrival time is unknown or there is no neighbor. */
export function retimeStep(
  id: string,
  retiming: Retiming,
  picture: Picture,
  record: BranchRecord,
): string | null {
  const step = (message: string, in_us: number): string =>
    `retime ${message} ${Math.max(0, Math.round(in_us))}`;
  const all = arrivals(picture, record);
  const own = all.find(({ message }) => message.id === id);
  if (!own) return null;
  if (retiming === "delay") return step(id, own.at_us - picture.at_us + DELAY_US);
  if (typeof retiming === "number") return step(id, (1 - retiming) * (own.at_us - own.sent_us));

  const queue = all.filter(
    (other) => other === own || canReorder(own.message, other.message, picture),
  );
  const index = queue.indexOf(own) - (retiming === "earlier" ? 1 : 0);
  const first = queue[index];
  const second = queue[index + 1];
  // The second message may already be due, so the first one is delayed.
  return first && second
    ? step(first.message.id, second.at_us - picture.at_us + SWAP_GAP_US)
    : null;
}
