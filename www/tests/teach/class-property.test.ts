// Generated classes: each student appears once, and no hand-in lowers a classmate's mark.
import * as fc from "fast-check";
import { expect, test } from "vitest";

import { ledgerOf } from "../../src/teach/marking/class-ledger";
import { type Member, membersOf } from "../../src/teach/marking/class-members";
import { nameOrders, namesMatch } from "../../src/teach/marking/names-and-ids";
import { markStudent } from "../../src/teach/marking/student-marks";
import { type HandIn, normalizeId } from "../../src/teach/playlist/hand-in-code";
import type { Question } from "../../src/teach/playlist/variant-solver";
import type { Playlist } from "../../src/teach/playlist/playlist-format";
import { storedKey } from "../../src/teach/playlist/withheld-results-key";
import { defined } from "../support/defined";
import {
  classes,
  type Plan,
  type Pupil,
  pupilsOf,
  QUESTIONS,
  rowsOfClass,
} from "../support/generated-class";
import { assignVersions, attempts, edits } from "../support/generated-history";
import { addFile, codeFor, markPage } from "../support/marking-page";
import { sweepOf } from "../support/part";
import { openTab } from "../support/tabs";

const CLASSES = Number(process.env["CLASSES"] ?? sweepOf({ short: 40, whole: 200 }));
const SEED = Number(process.env["SEED"] ?? 1);

const QUESTION = { isCorrect: (choice: string): boolean => choice === "right" } as Question;
const VARIANT = { version: "v", questions: Array<Question>(QUESTIONS).fill(QUESTION) };

const markOf = (code: HandIn | null) => code && markStudent(code, [VARIANT]).items[0]?.mark;

/** An export without ids cannot tell students with one name apart. Canvas also reorders names. */
function isIndistinct(plan: Plan, pupils: readonly Pupil[], pupil: Pupil): boolean {
  const others = pupils.filter((other) => other !== pupil);
  if (plan.export === "Moodle") return others.some(({ name }) => name === pupil.name);
  return (
    plan.export === "Canvas" &&
    others.some(({ name }) => nameOrders(name).includes(defined(nameOrders(pupil.name)[0])))
  );
}

/**
 * True if a classmate has handed in the same code, and it is not the student's own work. Own work
 * looks the same if it has a classmate's id, and no name that tells the two apart.
 */
function seemsCopied(pupils: readonly Pupil[], pupil: Pupil): boolean {
  const { code, author } = pupil;
  if (!code || !pupils.some((other) => other !== pupil && other.code === code)) return false;
  if (pupils[author] !== pupil) return true;
  const named = pupils.find(({ id }) => normalizeId(id) === code.student);
  return (
    named !== undefined &&
    named !== pupil &&
    (code.name === "" || namesMatch(code.name, named.name))
  );
}

function expectOwnMark(plan: Plan, pupils: readonly Pupil[], pupil: Pupil, member: Member): void {
  const own = markOf(pupil.code);
  const mark = markOf(member.code);
  if (mark === own) {
    const hasOtherId = pupil.code !== null && pupil.code.student !== normalizeId(pupil.id);
    if (hasOtherId) expect(member.doubts, `${pupil.id} has a remark`).not.toEqual([]);
    return;
  }

  // The page may be unable to give a student the mark, but it never keeps quiet about that.
  const isExcused =
    isIndistinct(plan, pupils, pupil) || (mark === null && seemsCopied(pupils, pupil));
  expect(isExcused, `${pupil.id} has ${mark} instead of ${own}`).toBe(true);
  expect(member.doubts, `${pupil.id} has a remark`).not.toEqual([]);
}

test(
  "each student appears once, with the mark for the student's own hand-in",
  { timeout: CLASSES * 300 },
  async () => {
    const property = fc.property(classes, async (plan) => {
      const pupils = pupilsOf(plan);
      fc.pre(pupils.some(({ code }) => code !== null));
      const members = membersOf(ledgerOf(await rowsOfClass(plan, pupils)), ["abc"]);

      expect(members.map(({ id }) => id).sort()).toEqual(pupils.map(({ id }) => id).sort());
      for (const pupil of pupils) {
        const member = defined(members.find(({ id }) => id === pupil.id));
        expect(member.name).toBe(pupil.name);
        expectOwnMark(plan, pupils, pupil, member);
      }
    });
    await fc.assert(property, { numRuns: CLASSES, seed: SEED });
  },
);

/** The teacher gives each written answer one point. */
function pointsFor(
  { items }: Playlist,
  { solved, text }: { solved: string; text: string },
): number {
  let points = 0;
  for (const item of items) {
    if (item.is === "problem" && solved.includes(item.id)) points += item.points ?? 1;
    if (item.is === "question" && text !== "") points += 1;
  }
  return points;
}

test(
  "each total is that of the latest attempt, after edits and on another computer",
  { timeout: CLASSES * 300 },
  async () => {
    const histories = fc.array(attempts, { minLength: 8, maxLength: 8 });
    const property = fc.property(classes, edits, histories, async (plan, changes, work) => {
      openTab();
      const versions = assignVersions(changes);
      const expected: Record<string, number> = {};
      const pupils = pupilsOf(plan).map((pupil, at) => {
        const codes = defined(work[at]).map(({ version, place, ...answers }, time) => {
          const playlist = defined(versions[version % versions.length]);
          expected[pupil.id] = pointsFor(playlist, answers);
          return { place, code: codeFor(playlist, pupil.id, { ...answers, time: time + 1 }) };
        });
        codes.sort((a, b) => a.place - b.place);
        return { ...pupil, text: codes.map(({ code }) => code).join(" ") };
      });

      const rows = await rowsOfClass(plan, pupils);
      const { assignments, results, gradebook, save } = await markPage(rows);
      expect(assignments).toHaveLength(1);
      for (const scored of results.flatMap((result) => result.scored ?? [])) {
        const column = scored.scores.findIndex(({ state }) => state === "pending");
        if (column >= 0) gradebook.award(scored, column, 1);
      }
      expect((await markPage(rows)).totals).toEqual(expected);

      const file = save();
      openTab();
      expect((await markPage(await addFile("marking.json", file))).totals).toEqual(expected);
      for (const { withheld } of versions)
        if (withheld) expect(storedKey("teacher", withheld)).not.toBeNull();
    });
    await fc.assert(property, { numRuns: Math.ceil(CLASSES / 4), seed: SEED });
  },
);
