// Decides which codes count for whom. Nothing that a classmate hands in displaces a student's own code.
import { groupBy } from "../../engine/model/group-by";
import type { Student } from "./class-roster";
import { assignmentOf, claimOf } from "./find-codes-in-rows";
import { latestAttempts } from "./latest-attempt";
import { nameKey, namesConflict, namesMatch } from "./names-and-ids";
import { areOneAttempt } from "./released-codes";
import type { Status } from "./row-statuses";
import { handInOf, type Submission } from "./submissions";
import { hasOwnId } from "./typed-ids";

const COUNTED: readonly Status[] = ["read", "mismatch", "shared", "reassigned"];

export const isCounted = ({ code, status }: Submission): boolean =>
  code !== null && COUNTED.includes(status);

/** Equal codes have the same key. */
const codeKey = ({ code }: Submission): string => JSON.stringify(code);

const hasOwnName = ({ owner, claim }: Submission): boolean =>
  namesMatch(owner?.name ?? "", claim?.name ?? "");

const hasOtherName = ({ owner, claim }: Submission): boolean =>
  namesConflict(owner?.name ?? "", claim?.name ?? "");

/** True if the code has another id or name than the student for whom it counts. */
export const disagrees = (submission: Submission): boolean =>
  submission.hasWrongId || hasOtherName(submission);

/** Returns the duplicates whose owner fits the id and name in the code. */
function fittingSubmissions(duplicates: readonly Submission[]): Submission[] {
  const withId = duplicates.filter(hasOwnId);
  const withName = duplicates.filter(hasOwnName);

  // No name matches, so the id decides, unless the name contradicts it.
  if (withName.length === 0) return withId.filter((submission) => !hasOtherName(submission));
  // No id matches, so the name decides.
  if (withId.length === 0) return withName;
  // Both match someone, so they must match the same student.
  return withId.filter(hasOwnName);
}

/** Finds who made a code that several students have handed in, if its id and name agree on that. */
function authorOf(duplicates: readonly Submission[]): Student | undefined {
  const owners = new Set(fittingSubmissions(duplicates).flatMap(({ owner }) => owner ?? []));
  const [author, ...others] = [...owners];
  return others.length === 0 ? author : undefined;
}

function markCopies(duplicates: readonly Submission[]): void {
  const author = authorOf(duplicates);
  for (const submission of duplicates) {
    const others = duplicates.filter(({ owner }) => owner !== submission.owner);
    if (others.length === 0) continue;
    if (author && submission.owner !== author && !submission.isReassigned) {
      submission.status = "copied";
      submission.related = others.filter(({ owner }) => owner === author).map(({ row }) => row);
    } else {
      if (!author && !submission.isReassigned) submission.status = "shared";
      submission.related = others.map(({ row }) => row);
    }
  }
}

function answerCount({ code }: Submission): number {
  if (code?.is !== "hand-in") return 0;
  const handIn = code.code;
  return handIn.answers.filter(({ choices, reason }) => choices.length > 0 || reason !== "").length;
}

/** Returns what speaks for a submission, in order of importance. Higher is better. */
function meritsOf(submission: Submission): number[] {
  return [
    submission.isReassigned,
    submission.isVerified,
    hasOwnId(submission),
    hasOwnName(submission),
    answerCount(submission),
  ].map(Number);
}

/** Sorts the submission that is most certainly the student's first. */
function byPreference(a: Submission, b: Submission): number {
  const meritsOfB = meritsOf(b);
  for (const [index, merit] of meritsOf(a).entries()) {
    const difference = (meritsOfB[index] ?? 0) - merit;
    if (difference !== 0) return difference;
  }
  return a.key.localeCompare(b.key, "en");
}

/** A later code replaces another only if it has the same id, and is as certain to be the student's. */
function attemptKey({ code, isReassigned, isVerified }: Submission): string {
  const typed = code && claimOf(code);
  if (isReassigned) return `${typed?.id} reassigned`;
  return `${typed?.id} ${isVerified ? "verified" : nameKey(typed?.name ?? "")}`;
}

function isSameAttempt(a: Submission, b: Submission): boolean {
  const first = handInOf(a);
  const second = handInOf(b);
  return !first || !second || areOneAttempt(first, second);
}

/** `studentCodes` has one student's codes for one assignment, except for the copied ones. */
function chooseCodes(studentCodes: readonly Submission[]): void {
  const sorted = [...studentCodes].sort(byPreference);
  const [best] = sorted;
  if (!best) return;

  const attempts = sorted.filter((one) => attemptKey(one) === attemptKey(best));
  const latest = latestAttempts(attempts);
  const [chosen = best] = latest;

  const seen = new Map<string, Submission>();
  const counted: Submission[] = [];
  for (const submission of new Set([chosen, ...sorted])) {
    const first = seen.get(codeKey(submission));
    if (first) {
      setAside(submission, "repeated", first);
      continue;
    }
    seen.set(codeKey(submission), submission);

    if (!attempts.includes(submission)) {
      setAside(submission, "unused", chosen);
    } else if (!counted.every((part) => isSameAttempt(part, submission))) {
      setAside(submission, latest.includes(submission) ? "undated" : "earlier", chosen);
    } else {
      counted.push(submission);
      if (submission.isReassigned) submission.status = "reassigned";
      else if (submission.status === "read" && disagrees(submission))
        submission.status = "mismatch";
    }
  }
}

function setAside(submission: Submission, status: Status, inFavorOf: Submission): void {
  submission.status = status;
  submission.related = [inFavorOf.row];
}

/** Sets the status of each submission that has a code. `assignments` has the ids of their versions. */
export function creditCodes(
  submissions: readonly Submission[],
  keyOf: (student: Student) => string,
  assignments: readonly (readonly string[])[],
): void {
  const codes = submissions.filter(({ code }) => code !== null);
  for (const submission of codes) {
    if (!submission.owner) submission.status = submission.isReassigned ? "excluded" : "unmatched";
  }

  const owned = codes.filter(({ owner }) => owner !== null);
  for (const duplicates of groupBy(owned, codeKey).values()) markCopies(duplicates);

  const original = owned.filter(({ status }) => status !== "copied");
  const attempts = groupBy(original, ({ owner, code }) => {
    const version = code ? assignmentOf(code) : "";
    const assignment = assignments.find((ids) => ids.includes(version))?.[0] ?? version;
    return `${assignment} ${owner && keyOf(owner)}`;
  });
  for (const studentCodes of attempts.values()) chooseCodes(studentCodes);
}
