// Generates practice questions from a script template and a seed. The simulator computes the answer.
import type { WorkerClient } from "../../engine/worker-client";
import type { LabWith } from "../../engine/model/api";
import { LESSON_BRANCH, type LessonTexts, PRACTICE, type Question } from "./steps";
import { type Reply, type Section, sectionOf } from "./parse-text";

/** The random values, by variable name. */
export type Draw = ReadonlyMap<string, string>;

/**
 * One `# draw` line: the indexes of the picked values among `size`, and whether they are one range.
 * A value that only a case offers stands for itself.
 */
export type Drawn = { picks: (number | string)[]; size: number; isRange: boolean };

export type Practice = {
  draw: Draw;
  drawn: Drawn[];
  /** The script up to the question. */
  setup: string;
  /** The script up to the point where the answer is visible. */
  script: string;
  /** The `predict` line. */
  line: string;
};

/** Fills `{a}`, `{a+1}` and `{a-b}`. The text of `[[a:TEXT]]` is left out if `a` is 0. */
export const fill = (text: string, draw: Draw): string =>
  text
    .replace(/\[\[(\w+):(.*?)\]\]/gs, (_, name: string, part: string) =>
      draw.get(name) === "0" ? "" : part,
    )
    .replace(/\{(\w+(?:[+-]\w+)*)\}/g, (placeholder, sum: string) => {
      const numbers = [...sum.matchAll(/(-?)(\w+)/g)].map(
        ([, minus, name = ""]) => (minus ? -1 : 1) * Number(draw.get(name) ?? name),
      );
      const value = draw.get(sum) ?? numbers.reduce((a, b) => a + b);
      if (Number.isNaN(value))
        throw new Error(`${placeholder}: expected a known variable, or a sum of numeric variables`);
      return String(value);
    });

/** Returns a seeded generator of integers below a limit (SplitMix32). */
export const createRandom = (seed: number): ((limit: number) => number) => {
  let state = seed;
  return (limit) => {
    state = (state + 0x9e3779b9) | 0;
    const once = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
    const twice = Math.imul(once ^ (once >>> 15), 0x735a2d97);
    return ((twice ^ (twice >>> 15)) >>> 0) % limit;
  };
};

const expandRange = (word: string): string[] => {
  const [, from, to] = /^(\d+)\.\.(\d+)$/.exec(word) ?? [];
  return from === undefined
    ? [word]
    : Array.from({ length: Number(to) - Number(from) + 1 }, (_, n) => String(Number(from) + n));
};

/** Lower seeds ignore the `# case` lines, so that released links keep their problems. */
const FIRST_CASE_SEED = 1_000_000;

/** The seeds of new problems are above this number. */
export const seedBase = (file: string): number => (/^# case /m.test(file) ? FIRST_CASE_SEED : 0);

/** `NAME=VALUES` replaces the values of a variable, and `NAME!=VALUES` excludes some. */
type Restriction = { name: string; excludes: boolean; values: string };

/** Returns the `# case` line for a seed. Consecutive seeds take the cases in turn, by weight. */
function caseOf(file: string, seed: number): Restriction[] {
  if (seed < FIRST_CASE_SEED) return [];
  const cases = [...file.matchAll(/^# case .*/gm)].flatMap(([line]) => {
    const [, weight, words] = /^# case (\d+):((?: \w+!?=\S+)+)$/.exec(line.trim()) ?? [];
    if (!words) throw new Error(`"${line}": expected "# case WEIGHT: NAME=VALUE,…"`);
    return Array<string>(Number(weight)).fill(words);
  });
  return Array.from(
    cases[seed % cases.length]?.matchAll(/(\w+)(!?)=(\S+)/g) ?? [],
    ([, name = "", not, values = ""]) => ({ name, excludes: not === "!", values }),
  );
}

function restrict(all: string[], restriction: Restriction | undefined, draw: Draw): string[] {
  if (!restriction) return all;
  const named = fill(restriction.values, draw).split(",").flatMap(expandRange);
  return restriction.excludes ? all.filter((value) => !named.includes(value)) : named;
}

const OUTCOME = /^predict (\S+) .+? after (.+ within \S+)/;

/** Returns the script line that runs until the answer to a `predict` line is visible. */
export const runUntilAnswer = (line: string): string => `run until ${OUTCOME.exec(line)?.[2]}\n`;

/** Instantiates a `practice.txt` for a seed. */
export const generatePractice = (file: string, seed: number): Practice => {
  const random = createRandom(seed);
  const draw = new Map<string, string>();
  const drawn: Drawn[] = [];
  const restrictions = caseOf(file, seed);

  for (const [line] of file.matchAll(/^# draw .*/gm)) {
    const [, names, words] = /^# draw ([\w ]+): (.+)/.exec(line.trim()) ?? [];
    if (!names || !words) throw new Error(`"${line}": expected "# draw NAME…: VALUE…"`);
    const all = fill(words, draw).split(/ +/).flatMap(expandRange);

    const picks: Drawn["picks"] = [];
    drawn.push({ picks, size: all.length, isRange: /^\d+\.\.\S+$/.test(words) });
    const taken: string[] = [];
    for (const name of names.trim().split(/ +/)) {
      const restriction = restrictions.find((one) => one.name === name);
      const values = restrict(all, restriction, draw).filter((one) => !taken.includes(one));
      const value = values[random(values.length)];
      if (value === undefined) throw new Error(`"${line}": no value is left for ${name}`);
      draw.set(name, value);
      picks.push(all.includes(value) ? all.indexOf(value) : `=${value}`);
      taken.push(value);
    }
  }
  const unknown = restrictions.find(({ name }) => !draw.has(name));
  if (unknown) throw new Error(`"# case": no "# draw" line has the variable ${unknown.name}`);

  const lines = fill(file.replace(/^# case .*\r?\n/gm, ""), draw)
    .trimEnd()
    .split(/\r?\n/);
  const line = lines.pop() ?? "";
  if (OUTCOME.exec(line)?.[1] !== PRACTICE)
    throw new Error(
      `"${line}": expected "predict practice TERM after PREDICATE within DURATION" as the last line`,
    );

  const setup = `${lines.join("\n")}\n`;
  return { draw, drawn, setup, script: setup + runUntilAnswer(line), line };
};

/** Names a draw, as in `a=1 b=2`. */
export const describeDraw = (draw: Draw): string =>
  [...draw].map((pair) => pair.join("=")).join(" ");

/** Evaluates a `predict` line at a position of the client's open run. */
export async function predictAt(
  client: WorkerClient,
  position: number,
  line: string,
): Promise<string> {
  await client.ask({ do: "seek", branch: LESSON_BRANCH, position });
  const { answer } = await client.ask({ do: "predict", line });
  if (answer === undefined) throw new Error(`"${line}" has no answer`);
  return answer;
}

/** Returns the key of the correct answer. It replaces the client's run. */
export async function solvePractice(
  client: WorkerClient,
  { setup, line }: Practice,
): Promise<string> {
  const { view } = await client.ask({ do: "open", played: setup });
  return predictAt(client, view.length, line);
}

export type OpenPractice = {
  seed: number;
  draw: Draw;
  question: Question;
  /** Replaces the placeholders in a text with the drawn and the computed values. */
  fill: (text: string) => string;
};

/** `{?TERM}` is a script term at the question, and `{=TERM}` one at the answer. */
const COMPUTED = /\{([?=])([^{}]+)\}/g;

/** Opens a script at the end of its `prefix`, and returns that position. Null if it is rejected. */
export async function openAfter(
  lab: LabWith<"opener" | "queries">,
  prefix: string,
  script: string,
): Promise<number | null> {
  if (!(await lab.opener.openPlayed(prefix, Infinity))) return null;
  const position = lab.preparedSteps;
  if (!(await lab.opener.openPlayed(script, position))) return null;
  await lab.queries.loadBranch(LESSON_BRANCH);
  return position;
}

/** Opens a practice run at its question. Returns null if the simulator rejects the script. */
export async function openPractice(
  lab: LabWith<"opener" | "queries">,
  file: string,
  seed: number,
  texts: LessonTexts,
): Promise<OpenPractice | null> {
  const { draw, setup, script, line } = generatePractice(file, seed);
  const position = await openAfter(lab, setup, script);
  if (position === null) return null;
  const known = lab.preparedSteps;

  const templates = Object.values(texts)
    .flatMap((text) => sectionOf(text, PRACTICE) ?? [])
    .flatMap((section) => [section, ...section.replies])
    .flatMap(({ heading, body, items, labels, blocks }) => [
      ...[heading, body, ...items, ...labels],
      ...blocks.flatMap((block) => Object.values(block).flat(2)),
    ]);

  const values = new Map<string, string>();
  for (const [placeholder, when, term] of fill(templates.join("\n"), draw).matchAll(COMPUTED)) {
    if (values.has(placeholder)) continue;
    const value = await lab.queries.predict(`predict value ${term} after time() >= 0 within 1s`, {
      branch: LESSON_BRANCH,
      position: when === "?" ? position : known,
    });
    if (value === null) return null;
    values.set(placeholder, value.replace(/^"(.*)"$/, "$1").replace(/\((\d+),(\d+)\)/, "$1:$2"));
  }

  return {
    seed,
    draw,
    question: { is: "question", name: PRACTICE, run: PRACTICE, position, line, answers: [], known },
    fill: (text) => fill(text, draw).replace(COMPUTED, (found) => values.get(found) ?? found),
  };
}

/** Returns the first `### why|if [ANSWER] [if TEST…]` that fits an answer and the draw. */
export function replyFor(
  section: Section,
  kind: "why" | "if",
  answer: string | null,
  draw: Draw = new Map(),
): Reply | undefined {
  const holds = (word: string): boolean => {
    const [, name, not, value = ""] = /^(\w+)(!?)=(.+)$/.exec(word) ?? [];
    if (name === undefined) return word === "if" || fill(word, draw) === answer;
    return (draw.get(name) === (draw.get(value) ?? fill(value, draw))) !== (not === "!");
  };
  return section.replies.find((reply) => reply.kind === kind && reply.words.every(holds));
}
