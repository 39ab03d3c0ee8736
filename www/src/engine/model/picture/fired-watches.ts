// The watches that are seen to fire: from when a server sends its notification until it has arrived.
import type { Host } from "../../types";
import type { Picture } from "./picture";

export type Firing = { host: Host; path: string };

export function firingWatches({ frame, flights }: Pick<Picture, "frame" | "flights">): Firing[] {
  const inFlight = flights.filter(({ lost }) => !lost).map(({ flight }) => flight);
  const sent = [...frame.sent, ...inFlight].flatMap(({ kind, to, path }) =>
    kind === "watch event" && path ? [{ host: to, path }] : [],
  );
  return [...sent, ...(frame.fired_watches ?? [])];
}
