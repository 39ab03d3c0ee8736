// Plays the scripted attempts at a lesson's tasks, turn by turn as the page does.
import { isTimed } from "../src/course/clips/clip-playback.svelte";
import { TaskAttempt, type Outcome } from "../src/course/lesson/task-attempt.svelte";
import { settingAt } from "../src/course/lesson/layout";
import { ClipPlayer } from "../src/course/lesson/clip-player.svelte";
import { LESSON_BRANCH, type LessonContent, type Task } from "../src/course/lesson/steps";
import { type Section, sectionOf } from "../src/course/lesson/parse-text";
import type { LabApi } from "../src/engine/model/api";
import { uncaptioned } from "./check-playback";
import { filmExcerpt } from "./film-excerpt";

const WRONG_ATTEMPTS_MIN = 2;
const TURN_MAX_MS = 30_000;
export const SOLVED = "solved";

/** One entry of `attempts.md`. A move is a script action, `offer NAME` or `wait`. */
export type ScriptedAttempt = { task: string; expected: string; moves: string[] };

export function parseAttempts(file: string): ScriptedAttempt[] {
  return file
    .split(/^## /m)
    .slice(1)
    .map((entry) => {
      const [head = "", ...lines] = entry.split("\n").map((line) => line.trim());
      const [task = "", expected = ""] = head.split(/[ :]+/);
      return { task, expected, moves: lines.filter((line) => !/^(#|<!--|$)/.test(line)) };
    });
}

/** Waits for a command, and jumps to the end of everything that it plays. */
export async function withoutPlayback(
  player: ClipPlayer,
  command: Promise<unknown>,
  finish = (): void => player.finish(),
): Promise<void> {
  let isDone = false;
  const done = command.finally(() => (isDone = true));
  while (!isDone || player.busy) {
    if (player.busy) finish();
    await new Promise(setImmediate);
  }
  await done;
}

const nameOf = (outcome: Outcome | null): string =>
  outcome === null ? "nothing" : outcome.is === SOLVED ? SOLVED : outcome.name;

/** Plays an attempt, and returns the outcome after each move. */
async function playAttempt(
  lab: LabApi,
  attempt: TaskAttempt,
  player: ClipPlayer,
  moves: readonly string[],
): Promise<string[]> {
  const outcomes: string[] = [];
  const { offers, wait_us } = attempt.section;
  await withoutPlayback(player, attempt.start());
  for (const move of moves) {
    if (attempt.isOver) break;
    const offer = /^offer (\S+)$/.exec(move)?.[1];
    if (offer ? !offers.has(offer) : move === "wait" && wait_us === 0) {
      throw new Error(`"${move}": the task has no such button`);
    }
    if (!offer && move !== "wait") await lab.edits.act(move);
    const turn = offer ? attempt.offer(offer) : move === "wait" ? attempt.wait() : attempt.sync();
    await withoutPlayback(player, turn);
    if (lab.problem) throw new Error(`"${move}": ${lab.problem.message}`);
    const [{ clip }, record] = [player, lab.recording?.record];
    for (const defect of clip && record ? uncaptioned(record, clip) : []) {
      throw new Error(`"${move}": ${defect}`);
    }
    if (clip && record && !isTimed(clip) && filmExcerpt(record, clip).ms > TURN_MAX_MS) {
      throw new Error(`"${move}" plays for more than ${TURN_MAX_MS / 1000} s`);
    }
    outcomes.push(nameOf(attempt.outcome));
  }
  return outcomes;
}

/** The script's solution must reach the goal without meeting any of the task's conditions. */
async function solutionDefects(lab: LabApi, lesson: LessonContent, task: Task): Promise<string[]> {
  const { link = "", steps = 0 } = lesson.runs.get(task.run) ?? {};
  await lab.opener.openPrepared(link, task.position);
  const changes = await lab.queries.judge({
    task: task.name,
    start: task.position,
    predicates: [task, ...task.conditions].map(({ predicate }) => predicate),
    branch: LESSON_BRANCH,
    from: task.position,
    to: steps,
  });
  if (!changes) return [lab.problem?.message ?? "cannot judge the solution"];
  const [solvedAt, ...metAt] = changes.map(([first]) => first);
  if (solvedAt === undefined) return ["the solution does not reach the goal"];
  const defects = task.conditions.flatMap(({ is, name }, index) => {
    const position = metAt[index] ?? Infinity;
    const when = position === task.position ? "at the start" : "during the solution";
    return position < solvedAt ? [`${is} ${name} holds ${when}, at step ${position}`] : [];
  });
  if (lab.picture?.broken.length) defects.push("an invariant is already violated at the start");
  return defects;
}

/** Returns the defects of all tasks. `file` is the content of `attempts.md`. */
export async function checkAttempts(
  lab: LabApi,
  lesson: LessonContent,
  file: string,
): Promise<string[]> {
  const all = parseAttempts(file);
  const tasks = lesson.steps.filter((step) => step.is === "task");
  const defects = all
    .filter(({ task }) => !tasks.some(({ name }) => name === task))
    .map(({ task }) => `attempts.md: there is no task ${task}`);
  const player = new ClipPlayer(lab, () => undefined);
  for (const task of tasks) {
    const own = all.filter((attempt) => attempt.task === task.name);
    const found = await solutionDefects(lab, lesson, task);
    if (own.filter(({ expected }) => expected !== SOLVED).length < WRONG_ATTEMPTS_MIN) {
      found.push(`attempts.md needs at least ${WRONG_ATTEMPTS_MIN} wrong attempts`);
    }
    for (const name of [SOLVED, ...task.conditions.map((condition) => condition.name)]) {
      if (own.some(({ expected }) => expected === name)) continue;
      found.push(`attempts.md has no "## ${task.name} ${name}"`);
    }
    const section = sectionOf(lesson.texts.en, task.name) as Section;
    const { pace } = settingAt(lesson.texts.en, task.name);
    const attempt = new TaskAttempt(lab, player, task, section, pace);
    for (const { expected, moves } of own) {
      const outcomes = await playAttempt(lab, attempt, player, moves).catch((error: Error) => [
        error.message,
      ]);
      if (outcomes.at(-1) === expected) continue;
      found.push(`the attempt "${moves.join("; ")}" gives ${outcomes.join("; ")}, not ${expected}`);
    }
    defects.push(...found.map((defect) => `${task.name}: ${defect}`));
  }
  return defects;
}
