// Lets a message arrive at another time. When each one arrives otherwise is what the core has run ahead. Pure.
import type { MessageFrame } from "../core/types";
import type { Picture } from "../model/picture";
import type { BranchRecord } from "../model/record";
import { mayPass, type Move } from "./acts";

/** What "later" is, and "just behind another one". */
const LATER_US = 100_000;
const BEHIND_US = 1000;

type Arrival = { flight: MessageFrame; sent_us: number; at_us: number };

/** The messages in the picture that are going to arrive, in that order. */
function arrivals({ flights, cursor }: Picture, record: BranchRecord): Arrival[] {
  const seen = new Set(flights.map(({ flight }) => flight.id));
  const time = (position: number): number => record.frame(position)?.at_us ?? 0;
  return record.around(cursor.position)
    .flatMap(({ flight, sent, end, lost }) => (seen.has(flight.id) && end !== null && !lost ? [{ flight, sent, end }] : []))
    .sort((a, b) => a.end - b.end)
    .map(({ flight, sent, end }) => ({ flight, sent_us: time(sent), at_us: time(end) }));
}

/** The step that moves a message; null if there is none to pass, or no arrival to go by. */
export function moving(id: string, move: Move, picture: Picture, record: BranchRecord): string | null {
  const step = (id: string, in_us: number): string => `retime ${id} ${Math.max(0, Math.round(in_us))}`;
  const all = arrivals(picture, record);
  const own = all.find(({ flight }) => flight.id === id);
  if (!own) return null;
  if (move === "later") return step(id, own.at_us - picture.at_us + LATER_US);
  if (typeof move === "number") return step(id, (1 - move) * (own.at_us - own.sent_us));
  const queue = all.filter((one) => one === own || mayPass(own.flight, one.flight, picture));
  const place = queue.indexOf(own) - (move === "ahead" ? 1 : 0);
  // The first of the two waits, for the second one may be due at once.
  const [first, second] = [queue[place], queue[place + 1]];
  return first && second ? step(first.flight.id, second.at_us - picture.at_us + BEHIND_US) : null;
}
