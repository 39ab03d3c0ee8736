// The simulator's invariants, grouped and described.
import { INVARIANTS } from "../../../engine/types";
import { tOptional } from "../../../i18n/t.svelte";

/** Each group with the first letters of its invariants' ids. */
const GROUPS = [
  ["broadcast", "Z"],
  ["local", "L"],
  ["election", "EQ"],
  ["clients", "K"],
  ["watches", "W"],
  ["paxos", "X"],
] as const;

export type InvariantGroup = {
  name: (typeof GROUPS)[number][0];
  /** `everyStep` is false for invariants that are only checked at the end of a run. */
  invariants: { id: string; everyStep: boolean }[];
};

export function invariantGroups(isPaxos: boolean): InvariantGroup[] {
  return GROUPS.filter(([name]) => (name === "paxos") === isPaxos).map(([name, letters]) => ({
    name,
    invariants: Object.entries(INVARIANTS)
      .filter(([id]) => letters.includes(id.charAt(0)))
      .map(([id, everyStep]) => ({ id, everyStep })),
  }));
}

/** Returns the statement of an invariant. */
export function describeInvariant(id: string): string {
  return tOptional(`broken.${id}`) ?? "";
}
