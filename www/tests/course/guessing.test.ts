// No fixed answer to a generated problem is correct much more often than chance.
// `IDS=1000` measures the variants of that many students, and prints the results.
import { expect, test } from "vitest";

import { CHOICES, EPOCH_CHOICES } from "../../src/course/drills/decisions";
import { generateDrill } from "../../src/course/drills/generate-drill";
import { loadLesson } from "../../src/course/lesson/catalogue";
import {
  describeDraw,
  generatePractice,
  seedBase,
  solvePractice,
} from "../../src/course/lesson/generate-problem";
import { PRACTICE } from "../../src/course/lesson/steps";
import { sectionOf } from "../../src/course/lesson/parse-text";
import { DRILL_NAMES } from "../../src/course/outline/drills";
import { isDrill, loadTemplate, type Topic, TOPICS } from "../../src/course/problem/topics";
import { groupBy } from "../../src/engine/model/group-by";
import { spareCore } from "../../src/engine/model/reruns/spare-simulator";
import type { Playlist } from "../../src/teach/playlist/playlist-format";
import { loadReleasedProblems } from "../../src/teach/playlist/released/questions";
import { VariantSolver } from "../../src/teach/playlist/variant-solver";
import { defined } from "../support/defined";
import { thinned } from "../support/part";
import { realPort } from "../support/real";

const IDS = Number(process.env["IDS"] ?? 0);
const ADVANTAGE_MAX = 0.15;

const client = spareCore(realPort());

/** A fixed answer is compared with all answers of the same `group`. */
type Asked = { kind: string; group: string; answer: string };

/** Consecutive seeds take a template's cases in turn, so a small sample is representative. */
async function askSeeds(topic: Topic): Promise<Asked[]> {
  const template = await loadTemplate(topic);
  const base = seedBase(template);
  const asked: Asked[] = [];
  for (let seed = base + 1; seed <= base + (isDrill(topic) ? 10 : base > 0 ? 24 : 48); seed += 1) {
    const decisions = isDrill(topic)
      ? (await generateDrill(client, topic, seed)).decisions
      : [{ kind: PRACTICE, answer: await solvePractice(client, generatePractice(template, seed)) }];
    asked.push(...decisions.map(({ kind, answer }) => ({ kind, group: kind, answer })));
  }
  return asked;
}

/** A student may always choose the same button, or the same text, such as "S5". */
async function askStudents(id: Topic, count: number): Promise<Asked[]> {
  const playlist: Playlist = {
    use: "assignment",
    title: "",
    items: [{ is: "problem", id, seed: 1 }],
  };
  const solver = new VariantSolver(client);
  const asked: Asked[] = [];
  for (let n = 0; n < count; n += 1) {
    const [variant] = await solver.variantsOf(playlist, String(20_260_001 + n));
    for (const [at, { name: kind, answer, label }] of defined(variant).questions.entries()) {
      const group = `question ${at}`;
      asked.push({ kind, group, answer }, { kind, group: `${group} text`, answer: label(answer) });
    }
  }
  return asked;
}

async function choiceCount(topic: Topic, kind: string): Promise<number> {
  if (!isDrill(topic))
    return defined(sectionOf((await loadLesson(topic)).texts.en, PRACTICE)).items.length;
  return Object.keys(kind === "epoch" ? EPOCH_CHOICES : CHOICES[kind as keyof typeof CHOICES])
    .length;
}

/** Returns by how much the best fixed answer beats chance. */
async function advantageOf(topic: Topic, asked: readonly Asked[]): Promise<number> {
  const advantages = [];
  for (const same of groupBy(asked, ({ group }) => group).values()) {
    const counts = [...groupBy(same, ({ answer }) => answer).values()].map(({ length }) => length);
    advantages.push(
      Math.max(...counts) / same.length - 1 / (await choiceCount(topic, defined(same[0]).kind)),
    );
  }
  expect(advantages).not.toEqual([]);
  if (IDS) process.stdout.write(`${topic}: ${(100 * Math.max(...advantages)).toFixed(1)} points\n`);
  return Math.max(...advantages);
}

test.each(thinned(TOPICS, 8))(
  "guessing does not pay in %s",
  { timeout: 600_000 },
  async (topic) => {
    const asked = await (IDS ? askStudents(topic, IDS) : askSeeds(topic));
    expect(await advantageOf(topic, asked)).toBeLessThanOrEqual(ADVANTAGE_MAX);
  },
);

test.each(IDS ? DRILL_NAMES : thinned(["acks", "voter"] as const, 2))(
  "no sequence of answers pays in %s",
  { timeout: 600_000 },
  async (name) => {
    const asked = await askStudents(name, IDS || 300);
    expect(await advantageOf(name, asked)).toBeLessThanOrEqual(ADVANTAGE_MAX);
  },
);

test("a seed in a released link still draws the same values", async () => {
  const released = await loadReleasedProblems("39e97078");
  for (const topic of TOPICS.filter((one) => released.has(one))) {
    const [then, now] = [defined(released.get(topic)).template, await loadTemplate(topic)];
    for (const seed of [1, 42, 9_999, 999_999]) {
      const drawOf = (template: string) => describeDraw(generatePractice(template, seed).draw);
      expect(drawOf(now), topic).toContain(drawOf(then));
    }
  }
});

test.each([
  ["# case a=1", "expected"],
  ["# case 1: b=1", "variable b"],
  ["# case 1: a!=1..2", "no value is left"],
])("the line %j is an error", (line, message) => {
  const template = `# draw a: 1 2\n${line}\n`;
  expect(() => generatePractice(template, seedBase(template) + 1)).toThrow(message);
});
