// Reads a lesson as a reader meets it, with the page's model and the real core, and says what is wrong with it.
// For who writes one (lesson.js), and for the tests.
import { readFile } from "node:fs/promises";

import { type Language, LANGUAGES } from "../src/i18n/language";
import { readingMs } from "../src/i18n/reading";
import { loadBundles, setLanguage } from "../src/i18n/t.svelte";
import { tellIn } from "../src/i18n/tell";
import type { Card, PreparedRun } from "../src/lesson/catalogue";
import { openPractice, partsOf, PRACTICE, type Question, LESSON_BRANCH } from "../src/lesson/parts";
import { fill, generatePractice } from "../src/lesson/practice";
import { parseAnswer, type LessonText, type Section, sectionOf, parseLesson } from "../src/lesson/text";
import { Lab } from "../src/model/lab.svelte";
import { type Picture, pictureAt } from "../src/model/picture";
import type { BranchRecord } from "../src/model/record";
import { realPort } from "../tests/support/real";

export { loadCore } from "../tests/support/real";

/** With how many seeds a practice is tried. */
export const SEEDS = 12;
const MINUTES_MAX = 8;
/** What a reader is given to think about a question, and to find out how a task is done. */
const QUESTION_MS = 10_000;
const TASK_MS = 20_000;
/** No answer of a practice is right in a greater share of its draws. */
const SHARE_MAX = 0.85;

const fileOf = (id: string, name: string): Promise<string> => readFile(new URL(`../../lessons/${id}/${name}`, import.meta.url), "utf8");
const keysOf = (section: Section | undefined): string[] => section?.items.map((item) => parseAnswer(item).key) ?? [];
const clock = (ms: number): string => new Date(ms).toISOString().slice(14, 19);
const pictureOf = (record: BranchRecord, position: number): Picture => {
  const picture = pictureAt(record, { branch: LESSON_BRANCH, position, fraction: 0 }, { heartbeats: false, reducedMotion: false, movesSince: null, stood: 0 });
  if (!picture) throw new Error(`the run has no step ${position}`);
  return picture;
};

/** One reading, in one language. */
class Reading {
  readonly lines: string[] = [];
  readonly faults: string[] = [];
  ms = 0;
  readonly #lab: Lab;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  async lesson({ link, milestones, steps }: PreparedRun, text: LessonText, english: LessonText): Promise<void> {
    const parts = partsOf(milestones, steps, english);
    if (!(await this.#lab.openWay(link, 0))) throw this.#refused("run.json");
    if (this.#lab.problem) this.faults.push("the module plays run.json otherwise than the native core did");
    this.#read("#", `${text.title} ${text.about}`);
    for (const [at, part] of parts.entries()) {
      const section = sectionOf(text, part.name);
      if (!section) continue;
      const next = parts[at + 1]?.position ?? steps;
      let from = part.position;
      await this.#stand(section, from);
      if (part.is === "question") {
        await this.#question(part, section);
        from = part.known;
        if (from > next) this.faults.push(`the answer to ${part.name} shows at step ${from}, after the next section (${next})`);
      } else if (part.is === "task") {
        for (const hint of section.items) this.lines.push(`      hint: ${hint}`);
        this.ms += TASK_MS;
        while (from <= next && !(await this.#lab.check(part.predicate, { branch: LESSON_BRANCH, position: from }))) {
          if (this.#lab.problem) throw this.#refused(`goal ${part.name}`);
          from += 1;
        }
        if (from > next) this.faults.push(`goal ${part.name} is not reached before the next section`);
        await this.#play(part.position, from);
        this.#read("why:", section.why);
      }
      if (!sectionOf(english, part.name)?.skips && part.is !== "task") await this.#play(from, next);
    }
  }

  /** Gives the right answer. */
  async practice(file: string, seed: number, words: Section): Promise<string> {
    const practice = generatePractice(file, seed);
    const filled = (text: string): string => fill(text, practice.drawn);
    const section = { ...words, say: filled(words.say), why: filled(words.why), items: words.items.map(filled) };
    const part = await openPractice(this.#lab, practice);
    if (!part) throw this.#refused(`practice.txt with ${drawOf(file, seed)}`);
    await this.#stand(section, part.position);
    return this.#question(part, section);
  }

  async #question(part: Question, section: Section): Promise<string> {
    const right = await this.#lab.predict(part.line, { branch: LESSON_BRANCH, position: part.position });
    if (right === null) throw this.#refused(part.line);
    if (!keysOf(section).includes(right)) this.faults.push(`${part.name} has no words for its right answer "${right}"`);
    for (const { key, words } of section.items.map(parseAnswer)) this.#read(key === right ? "[x]" : "[ ]", words);
    this.ms += QUESTION_MS;
    await this.#play(part.position, part.known);
    this.#read("why:", section.why);
    return right;
  }

  async #stand(section: Section, position: number): Promise<void> {
    const { servers } = pictureOf(await this.#record(), position);
    this.lines.push("", `## ${section.name} (step ${position}: ${servers.map(({ sid, up }) => `S${sid} ${up?.role ?? "down"}`).join(", ")})`);
    this.#read(">", section.say);
  }

  async #play(from: number, to: number): Promise<void> {
    const record = await this.#record();
    const story = record.story(false);
    for (let at = from; at < to;) {
      const next = Math.min(story.stopAfter(at) ?? to, to);
      this.ms += story.at(next) - story.at(at);
      const picture = pictureOf(record, next);
      if (picture.moment?.position === next) this.#read("   ", tellIn(picture, picture.moment.told).text);
      at = next;
    }
  }

  async #record(): Promise<BranchRecord> {
    const way = await this.#lab.beside(LESSON_BRANCH);
    if (!way) throw this.#refused("the run");
    return way.record;
  }

  #read(sign: string, text: string): void {
    this.lines.push(`${clock(this.ms)} ${sign} ${text}`);
    this.ms += readingMs(text);
  }

  #refused(what: string): Error {
    const { problem } = this.#lab;
    return new Error(`${what}${problem?.line ? `, line ${problem.line}` : ""}: ${problem?.message}`);
  }
}

const drawOf = (file: string, seed: number): string => [...generatePractice(file, seed).drawn].map((pair) => pair.join("=")).join(" ");

/** What the words lack, beside the script and the English ones. */
function* faultsOf({ milestones, steps }: PreparedRun, text: LessonText, english: LessonText): Generator<string> {
  const names = [...partsOf(milestones, steps, english).map(({ name }) => name).filter((name) => name !== "end"), "end", PRACTICE];
  if (text.sections.map(({ name }) => name).join() !== names.join()) yield `expected the sections ${names.join(", ")}`;
  if (!text.title || !text.about) yield "expected a title and a line below it";
  for (const kind of ["question", "task"]) if (!milestones.some(({ is }) => is === kind)) yield `the script has no ${kind}`;
  for (const { name, say } of text.sections) if (!say) yield `${name} says nothing`;
  const practice = { is: "question" as const, name: PRACTICE, answers: keysOf(sectionOf(english, PRACTICE)) };
  for (const one of [...milestones, practice]) {
    if (one.is === "mark") continue;
    const section = sectionOf(text, one.name);
    if (!section?.why || section.items.length === 0) yield `${one.name} needs ${one.is === "task" ? "hints" : "answers"} and a why`;
    const answers = one.is === "question" ? [...new Set(one.answers)].sort().join(", ") : null;
    if (answers && keysOf(section).sort().join(", ") !== answers) yield `${one.name}: expected the answers ${answers}`;
  }
}

export type Proof = {
  readings: Map<Language, string[]>;
  /** The draws of the practice, by their right answer. */
  spread: Map<string, string[]>;
  card: Card;
  faults: string[];
};

/** Reads a lesson in each language, and its practice with so many seeds. The core must be loaded. */
export async function proofOf(id: string, seeds: number): Promise<Proof> {
  const run = JSON.parse(await fileOf(id, "run.json")) as PreparedRun;
  const english = parseLesson(await fileOf(id, "en.md"));
  const card = { minutes: 0, title: { "en": "", "zh-CN": "" }, about: { "en": "", "zh-CN": "" } };
  const proof: Proof = { readings: new Map(), spread: new Map(), card, faults: [] };
  const lab = new Lab(realPort());
  const attempt = (task: () => Promise<void>): Promise<unknown> => task().catch((error: Error) => proof.faults.push(error.message));
  await loadBundles("narration");
  for (const language of LANGUAGES) {
    const reading = new Reading(lab);
    await attempt(async () => {
      await setLanguage(language);
      const text = parseLesson(await fileOf(id, `${language}.md`));
      proof.card.title[language] = text.title;
      proof.card.about[language] = text.about;
      reading.faults.push(...faultsOf(run, text, english));
      await reading.lesson(run, text, english);
      const practice = sectionOf(text, PRACTICE);
      if (practice) await reading.practice(await fileOf(id, "practice.txt"), 1, practice);
    });
    if (reading.ms > MINUTES_MAX * 60_000) reading.faults.push(`it takes ${clock(reading.ms)}, more than ${MINUTES_MAX} minutes`);
    proof.card.minutes = Math.max(proof.card.minutes, Math.ceil(reading.ms / 60_000));
    proof.readings.set(language, [...reading.lines, clock(reading.ms)]);
    proof.faults.push(...reading.faults.map((fault) => `${language}.md: ${fault}`));
  }
  await attempt(async () => {
    const [file, words] = [await fileOf(id, "practice.txt"), sectionOf(english, PRACTICE)];
    const reading = new Reading(lab);
    const answers = new Map<string, string>();
    for (let seed = 1; words && seed <= seeds; seed += 1) {
      const draw = drawOf(file, seed);
      const right = answers.get(draw) ?? await reading.practice(file, seed, words);
      answers.set(draw, right);
      proof.spread.set(right, [...proof.spread.get(right) ?? [], draw]);
    }
    proof.faults.push(...new Set(reading.faults));
    for (const [right, { length }] of proof.spread) {
      if (length > seeds * SHARE_MAX) proof.faults.push(`practice.txt: "${right}" is right in ${length} of ${seeds} draws`);
    }
  });
  lab.dispose();
  return proof;
}
