// The parts of a lesson: the milestones of its run that have a section of text.
import type { Milestone } from "../core/types";
import type { LabApi } from "../model/api";
import type { Practice } from "./practice";
import { type LessonText, sectionOf } from "./text";

/** The branch that holds the lesson's script. */
export const LESSON_BRANCH = 0;
export const PRACTICE = "practice";

type Located = { name: string; position: number };
/** `known` is the position at which the answer becomes visible. */
export type Question = Located & { is: "question"; line: string; known: number };
export type Task = Located & { is: "task"; predicate: string };
export type Part = (Located & { is: "mark" }) | Question | Task;

/** Returns the parts in order. `length` is the number of steps in the run. */
export const partsOf = (
  milestones: readonly Milestone[],
  length: number,
  text: LessonText,
): Part[] => {
  const all: Part[] = [
    { name: "start", position: 0, is: "mark" },
    ...milestones,
    { name: "end", position: length, is: "mark" },
  ];
  return all.filter(({ name }) => sectionOf(text, name));
};

/** Opens a practice run at its question. Returns null if the simulator rejects the script. */
export const openPractice = async (
  lab: LabApi,
  { setup, script, line }: Practice,
): Promise<Question | null> => {
  // The length of the set-up alone is the position of the question.
  if (!(await lab.openPlayed(setup, Infinity))) return null;
  const position = lab.preparedSteps;
  if (!(await lab.openPlayed(script, position))) return null;
  return { name: PRACTICE, is: "question", position, line, known: lab.preparedSteps };
};
