// The teacher's decisions about whom a submission counts for.
import { decide, readDecisions } from "./decisions";
import type { Submission } from "./submissions";

/** From the key of a submission to a key of its student, or to `NO_STUDENT`. */
export type Reassignments = ReadonlyMap<string, string>;

export const NO_STUDENT = "none";

export const OWNER_PREFIX = "owner.";

export const loadReassignments = (): Reassignments => readDecisions(OWNER_PREFIX);

/** Null leaves the decision to the page again. */
export function reassign({ key, releasedKey }: Submission, student: string | null): void {
  if (releasedKey !== key) decide(OWNER_PREFIX + releasedKey, null);
  decide(OWNER_PREFIX + key, student);
}
