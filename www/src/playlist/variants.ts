// Computes a student's variant of each item, with its correct answers. Both the student's page and
// the teacher's page use this module.
import { type Client, Refused } from "../core/client";
import { generateDrill } from "../drills/drill";
import { drillAddress } from "../drills/catalogue";
import { choiceName } from "../drills/wording";
import { isCorrect, labelOf as exerciseLabel, promptOf } from "../exercise/wording";
import { currentLanguage, t } from "../i18n/t.svelte";
import { isLesson, loadLesson } from "../lesson/catalogue";
import { describeDraw, fill, generatePractice, predictAt, solvePractice } from "../lesson/practice";
import { type LessonTexts, PRACTICE } from "../lesson/steps";
import { labelOf, plainText, sectionOf } from "../lesson/text";
import { checksum } from "../model/checksum";
import { isDrill, isTopic, loadTemplate, type Topic } from "../problem/topics";
import { currentId } from "../ui/old-ids";
import { stepsOf } from "./items";
import { exerciseAssignment, idOf, isRunLink, type Item, type Playlist } from "./playlist";

/** A question that the simulator answers. The texts are in the current language. */
export type Question = {
  /** Questions with the same name are the same question in different variants. */
  name: string;
  answer: string;
  isCorrect(choice: string): boolean;
  text(): string;
  label(choice: string): string;
  /** The route that shows this question alone. */
  address: string;
};

export type Variant = {
  /** The seed of a generated problem. */
  seed?: number;
  /**
   * A digest of the generated script and the correct answers. It changes with the generator, the
   * template or the simulator's result. Empty if there is nothing to mark.
   */
  version: string;
  questions: readonly Question[];
  /** True if the item is answered in writing only. */
  isOpen?: boolean;
};

const SEED_MAX = 999_999;
/** How many seeds are tried to avoid giving a student the same problem twice. */
const DRAWS_MAX = 20;

function variantOf(script: string, questions: readonly Question[]): Variant {
  const answers = questions.map(({ name, answer }) => [name, answer]);
  const digest = checksum(JSON.stringify([script, answers])).toString(36);
  return { version: questions.length > 0 ? digest : "", questions };
}

function lessonQuestion(
  texts: LessonTexts,
  name: string,
  answer: string,
  address: string,
  filled = (text: string): string => text,
): Question {
  const section = () => sectionOf(texts[currentLanguage()], name);
  return {
    name,
    answer,
    address,
    isCorrect: (choice) => choice === answer,
    text: () => plainText(filled(`${section()?.body ?? ""} ${section()?.heading ?? ""}`)),
    label: (choice) => plainText(filled(labelOf(section()?.items ?? [], choice))) || choice,
  };
}

/** Solves items in a simulator of its own, one at a time, and remembers the results. */
export class Solver {
  readonly #client: Client;
  readonly #solved = new Map<string, Promise<unknown>>();
  #queue: Promise<unknown> = Promise.resolve();

  constructor(client: Client) {
    this.#client = client;
  }

  /** `student` is a normalized id. An item that this release cannot open has no variant. */
  async variantsOf(playlist: Playlist, student: string): Promise<(Variant | null)[]> {
    const assignment = idOf(playlist);
    const drawn = new Set<string>();
    const variants: (Variant | null)[] = [];
    for (const [index, item] of playlist.items.entries()) {
      const seedFor = (attempt: number): number =>
        1 + (checksum(`${student} ${assignment} ${index} ${attempt}`) % SEED_MAX);
      try {
        variants.push(await this.#variant(item, `${assignment} ${index}`, seedFor, drawn));
      } catch (error) {
        if (!(error instanceof Refused)) throw error;
        variants.push(null);
      }
    }
    return variants;
  }

  /**
   * Finds an assignment among the links of exercises. A student hands in the link as the simulator
   * has exported it again, which differs from the link that an earlier release made.
   */
  async findExercise(assignment: string, links: readonly string[]): Promise<Playlist | undefined> {
    for (const link of links) {
      const open = async () => (await this.#client.ask({ do: "open", link })).exercise;
      const exercise = await this.#once(link, open).catch(() => undefined);
      const playlist = exercise && exerciseAssignment(exercise.link);
      if (playlist && idOf(playlist) === assignment) return playlist;
    }
    return undefined;
  }

  async #variant(
    item: Item,
    key: string,
    seedFor: (attempt: number) => number,
    drawn: Set<string>,
  ): Promise<Variant | null> {
    if (item.is === "lesson") return this.#once(key, () => this.#lesson(item));
    if (item.is === "run") return this.#once(key, () => this.#run(item.source));
    if (item.is !== "problem") return { ...variantOf("", []), isOpen: item.is === "question" };
    const topic = currentId(item.id);
    if (!isTopic(topic)) return null;
    const template = await loadTemplate(topic);
    for (let attempt = 1; ; attempt += 1) {
      const seed = seedFor(attempt);
      const draw = `${topic} ${describeDraw(generatePractice(template, seed).draw)}`;
      if (drawn.has(draw) && attempt < DRAWS_MAX) continue;
      drawn.add(draw);
      return { ...(await this.#once(draw, () => this.#problem(topic, template, seed))), seed };
    }
  }

  async #problem(topic: Topic, template: string, seed: number): Promise<Variant> {
    const practice = generatePractice(template, seed);
    const { draw, setup, line } = practice;
    const script = [describeDraw(draw), setup.replace(/^#.*\n/gm, ""), line].join("\n");
    if (!isDrill(topic)) {
      const answer = await solvePractice(this.#client, practice);
      const { texts } = await loadLesson(topic);
      const address = `#/lesson/${topic}/${PRACTICE}/${seed}`;
      const filled = (text: string): string => fill(text, draw);
      return variantOf(script, [lessonQuestion(texts, PRACTICE, answer, address, filled)]);
    }
    const { decisions } = await generateDrill(this.#client, topic, seed);
    const questions = decisions.map(({ kind, from, answer }): Question => ({
      name: kind,
      answer,
      address: drillAddress(topic, seed),
      isCorrect: (choice) => choice === answer,
      text: () => t(`drill.ask.${kind}`, { from: `S${from}` }),
      label: choiceName,
    }));
    return variantOf(script, questions);
  }

  async #lesson(item: Item & { is: "lesson" }): Promise<Variant | null> {
    const id = currentId(item.id);
    if (!isLesson(id)) return null;
    const { steps: all, runs, texts } = await loadLesson(id);
    const steps = stepsOf(all, item);
    const questions: Question[] = [];
    for (const step of steps) {
      if (step.is !== "question") continue;
      await this.#client.ask({ do: "open", link: runs.get(step.run)?.link ?? "" });
      const answer = await predictAt(this.#client, step.position, step.line);
      questions.push(lessonQuestion(texts, step.name, answer, `#/lesson/${id}/${step.name}`));
    }
    return steps.length > 0 ? variantOf(id, questions) : null;
  }

  async #run(source: string): Promise<Variant> {
    const run = isRunLink(source) ? { link: source } : { played: source };
    const { exercise } = await this.#client.ask({ do: "open", ...run });
    if (!exercise || exercise.answer === null)
      return { ...variantOf("", []), isOpen: exercise !== undefined };
    const question: Question = {
      name: exercise.query,
      answer: exercise.answer,
      address: exercise.link,
      isCorrect: (choice) => isCorrect(exercise, choice),
      text: () => exercise.question || promptOf(exercise),
      label: (choice) => exerciseLabel(exercise, choice),
    };
    return variantOf("", [question]);
  }

  #once<T>(key: string, solve: () => Promise<T>): Promise<T> {
    const solved = this.#solved.get(key) ?? this.#queue.then(solve);
    this.#solved.set(key, solved);
    // A failed download is tried again.
    this.#queue = Promise.all([this.#queue, solved.catch(() => this.#solved.delete(key))]);
    return solved as Promise<T>;
  }
}
