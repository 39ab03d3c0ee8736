// Converts the totals that releases up to 0.7.0 stored under a student's keys alone. Each becomes a
// verdict on the student who has such a key when the class is opened. The old entries stay, because
// that may be the wrong class.
import { checksum } from "../../engine/model/storage/checksum";
import { isPoints } from "../playlist/playlist-format";
import type { Member } from "./class-members";
import { decisionTime, readDecision } from "./decisions";
import { evidenceOf } from "./evidence";
import type { Status } from "./row-statuses";
import { type Ruling, Verdicts } from "./verdicts";

export function convertReleasedVerdicts(
  versions: readonly string[],
  members: readonly Member[],
): void {
  const verdicts = new Verdicts(versions, members);
  for (const member of members) {
    const totals = namesOf("total", versions, member);
    const acceptances = namesOf("accepted", versions, member);
    const ruling = totalIn(totals) ?? acceptanceIn(acceptances, member);
    const time = Math.max(...[...totals, ...acceptances].map(decisionTime));

    const verdict = verdicts.on(member);
    const needsConversion = verdict ? verdict.time < time : ruling !== null;
    if (!needsConversion) continue;

    // If two classes fit, nothing shows which one the teacher has marked.
    const isDisputed = !verdict && ruling !== "accepted" && verdicts.hasLookalike(member);
    verdicts.restore(member, ruling, isDisputed ? null : evidenceOf(member), time);
  }
}

function namesOf(kind: string, versions: readonly string[], { keys }: Member): string[] {
  return versions.flatMap((version) => keys.map((key) => `${version}.${kind}.${key}`));
}

const totalIn = (names: readonly string[]): number | undefined =>
  names.map((name) => Number(readDecision(name) ?? NaN)).find(isPoints);

function acceptanceIn(names: readonly string[], member: Member): Ruling {
  // These releases also reported a mismatch between ids of different kinds.
  const digests = [digestOf(member, "read"), digestOf(member, "mismatch")];
  return names.some((name) => digests.includes(readDecision(name) ?? "")) ? "accepted" : null;
}

/** `read` is the former status of the codes that are now read without a remark. */
function digestOf({ submissions }: Member, read: Status): string {
  const lines = submissions.map(
    ({ releasedKey, status, related }) =>
      `${releasedKey} ${status === "read" ? read : status} ${related.length}`,
  );
  return checksum(lines.sort().join("\n")).toString(36);
}
