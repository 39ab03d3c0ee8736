// Finds the section of the manual that describes how a sentence or a run differs from ZooKeeper.
import type { Narration } from "../engine/types";
import type { Key } from "./keys";

/** The messages that name the departures of decision 15. */
type DepartureKey = Exclude<Extract<Key, `departure.${string}`>, "departure.rule">;

export type Difference = {
  route: string;
  /** The message that names the rule, if it is a departure of decision 15. */
  rule?: DepartureKey;
};

/** The sentences about smaller differences. The simulator itself marks the departures. */
const SECTIONS: Partial<Record<Narration["key"], string>> = {
  "epoch.acked.snapshot": "election-and-zab",
  "snap.requested": "election-and-zab",
  "left.cannot.truncate": "election-and-zab",
  "learner.unknown": "election-and-zab",
  "ending.outage.backoff": "the-labs-network",
  "ending.fate.java": "the-labs-clients",
};

/** Returns the difference behind some sentences. `departures` are those of their ending or band. */
export function differenceOf(
  items: readonly Narration[],
  departures: readonly string[] = [],
): Difference | null {
  const anchor = departures[0] ?? items.find((item) => item.departure)?.departure;
  if (anchor) {
    const route = `#/learn/manual/develop/decisions/0015-departures/${anchor}`;
    return { route, rule: `departure.${anchor}` as DepartureKey };
  }
  const section = items.map(({ key }) => SECTIONS[key]).find(Boolean);
  return section ? smallerDifference(section) : null;
}

/** Returns a section of docs/reference/differences.md. */
export const smallerDifference = (section: string): Difference => ({
  route: `#/learn/manual/reference/differences/${section}`,
});
