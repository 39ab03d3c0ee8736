// The parts of a lesson: the moments of its run that have words, and the question of its practice.
import type { Milestone } from "../core/types";
import type { LabApi } from "../model/api";
import type { Practice } from "./practice";
import { type LessonText, sectionOf } from "./text";

/** The way of a lesson is the first branch of its run. */
export const WAY = 0;
export const PRACTICE = "practice";

type Placed = { name: string; position: number };
/** `known`: where the answer shows. */
export type Question = Placed & { is: "question"; line: string; known: number };
export type Task = Placed & { is: "task"; predicate: string };
export type Part = (Placed & { is: "mark" }) | Question | Task;

/** In the order of the run; `length` is how many steps it has. */
export const partsOf = (milestones: readonly Milestone[], length: number, text: LessonText): Part[] => {
  const all: Part[] = [{ name: "start", position: 0, is: "mark" }, ...milestones, { name: "end", position: length, is: "mark" }];
  return all.filter(({ name }) => sectionOf(text, name));
};

/** Opens a practice at its question; null if the core refuses it. Where that is, the script without what follows tells. */
export const openPractice = async (lab: LabApi, { asked, shown, line }: Practice): Promise<Question | null> => {
  if (!(await lab.openPlayed(asked, Infinity))) return null;
  const position = lab.way;
  if (!(await lab.openPlayed(shown, position))) return null;
  return { name: PRACTICE, is: "question", position, line, known: lab.way };
};
