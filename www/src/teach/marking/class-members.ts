// The students of one assignment, each with the attempt that counts and the remarks on it.
import { groupBy } from "../../engine/model/group-by";
import { t } from "../../i18n/t.svelte";
import type { HandIn } from "../playlist/hand-in-code";
import type { Ledger } from "./class-ledger";
import type { Student } from "./class-roster";
import { disagrees, isCounted } from "./credit-codes";
import { assignmentOf, exportOf, type Row } from "./find-codes-in-rows";
import { MultiKeyIndex } from "./multi-key-index";
import { idKey, nameOrders, namesConflict } from "./names-and-ids";
import { joinCodes } from "./released-codes";
import { describeRow, describeRows, explainStatus } from "./row-statuses";
import { handInOf, type Submission } from "./submissions";

export type Member = {
  student: Student;
  /** Each key is unique on the page. The teacher's decisions refer to the student by these. */
  keys: readonly string[];
  /** The listed id. Without one, it is the id in the student's code, unless that is in doubt. */
  id: string;
  name: string;
  /** The attempt that counts. Its id selects the variants. */
  code: HandIn | null;
  /** What the student has sent, has been given, or may have sent. */
  submissions: Submission[];
  remarks: string[];
  /** What the teacher is asked to judge, in words that depend on no language and no row's place. */
  doubts: string[];
};

type Remark = { text: string; doubt: string | null };

export const labelOf = ({ id, name }: { id: string; name: string }): string =>
  `${id} ${name}`.trim();

/** True for a code that another code of the same student replaces. */
export const isOtherAttempt = ({ status }: Submission): boolean =>
  status === "earlier" || status === "undated" || status === "unused";

const warning = (doubt: string, text: string): Remark => ({ text, doubt });
const note = (text: string): Remark => ({ text, doubt: null });

/** Leaves out other assignments' codes, and the exports that have only those. */
function submissionsFor({ submissions }: Ledger, versions: readonly string[]): Submission[] {
  const isOwn = ({ code }: Submission): boolean =>
    code !== null && versions.includes(assignmentOf(code));
  return [...groupBy(submissions, ({ row }) => exportOf(row)).values()].flatMap((all) => {
    if (!all.some(isOwn) && all.some(({ code }) => code !== null)) return [];
    return all.flatMap((one): Submission[] => {
      if (one.code === null || isOwn(one)) return [one];
      return one.isVerified
        ? [{ ...one, code: null, claim: null, owner: one.sender, status: "none" }]
        : [];
    });
  });
}

function remarksOn(student: Student, one: Submission): Remark[] {
  const { status, owner, claim, related, digest } = one;
  const row = describeRow(one.row);
  if (one.isReassigned && owner !== student) {
    if (one.sender !== student) return [];
    return [
      note(
        owner ? t("mark.movedTo", { row, student: labelOf(owner) }) : t("mark.excluded", { row }),
      ),
    ];
  }
  if (!owner || owner !== student || ["none", "listed", "attachment", "repeated"].includes(status))
    return [];
  if (isOtherAttempt(one)) return [];
  if (!isCounted(one))
    return [
      warning(
        `${status} ${digest}`,
        t("mark.absence", { status: t(`rows.${status}`), about: explainStatus(status, related) }),
      ),
    ];

  const remarks: Remark[] = [];
  if (one.isReassigned) remarks.push(note(t("mark.movedHere", { row })));
  else if (claim && disagrees(one))
    remarks.push(
      warning(`mismatch ${digest}`, t("mark.mismatch", { row, student: labelOf(claim) })),
    );
  if (related.length > 0) {
    const text = t(status === "shared" ? "mark.shared" : "mark.copied", {
      rows: describeRows(related),
    });
    // Each further copy is a new doubt.
    const copies = related.map((_, index) => warning(`copy ${index} of ${digest}`, text));
    remarks.push(...(one.isReassigned ? [note(text)] : copies));
  }
  return remarks;
}

/** Reports the rows that the sources did not tie to this student, until the teacher has decided. */
function remarksOnMatching(student: Student, submissions: readonly Submission[]): Remark[] {
  const undecided = (rows: readonly Row[]): string[] =>
    describeRows(
      submissions
        .filter((one) => !one.isReassigned && one.status !== "listed" && rows.includes(one.row))
        .map(({ row }) => row),
    );
  const inferred = undecided(student.inferred);
  const hasCode = submissions.some((one) => one.owner === student && isCounted(one));
  const doubtful = hasCode ? [] : undecided(student.doubtful);

  const remarks: Remark[] = [];
  if (inferred.length > 0)
    remarks.push(warning("inferred", t("mark.inferred", { rows: inferred })));
  if (doubtful.length > 0)
    remarks.push(warning("doubtful", t("mark.doubtful", { rows: doubtful })));
  return remarks;
}

const shareSource = (a: Student, b: Student): boolean =>
  a.sources.some((source) => b.sources.includes(source));

/** True if the teacher has found that an unlisted student is another one under a different name. */
function isAbsorbed(student: Student, submissions: readonly Submission[]): boolean {
  const isSameStudent = ({ owner }: Submission): boolean =>
    owner !== null && owner !== student && !shareSource(owner, student);
  const isListed = student.id !== "" && student.sources.some(({ is }) => is === "table");
  const sent = submissions.filter(({ status }) => status !== "attachment");
  return (
    !isListed &&
    sent.length > 0 &&
    sent.every((one) => one.sender === student && isSameStudent(one))
  );
}

function addRemarks(member: Member, remarks: readonly Remark[]): void {
  member.remarks = [...new Set([...member.remarks, ...remarks.map(({ text }) => text)])];
  member.doubts.push(...remarks.flatMap(({ doubt }) => doubt ?? []));
}

function memberOf(student: Student, keys: readonly string[], submissions: Submission[]): Member {
  const counted = submissions.filter((one) => one.owner === student && isCounted(one));
  const claim = counted[0]?.claim;
  const member: Member = {
    student,
    keys,
    id: student.id || (claim?.id ?? ""),
    name: student.name || (claim?.name ?? ""),
    code: joinCodes(counted.flatMap((one) => handInOf(one) ?? [])),
    submissions,
    remarks: [],
    doubts: [],
  };

  addRemarks(
    member,
    submissions.flatMap((one) => remarksOn(student, one)),
  );
  addRemarks(member, remarksOnMatching(student, submissions));

  // The remark on another attempt has its points, and so is added after marking.
  const isOwnAttempt = (one: Submission): boolean => one.owner === student && isOtherAttempt(one);
  const isChosen = counted.some(({ isReassigned, sender }) => isReassigned && sender === student);
  if (!isChosen && submissions.some(isOwnAttempt)) member.doubts.push("attempts");
  return member;
}

/** Reports a student's codes for other tables, if one of them could be meant for this table. */
function remarksOnOtherCodes(
  member: Member,
  owned: readonly Submission[],
  ledger: Ledger,
  versions: readonly string[],
): Remark[] {
  return owned.flatMap(({ code, row, digest }) => {
    if (!code || versions.includes(assignmentOf(code))) return [];
    const isKnown = code.is === "sheet" || ledger.assignments.flat().includes(assignmentOf(code));
    if (isKnown && member.code) return [];
    return warning(
      `elsewhere ${digest}`,
      t(isKnown ? "mark.otherTable" : "mark.unknownVersion", { row: describeRow(row) }),
    );
  });
}

/** An import goes by the id, so a typed id that may be a classmate's is not reported as the student's. */
function checkIds(members: readonly Member[]): void {
  const byId = groupBy(members, ({ id }) => idKey(id));
  const byName = new MultiKeyIndex(members, ({ name }) => nameOrders(name));
  for (const member of members) {
    const { id, student, code } = member;
    if (id === "") continue;
    const sameId = byId.get(idKey(id)) ?? [];

    if (student.id !== "") {
      const others = sameId.filter((other) => other !== member && other.student.id === id);
      // Each class's list is imported by itself, so two lists may use the same id.
      const isInOneSource = others.some((other) => shareSource(student, other.student));
      const text = t("mark.sameId");
      if (others.length > 0)
        addRemarks(member, [isInOneSource ? warning("same id", text) : note(text)]);
      continue;
    }
    const typedName = code?.name ?? "";
    const namesClassmate =
      namesConflict(typedName, member.name) && byName.find(nameOrders(typedName)).length > 0;
    if (sameId.length > 1 || namesClassmate) {
      member.id = "";
      addRemarks(member, [warning("uncertain id", t("mark.uncertainId", { id }))]);
    }
  }
}

/** Returns the students by id, those without one last. */
export function membersOf(ledger: Ledger, versions: readonly string[]): Member[] {
  const submissions = submissionsFor(ledger, versions);
  const byRow = new Map<Row, Student[]>();
  for (const student of ledger.students.keys()) {
    for (const row of student.doubtful) byRow.set(row, [...(byRow.get(row) ?? []), student]);
  }
  const byStudent = new Map(
    [...ledger.students.keys()].map((student) => [student, [] as Submission[]]),
  );
  for (const one of submissions) {
    for (const student of new Set([one.sender, one.owner, ...(byRow.get(one.row) ?? [])])) {
      if (student) byStudent.get(student)?.push(one);
    }
  }

  const members: Member[] = [];
  for (const [student, own] of byStudent) {
    if (own.length === 0 || isAbsorbed(student, own)) continue;
    const member = memberOf(student, ledger.students.get(student) ?? [], own);
    const owned = ledger.submissions.filter(({ owner }) => owner === student);
    addRemarks(member, remarksOnOtherCodes(member, owned, ledger, versions));
    if (!member.code && member.remarks.length === 0) addRemarks(member, [note(t("mark.noCode"))]);
    if (ledger.hasClassList && student.sources.every(({ is }) => is !== "table"))
      addRemarks(member, [warning("unlisted", t("mark.unlisted"))]);
    members.push(member);
  }
  checkIds(members);

  const { compare } = new Intl.Collator("en", { numeric: true });
  return members.sort(
    (a, b) => Number(!a.id) - Number(!b.id) || compare(a.id, b.id) || compare(a.name, b.name),
  );
}
