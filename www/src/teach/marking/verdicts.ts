// The teacher's decision on a student's total. It is stored with the student and the evidence that
// it was about, because two classes can have the same ids, and a student can hand in again.
import * as v from "valibot";

import { checksum } from "../../engine/model/storage/checksum";
import { isPoints } from "../playlist/playlist-format";
import type { Member } from "./class-members";
import { decide, decisionTime, mergeDecisions, readDecisions } from "./decisions";
import { codeDigestsOf, countedAttemptOf, evidenceOf } from "./evidence";
import { MultiKeyIndex } from "./multi-key-index";
import { namesConflict, namesMatch } from "./names-and-ids";

/** Sets a total, accepts the computed one, or with null, undoes either. */
export type Ruling = number | "accepted" | null;

const StoredVerdict = v.object({
  ruling: v.nullable(
    v.union([v.pipe(v.number(), v.check<number>(isPoints)), v.literal("accepted")]),
  ),
  keys: v.array(v.string()),
  name: v.string(),
  /** The digests of some codes of the class. */
  classCodes: v.array(v.string()),
  /** Null if it is unknown what the teacher has seen. */
  evidence: v.nullable(v.array(v.string())),
  attempt: v.string(),
});
const VerdictText = v.pipe(v.string(), v.parseJson(), StoredVerdict);

export type Verdict = v.InferOutput<typeof StoredVerdict> & { id: string; time: number };

/** A class is still recognized if several of its students have replaced their codes. */
const CLASS_CODES_MAX = 8;

const prefixOf = (version: string): string => `${version}.student.`;

function readVerdicts(version: string): Verdict[] {
  const prefix = prefixOf(version);
  return [...readDecisions(prefix)].flatMap(([id, text]) => {
    const { success, output } = v.safeParse(VerdictText, text);
    return success ? { ...output, id, time: decisionTime(prefix + id) } : [];
  });
}

/** True if the teacher has seen all that is now known of the student. */
export function isCurrent({ ruling, evidence, attempt }: Verdict, member: Member): boolean {
  if (evidence === null) return false;
  if (ruling === "accepted" && attempt !== countedAttemptOf(member)) return false;
  return evidenceOf(member).every((fact) => evidence.includes(fact));
}

/** The verdicts on one class, as they were stored when this object was created. */
export class Verdicts {
  readonly versions: readonly string[];
  readonly #byKey: MultiKeyIndex<Verdict>;
  readonly #classCodes: ReadonlySet<string>;

  /** `versions` has the ids of the assignment's versions, each of which stores every verdict. */
  constructor(versions: readonly string[], members: readonly Member[]) {
    this.versions = versions;
    this.#byKey = new MultiKeyIndex(versions.flatMap(readVerdicts), ({ keys }) => keys);
    this.#classCodes = new Set(members.flatMap(codeDigestsOf).sort());
  }

  /** Returns the latest verdict on a student. */
  on(member: Member): Verdict | undefined {
    const own = this.#byKey.find(member.keys).filter((one) => this.#isAbout(one, member));
    return own.sort((a, b) => b.time - a.time)[0];
  }

  /** True if there is a verdict on a student of another class who has one of this student's keys. */
  hasLookalike(member: Member): boolean {
    return this.#byKey.find(member.keys).some((one) => !this.#isAbout(one, member));
  }

  rule(member: Member, ruling: Ruling): void {
    const text = this.#format(member, ruling, evidenceOf(member));
    for (const name of this.#namesFor(member)) decide(name, text);
  }

  /** Stores a ruling that was made at an earlier time. */
  restore(member: Member, ruling: Ruling, evidence: string[] | null, time: number): void {
    const value = this.#format(member, ruling, evidence);
    mergeDecisions(this.#namesFor(member).map((name) => ({ name, value, time })));
  }

  /** An equal key is not enough, because each class may number its students from 1. */
  #isAbout({ name, evidence, classCodes }: Verdict, member: Member): boolean {
    if (codeDigestsOf(member).some((code) => evidence?.includes(code))) return true;
    if (namesMatch(name, member.name)) return true;
    if (namesConflict(name, member.name)) return false;
    return classCodes.some((code) => this.#classCodes.has(code));
  }

  #format(member: Member, ruling: Ruling, evidence: string[] | null): string {
    const verdict: v.InferOutput<typeof StoredVerdict> = {
      ruling,
      keys: [...member.keys],
      name: member.name,
      classCodes: [...this.#classCodes].slice(0, CLASS_CODES_MAX),
      evidence,
      attempt: countedAttemptOf(member),
    };
    return JSON.stringify(verdict);
  }

  /** A verdict replaces the earlier one on the same student. */
  #namesFor(member: Member): string[] {
    const identity = JSON.stringify([member.keys, [...this.#classCodes]]);
    const id = this.on(member)?.id ?? checksum(identity).toString(36);
    return this.versions.map((version) => prefixOf(version) + id);
  }
}
