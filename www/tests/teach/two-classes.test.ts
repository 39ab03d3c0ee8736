// A teacher marks one homework for two classes that number their students from 1, at random. A
// simple model says which total each student must have.
import * as fc from "fast-check";
import { expect, test } from "vitest";

import { appendRows, type Row, rowsOf } from "../../src/teach/marking/find-codes-in-rows";
import { withDistinctNames } from "../../src/teach/marking/same-file-name";
import { finalTotal, type Result } from "../../src/teach/marking/student-results";
import { rememberAssigned } from "../../src/teach/playlist/drafts";
import { defined } from "../support/defined";
import { addFile, codeFor, HOMEWORK, markPage } from "../support/marking-page";
import { sweepOf } from "../support/part";
import { openTab } from "../support/tabs";

const HISTORIES = sweepOf({ short: 10, whole: 100 });
const SEED = Number(process.env["SEED"] ?? 1);

const NAMES = [
  ["Ada Lovelace", "Bob Stone", "Cara Diaz"],
  ["Dev Patel", "Eve Li", "Finn Berg"],
];
/** Every student writes the same answer. */
const TEXT = "Because";

type Pupil = {
  class: number;
  id: string;
  name: string;
  /** The automatic points of each attempt, the latest last. */
  attempts: number[];
  /** The points for the written answer. */
  award?: number;
  /** `seen` is the number of attempts at the time. */
  decision?: { total: number | "accepted"; seen: number };
};

const pupilIndex = fc.nat(NAMES.flat().length - 1);
const actions = fc.oneof(
  fc.record({ do: fc.constant("hand in"), pupil: pupilIndex, points: fc.nat(3) }),
  fc.record({ do: fc.constant("set"), pupil: pupilIndex, points: fc.nat(5) }),
  fc.record({ do: fc.constant("award"), pupil: pupilIndex, points: fc.nat(2) }),
  fc.record({ do: fc.constantFrom("accept", "clear"), pupil: pupilIndex }),
  fc.record({ do: fc.constant("open"), classes: fc.constantFrom([0], [1], [0, 1], [1, 0]) }),
  fc.record({ do: fc.constantFrom("add the lists", "add a refused table", "change computer") }),
);
type Action = typeof actions extends fc.Arbitrary<infer T> ? T : never;

/** The total in the downloads. A second attempt needs a check, and so does one after a set total. */
function expectedTotal({ attempts, award, decision }: Pupil): number | null {
  const isSeen = decision?.seen === attempts.length;
  if (typeof decision?.total === "number") return isSeen ? decision.total : null;
  if (attempts.length > 1 && !isSeen) return null;
  const latest = attempts.at(-1);
  return latest === undefined || award === undefined ? null : latest + award;
}

class Teacher {
  readonly pupils: Pupil[] = NAMES.flatMap((names, at) =>
    names.map((name, index) => ({
      class: at,
      id: String(index + 1),
      name,
      attempts: index === 0 ? [1] : [],
    })),
  );
  #classes = [0];
  #hasLists = false;
  #hasRefusedTable = false;

  get shown(): Pupil[] {
    return this.pupils.filter((pupil) => this.#classes.includes(pupil.class));
  }

  /** Both classes' files have the same names. */
  #rowsOf(classes: readonly number[]): Row[] {
    const files = classes.flatMap((at) => {
      const own = this.pupils.filter((pupil) => pupil.class === at);
      const list = own.map(({ id, name }) => `${id},${name}`);
      const submissions = own.map((pupil, index) => `${list[index]},${codesOf(pupil)}`);
      return [
        rowsOf(["Student id,Name,Text", ...submissions].join("\n"), "export.csv"),
        this.#hasLists ? rowsOf(["Student id,Name", ...list].join("\n"), "list.csv") : [],
      ];
    });
    if (this.#hasRefusedTable)
      files.push(rowsOf("Student id,Name,Student id,Name\n1,Gil,3,Ida\n2,Hal,4,Jo", "list.csv"));
    return files.reduce((rows, added) => appendRows(rows, withDistinctNames(rows, added)));
  }

  page(): ReturnType<typeof markPage> {
    return markPage(this.#rowsOf(this.#classes));
  }

  async act(action: Action): Promise<void> {
    if ("pupil" in action) return this.#actOn(defined(this.pupils[action.pupil]), action);
    if (action.do === "open") this.#classes = [...action.classes];
    else if (action.do === "add the lists") this.#hasLists = true;
    else if (action.do === "add a refused table") this.#hasRefusedTable = true;
    else await this.#changeComputer();
  }

  async #changeComputer(): Promise<void> {
    const file = (await this.page()).save();
    openTab();
    await addFile("marking.json", file);
  }

  async #actOn(pupil: Pupil, action: Extract<Action, { pupil: number }>): Promise<void> {
    if (action.do === "hand in") return void pupil.attempts.push(action.points);
    if (!this.shown.includes(pupil)) this.#classes = [pupil.class];

    const { results, verdicts, gradebook } = await this.page();
    const { member, scored, needsCheck } = resultFor(pupil, results);
    const seen = pupil.attempts.length;
    if (action.do === "set") {
      verdicts.rule(member, action.points);
      pupil.decision = { total: action.points, seen };
    } else if (action.do === "clear") {
      verdicts.rule(member, null);
      delete pupil.decision;
    } else if (action.do === "accept" && needsCheck) {
      verdicts.rule(member, "accepted");
      pupil.decision = { total: "accepted", seen };
    } else if (action.do === "award" && scored) {
      gradebook.award(scored, HOMEWORK.items.length - 1, action.points);
      pupil.award = action.points;
    }
  }
}

function codesOf({ id, name, attempts }: Pupil): string {
  const codes = attempts.map((points, at) =>
    codeFor(HOMEWORK, id, { solved: "abc".slice(0, points), text: TEXT, name, time: at + 1 }),
  );
  return codes.join(" ");
}

const resultFor = ({ name }: Pupil, results: readonly Result[]): Result =>
  defined(results.find(({ member }) => member.name === name));

test(
  "each total follows the teacher's decision on that student and those submissions",
  { timeout: HISTORIES * 2_000 },
  async () => {
    const histories = fc.array(actions, { minLength: 15, maxLength: 25 });
    const property = fc.asyncProperty(histories, async (history) => {
      openTab();
      rememberAssigned(HOMEWORK);
      const teacher = new Teacher();
      for (const action of history) {
        await teacher.act(action);
        const { results } = await teacher.page();
        const totals = results.map((result) => [result.member.name, finalTotal(result)]);
        const expected = teacher.shown.map((pupil) => [pupil.name, expectedTotal(pupil)]);
        expect(totals.sort()).toEqual(expected.sort());
      }
    });
    await fc.assert(property, { numRuns: HISTORIES, seed: SEED });
  },
);
