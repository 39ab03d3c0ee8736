// The marks of a class as rows of a spreadsheet.
import { t } from "../../i18n/t.svelte";
import { labelsOf, roundPoints } from "../playlist/mark-answer";
import type { Cell } from "../../ui/csv-encoding";
import { locateRow } from "./row-statuses";
import type { MarkedItem, MarkedStudent } from "./student-marks";
import { finalTotal, numbersOf, type Result } from "./student-results";
import type { Score } from "./gradebook";

/** The indexes of the items that have marks or written answers. */
export const reportedItems = (students: readonly MarkedStudent[]): number[] =>
  [...(students[0]?.items.keys() ?? [])].filter((index) =>
    students.some(({ items }) => items[index]?.mark !== null || items[index]?.variant?.isOpen),
  );

export const pointsOf = (score: Score | undefined): number | null =>
  typeof score?.points === "number" ? roundPoints(score.points) : null;

/** Returns the answer, the correct answer and the reason. */
function textsOf(item: MarkedItem | undefined): string[] {
  if (!item) return ["", "", ""];
  const { answer, variant, mark } = item;
  const { given, correct } = labelsOf(answer, variant, mark);
  // A written answer is stored in the place of a reason.
  if (variant?.isOpen) return [answer.reason, correct, ""];
  return [given, correct, answer.reason];
}

function rowOf(result: Result, indexes: readonly number[], of: number | null): Cell[] {
  const { member, scored, remarks } = result;
  const itemsIn = (state: Score["state"]): string =>
    numbersOf(scored?.scores ?? [], (score) => score.state === state).join("; ");
  const rows = member.submissions
    .filter(
      ({ owner, status }) =>
        owner === member.student && status !== "listed" && status !== "attachment",
    )
    .map(({ row }) => row);
  return [
    ...[member.id, member.name, finalTotal(result), scored?.of ?? of],
    ...indexes.map((index) => pointsOf(scored?.scores[index])),
    ...indexes.flatMap((index) => textsOf(scored?.items[index])),
    ...[
      remarks.join(" "),
      itemsIn("unanswered"),
      itemsIn("pending"),
      [...new Set(rows.map(locateRow))].join("; "),
    ],
  ];
}

/** The students without a code come last. Their totals are empty, for the teacher to decide. */
export function reportOf(results: readonly Result[]): Cell[][] {
  const students = results.flatMap(({ scored }) => scored ?? []);
  const indexes = reportedItems(students);
  const column = (field: "points" | "given" | "correct" | "reason", index: number): string =>
    t(`mark.column.${field}`, { number: index + 1 });
  const head = [
    ...[t("assignment.id"), t("assignment.name"), t("mark.total"), t("mark.of")],
    ...indexes.map((index) => column("points", index)),
    ...indexes.flatMap((index) =>
      (["given", "correct", "reason"] as const).map((field) => column(field, index)),
    ),
    ...[t("mark.remarks"), t("mark.unanswered"), t("mark.pending"), t("rows.place")],
  ];

  const sorted = [...results].sort((a, b) => Number(!a.scored) - Number(!b.scored));
  return [head, ...sorted.map((result) => rowOf(result, indexes, students[0]?.of ?? null))];
}
