// Where the messages of a story's picture are on their links, at rest and during a clip.
import type { FlightNow } from "../../../engine/model/picture/picture";
import type { MessageId } from "../../../engine/types";

/** A message moves between two shares of its way, and waits before and afterwards. */
export type Trip = {
  /** The time from which it is drawn. */
  shown_ms: number;
  start_ms: number;
  end_ms: number;
  from: number;
  to: number;
};

/** Clear of the sender, with most of the way left for the next clip. */
const RESTING = 0.3;
/** The stage stops a blocked message at its partition, wherever that is drawn. */
const BLOCKED = 0.95;

/** A lost message stays for this long, although the cursor does not move. */
const LOSS_MS = 900;

export const restingProgress = ({ cut }: Pick<FlightNow, "cut">): number =>
  cut ? BLOCKED : RESTING;

export const restingFlights = (flights: readonly FlightNow[]): FlightNow[] =>
  flights.map((flight) => ({ ...flight, progress: restingProgress(flight) }));

/** Leaves out the messages that have no trip. A message's trips are in order of time. */
export function flightsAt(
  flights: readonly FlightNow[],
  trips: ReadonlyMap<MessageId, readonly Trip[]>,
  ms: number,
): FlightNow[] {
  return flights.flatMap((flight) => {
    const trip = trips.get(flight.flight.id)?.findLast(({ shown_ms }) => shown_ms <= ms);
    if (!trip || (flight.lost && ms > trip.end_ms + LOSS_MS)) return [];
    const { start_ms, end_ms, from, to } = trip;
    const share = ms >= end_ms ? 1 : Math.max(0, (ms - start_ms) / (end_ms - start_ms));
    return { ...flight, progress: from + (to - from) * share };
  });
}
