// What the teacher sees of a student. Each fact stays the same when another source describes the
// same submissions, so a class list adds a fact only if it raises a doubt.
import { checksum } from "../../engine/model/storage/checksum";
import type { Member } from "./class-members";
import { isCounted } from "./credit-codes";
import type { Submission } from "./submissions";

/** The digests of the codes that a student has sent, has been given, or may have sent. */
export const codeDigestsOf = ({ submissions }: Member): string[] =>
  submissions.filter(({ code }) => code !== null).map(({ digest }) => digest);

/** Identifies the attempt that counts. */
export function countedAttemptOf({ student, submissions }: Member): string {
  const counted = submissions.filter((one) => one.owner === student && isCounted(one));
  return counted
    .map(({ digest }) => digest)
    .sort()
    .join();
}

/** False for a row that only lists the student, an empty folder, or a file beside a code. */
function isHandedIn({ status, row }: Submission): boolean {
  if (status === "listed" || status === "attachment") return false;
  return status !== "none" || (row.line === null && !row.file.endsWith("/"));
}

/** Returns a digest for each submission and each doubt. */
export function evidenceOf({ submissions, doubts }: Member): string[] {
  const handedIn = submissions.filter(isHandedIn).map(({ digest }) => digest);
  const doubted = doubts.map((doubt) => checksum(doubt).toString(36));
  return [...new Set([...handedIn, ...doubted])];
}
