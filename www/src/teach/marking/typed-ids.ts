// Checks the ids that students have typed against the listed ones. An LMS may list only ids of
// another kind, such as email addresses or its own numbers, which contradict no student number.
import { groupBy } from "../../engine/model/group-by";
import { idsOf, type Student } from "./class-roster";
import { idKey, idShape } from "./names-and-ids";
import type { Submission } from "./submissions";

/** If this many students have all typed an unlisted id, the list may have another numbering. */
const UNANIMOUS_MIN = 3;

type Typed = { submission: Submission; owner: Student; id: string };

/** True if the id in the code belongs to the student for whom it counts. */
export function hasOwnId({ owner, claim, isVerified }: Submission): boolean {
  if (!owner || !claim) return false;
  // `people` is empty if the student is known only from a code, whose id is then the student's.
  if (owner.id === "" && !isVerified) return claim.id !== "" && owner.people.length === 0;
  return idsOf(owner).includes(idKey(claim.id));
}

/** Equal for ids that differ only in their letters and numbers, such as `7` and `12`. */
const kindOf = (id: string): string => idShape(id).replace(/9+/g, "9");

/** True if two ids could belong to one numbering. */
const areAlike = (a: string, b: string): boolean =>
  kindOf(a) === kindOf(b) && Math.abs(a.length - b.length) <= 1;

/** True if two ids differ in at most two neighboring characters. */
function isTypingError(a: string, b: string): boolean {
  let start = 0;
  while (start < a.length && a[start] === b[start]) start += 1;
  const kept = Math.max(0, Math.max(a.length, b.length) - start - 2);
  return a.endsWith(b.slice(b.length - kept));
}

const ownerCount = (typed: readonly Typed[]): number =>
  new Set(typed.map(({ owner }) => owner)).size;

/** Returns the submissions whose code has another id than the one that its student should type. */
export function findWrongIds(
  submissions: readonly Submission[],
  students: readonly Student[],
): Set<Submission> {
  const typed = submissions.flatMap((submission): Typed[] => {
    const { owner, claim } = submission;
    return owner?.id && claim?.id ? [{ submission, owner, id: idKey(claim.id) }] : [];
  });
  const confirmed = typed.filter(({ submission }) => hasOwnId(submission));
  const typesListedIds = 2 * ownerCount(confirmed) >= ownerCount(typed);
  const typedKinds = new Set(typesListedIds ? confirmed.map(({ id }) => kindOf(id)) : []);
  const hasOtherNumbering = confirmed.length === 0 && ownerCount(typed) >= UNANIMOUS_MIN;
  const listedIds = new Set(students.flatMap(idsOf));
  const byId = groupBy(typed, ({ id }) => id);

  function isWrong({ submission, owner, id }: Typed): boolean {
    if (hasOwnId(submission)) return false;
    const mayBeClassmates = listedIds.has(id) || ownerCount(byId.get(id) ?? []) > 1;
    if (mayBeClassmates) return true;

    const ownIds = idsOf(owner);
    if (hasOtherNumbering) return ownIds.some((own) => areAlike(own, id) && isTypingError(own, id));
    return ownIds.some((own) => typedKinds.has(kindOf(own)) || areAlike(own, id));
  }

  return new Set(typed.filter(isWrong).map(({ submission }) => submission));
}
