// The generated problems on the topics of the one-hour route. They come in rounds: the first ends
// the hour, and the next is the review after it.
import { answeredHourProblems, saveHourProblem } from "../lesson/saved-progress";

export const ROUND_LENGTH = 5;

/** Stands for the problems among the stops of the route. */
export const PROBLEMS_ID = "problems";
export const PROBLEMS_ADDRESS = "#/learn/practice/hour";

type Problem = { topic: string; seed: number };

const nameOf = ({ topic, seed }: Problem): string => `${topic}/${seed}`;

export const hasFinishedRound = (): boolean => answeredHourProblems().length >= ROUND_LENGTH;

/** A problem's number in its round, from 1. A skipped problem leaves its number to the next one. */
export function numberInRound(problem: Problem): number {
  const answered = answeredHourProblems();
  const index = answered.indexOf(nameOf(problem));
  return ((index < 0 ? answered.length : index) % ROUND_LENGTH) + 1;
}

export const recordHourProblem = (problem: Problem): void => saveHourProblem(nameOf(problem));
