// The steps of the marking page, without its components.
import { findAssignments, versionIds } from "../../src/teach/marking/assignments";
import { ledgerOf } from "../../src/teach/marking/class-ledger";
import { membersOf } from "../../src/teach/marking/class-members";
import type { Row } from "../../src/teach/marking/find-codes-in-rows";
import { Gradebook } from "../../src/teach/marking/gradebook";
import { formatMarking, restoreMarking } from "../../src/teach/marking/marking-file";
import { readSubmissions } from "../../src/teach/marking/read-submissions";
import { loadReassignments } from "../../src/teach/marking/reassignments";
import { convertReleasedVerdicts } from "../../src/teach/marking/released-verdicts";
import { markMember, resultOf } from "../../src/teach/marking/student-results";
import { Verdicts } from "../../src/teach/marking/verdicts";
import { encodeHandIn, type HandIn } from "../../src/teach/playlist/hand-in-code";
import { idOf, type Item, type Playlist } from "../../src/teach/playlist/playlist-format";
import type { Question, VariantSolver } from "../../src/teach/playlist/variant-solver";
import { defined } from "./defined";

type Solver = Pick<VariantSolver, "variantsOf">;

export const problem = (id: string): Item => ({ is: "problem", id, seed: 1 });

export const HOMEWORK: Playlist = {
  use: "assignment",
  title: "Homework 1",
  items: [
    ...["a", "b", "c"].map(problem),
    { is: "question", title: "Why?", points: 2, notes: "Model" },
  ],
};

/** The correct answer to a problem is its id. */
const FAKE_SOLVER: Solver = {
  variantsOf: async ({ items }) =>
    items.map((item) => {
      if (item.is !== "problem") return { version: "", questions: [], isOpen: true };
      const question = {
        isCorrect: (choice: string) => choice === item.id,
        label: (choice: string) => choice,
      } as Question;
      return { version: item.id, questions: [question] };
    }),
};

/** `solved` has the ids of the problems with a correct answer. */
type Work = Partial<HandIn> & { solved: string; text?: string };

export function codeFor(
  playlist: Playlist,
  student: string,
  { solved, text = "", ...fields }: Work,
): string {
  const answers = playlist.items.map((item) =>
    item.is === "problem"
      ? { version: item.id, choices: [solved.includes(item.id) ? item.id : "wrong"], reason: "" }
      : { version: "", choices: [], reason: text },
  );
  return encodeHandIn({
    assignment: idOf(playlist),
    release: "",
    student,
    name: "",
    answers,
    ...fields,
  });
}

export async function addFile(name: string, content: BlobPart): Promise<Row[]> {
  const { rows, markings } = await readSubmissions([new File([content], name)]);
  for (const marking of markings) restoreMarking(marking);
  return rows;
}

/** Marks the first table. */
export async function markPage(rows: readonly Row[], solver = FAKE_SOLVER) {
  const assignments = findAssignments(rows);
  const assignment = defined(assignments[0]);
  const ledger = ledgerOf(rows, loadReassignments(), assignments.map(versionIds));
  const gradebook = new Gradebook(...assignment.map(({ playlist }) => playlist));

  const members = membersOf(ledger, versionIds(assignment));
  convertReleasedVerdicts(gradebook.versions, members);
  const verdicts = new Verdicts(gradebook.versions, members);

  const results = [];
  for (const member of members) {
    const marked = await markMember(member, assignment, solver);
    results.push(resultOf(marked, gradebook, verdicts.on(member)));
  }
  const totals = Object.fromEntries(results.map(({ member, total }) => [member.id, total]));
  const save = (): string => formatMarking(assignments, ledger);
  return { assignments, assignment, ledger, gradebook, verdicts, results, totals, save };
}
