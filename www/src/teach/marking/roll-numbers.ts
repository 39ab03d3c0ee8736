// Distinguishes the tables of two classes, although each numbers its students from 1.
import { groupBy } from "../../engine/model/group-by";
import { idKey, namesConflict } from "./names-and-ids";
import type { Named } from "./student-from-label";

/** A longer id is unique in a school, so a different name beside it is only another spelling. */
const ROLL_NUMBER_LENGTH_MAX = 4;

/** True if most of the ids that two lists share are roll numbers with different names. */
export function areTwoClasses(first: readonly Named[], second: readonly Named[]): boolean {
  const byId = groupBy(first, ({ id }) => idKey(id));
  const shared = second.filter(({ id }) => id !== "" && byId.has(idKey(id)));
  const reused = shared.filter(({ id, name }) => {
    const others = byId.get(idKey(id)) ?? [];
    const isRollNumber = idKey(id).length <= ROLL_NUMBER_LENGTH_MAX;
    return isRollNumber && others.every((other) => namesConflict(other.name, name));
  });
  return 2 * reused.length > shared.length;
}
