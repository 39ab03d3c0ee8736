// Lists what each row hands in, and finds the student who sent it.
import { checksum } from "../../engine/model/storage/checksum";
import { groupBy } from "../../engine/model/group-by";
import type { HandIn } from "../playlist/hand-in-code";
import { expectedIdsOf, newStudent, type Roster, type Student } from "./class-roster";
import type { Person } from "./class-sources";
import { type Claim, claimOf, type Code, codesOf, isLink, type Row } from "./find-codes-in-rows";
import { MultiKeyIndex } from "./multi-key-index";
import { idKey, nameKey, nameOrders, namesConflict } from "./names-and-ids";
import type { Status } from "./row-statuses";
import { idCandidates } from "./student-from-label";
import { attemptOf } from "./table-columns";

/** One code in a row, or a row without a readable code. */
export type Submission = {
  /** Identifies the submission in the browser's storage, whichever other sources there are. */
  key: string;
  /** The key in releases up to 0.7.0, which did not distinguish a sender's rows without a code. */
  releasedKey: string;
  /** Equal for equal codes. Without a code, it stands for the row. */
  digest: string;
  row: Row;
  code: Code | null;
  /** The student in the code, with the id as the row spells it. */
  claim: Claim | null;
  /** True if the row names the sender. Otherwise only the code does. */
  isVerified: boolean;
  /** The key of the sender's description in this row. */
  senderKey: string;
  sender: Student | null;
  /** The sender, unless the teacher has reassigned the submission. */
  owner: Student | null;
  isReassigned: boolean;
  /** True if the code has another id than the one that its owner should type. */
  hasWrongId: boolean;
  status: Status;
  /** The other rows that explain the status, such as the original of a copy. */
  related: Row[];
  /** The number of the attempt, if the row's table has a column for it. */
  attempt: number | undefined;
};

export const handInOf = ({ code }: Submission): HandIn | null =>
  code?.is === "hand-in" ? code.code : null;

/** Returns a key for each person. Only those whom their source does not distinguish get their place. */
export function keysOfPeople({ sources }: Roster): Map<Person, string> {
  const keyOf = ({ id, name, account }: Person): string =>
    id ? `id ${idKey(id)}` : `name ${nameKey(name)} ${account}`;
  const keys = new Map<Person, string>();
  for (const { people } of sources) {
    for (const [key, same] of groupBy(people, keyOf)) {
      for (const person of same) {
        const { file = "", line = null } = person.rows[0] ?? {};
        keys.set(person, same.length === 1 ? key : `${key} ${file} ${line}`);
      }
    }
  }
  return keys;
}

function failureOf({ findings }: Row): Status {
  for (const finding of findings) {
    if (
      finding.is !== "hand-in" &&
      finding.is !== "sheet" &&
      finding.is !== "playlist" &&
      finding.is !== "exercise"
    )
      return finding.is;
  }
  return "none";
}

const digestOf = (content: unknown): string => checksum(JSON.stringify(content)).toString(36);

function submissionsOf(
  row: Row,
  personKey: string | undefined,
  sender: Student | null,
  heading: Row | null,
): Submission[] {
  const codes = codesOf(row);
  // Text that names no student is not a submission, and neither is the assignment itself.
  if (codes.length === 0 && personKey === undefined && row.findings.every(isLink)) return [];

  return (codes.length > 0 ? codes : [null]).map((code) => {
    const typed = code && claimOf(code);
    const spelled = typed && idCandidates(row.label).find((id) => idKey(id) === idKey(typed.id));
    const senderKey =
      personKey ?? `code ${idKey(typed?.id ?? row.label)} ${nameKey(typed?.name ?? "")}`;
    const digest = digestOf(code?.code ?? [row.file, row.label, row.findings]);
    return {
      key: `${digest} ${senderKey}`,
      releasedKey: `${digestOf(code?.code ?? row.findings)} ${senderKey}`,
      digest,
      row,
      code,
      claim: typed && { ...typed, id: spelled ?? typed.id },
      isVerified: personKey !== undefined,
      senderKey,
      sender,
      owner: sender,
      isReassigned: false,
      hasWrongId: false,
      status: code ? "read" : failureOf(row),
      related: [],
      attempt: attemptOf(row, heading),
    };
  });
}

const only = <T>(values: readonly T[]): T | undefined =>
  values.length === 1 ? values[0] : undefined;

/** Finds the senders of the codes whose rows name no student. Returns those who are in no source. */
function findSendersOfBareCodes(
  submissions: readonly Submission[],
  listed: readonly Student[],
): Student[] {
  const typedIds = new Map<Student, string>();
  const byId = new MultiKeyIndex(listed, (one) => [...expectedIdsOf(one), typedIds.get(one) ?? ""]);
  const byName = new MultiKeyIndex(listed, ({ name }) => nameOrders(name));
  const byCode = new MultiKeyIndex(
    submissions.filter(({ sender }) => sender),
    ({ code }) => [JSON.stringify(code)],
  );

  function findSender({ row, code }: Submission, { id, name }: Claim): Student | undefined {
    const sameId = byId.find([idKey(id)]);
    const agreeing = only(sameId.filter((one) => !namesConflict(one.name, name)));
    // An id is more often mistyped than a name, but a name can be a nickname.
    const listedStudent =
      only(byName.find(nameOrders(name))) ?? only(sameId.filter((one) => one.id !== ""));
    const holder = row.label === "" ? byCode.find([JSON.stringify(code)])[0]?.sender : undefined;
    return agreeing ?? listedStudent ?? holder ?? undefined;
  }

  // A code without a name may belong to any student with its id, so it waits for the others.
  const bare = submissions
    .filter(({ isVerified }) => !isVerified)
    .sort(
      (a, b) => Number(!a.claim?.name) - Number(!b.claim?.name) || a.key.localeCompare(b.key, "en"),
    );
  const unlisted = new Map<string, Student>();
  for (const submission of bare) {
    const { claim, senderKey } = submission;
    if (!claim) continue;
    let sender = unlisted.get(senderKey) ?? findSender(submission, claim);
    if (!sender) {
      sender = newStudent(claim.name);
      unlisted.set(senderKey, sender);
      typedIds.set(sender, idKey(claim.id));
      byId.add(sender);
    }
    submission.sender = sender;
    submission.owner = sender;
  }
  return [...unlisted.values()];
}

/** Returns the submissions in the order of the rows, and the students including the unlisted ones. */
export function collectSubmissions(
  rows: readonly Row[],
  roster: Roster,
  keys: ReadonlyMap<Person, string>,
): { submissions: Submission[]; students: Student[] } {
  const people = new Map(
    [...keys.keys()].flatMap((person) => person.rows.map((row) => [row, person] as const)),
  );
  const senders = new Map(
    roster.students.flatMap((student) =>
      student.people.map((person) => [person, student] as const),
    ),
  );

  const headings = new Map(
    roster.sources.flatMap(({ heading, people }) => people.map((one) => [one, heading] as const)),
  );

  const submissions = rows.flatMap((row) => {
    const person = people.get(row);
    if (!person) return submissionsOf(row, undefined, null, null);
    const sender = senders.get(person) ?? null;
    return submissionsOf(row, keys.get(person), sender, headings.get(person) ?? null);
  });
  const unlisted = findSendersOfBareCodes(submissions, roster.students);
  return { submissions, students: [...roster.students, ...unlisted] };
}
