// Generated classes: each student appears once, and no hand-in lowers a classmate's mark.
import fc from "fast-check";
import { expect, test } from "vitest";

import { ledgerOf } from "../src/teach/marking/class-ledger";
import { type Member, membersOf } from "../src/teach/marking/class-members";
import { nameOrders, namesMatch } from "../src/teach/marking/names-and-ids";
import { markStudent } from "../src/teach/marking/student-marks";
import { type HandIn, normalizeId } from "../src/teach/playlist/hand-in-code";
import type { Question } from "../src/teach/playlist/variant-solver";
import { defined } from "./support/defined";
import {
  classes,
  type Plan,
  type Pupil,
  pupilsOf,
  QUESTIONS,
  rowsOfClass,
} from "./support/generated-class";

const CLASSES = Number(process.env["CLASSES"] ?? 200);

const QUESTION = { isCorrect: (choice: string): boolean => choice === "right" } as Question;
const VARIANT = { version: "v", questions: Array<Question>(QUESTIONS).fill(QUESTION) };

const markOf = (codes: readonly HandIn[]) =>
  codes.length > 0 ? markStudent(codes, [VARIANT]).items[0]?.mark : null;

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
  const own = markOf(pupil.code ? [pupil.code] : []);
  const mark = markOf(member.codes);
  if (mark === own) {
    const hasOtherId = pupil.code !== null && pupil.code.student !== normalizeId(pupil.id);
    if (hasOtherId) expect(member.needsCheck, `${pupil.id} has a remark`).toBe(true);
    return;
  }

  // The page may be unable to give a student the mark, but it never keeps quiet about that.
  const isExcused =
    isIndistinct(plan, pupils, pupil) || (mark === null && seemsCopied(pupils, pupil));
  expect(isExcused, `${pupil.id} has ${mark} instead of ${own}`).toBe(true);
  expect(member.needsCheck, `${pupil.id} has a remark`).toBe(true);
}

test(
  "each student appears once, with the mark for the student's own hand-in",
  { timeout: CLASSES * 300 },
  async () => {
    const property = fc.asyncProperty(classes, async (plan) => {
      const pupils = pupilsOf(plan);
      fc.pre(pupils.some(({ code }) => code !== null));
      const members = membersOf(ledgerOf(await rowsOfClass(plan, pupils)), "abc");

      expect(members.map(({ id }) => id).sort()).toEqual(pupils.map(({ id }) => id).sort());
      for (const pupil of pupils) {
        const member = defined(members.find(({ id }) => id === pupil.id));
        expect(member.name).toBe(pupil.name);
        expectOwnMark(plan, pupils, pupil, member);
      }
    });
    await fc.assert(property, { numRuns: CLASSES, seed: Number(process.env["SEED"] ?? 1) });
  },
);
