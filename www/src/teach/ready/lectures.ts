// Builds each ready lecture, with its handout and its homework, in the current language.
import { type Language, LANGUAGES } from "../../i18n/language";
import { currentLanguage, t } from "../../i18n/t.svelte";
import { isStudentCopy } from "../../ui/single-file";
import { CURRENT_EDITION } from "../../course/lesson/lesson-editions";
import { idOf, type Item, type Playlist, type ShownStep } from "../playlist/playlist-format";
import { type Part, type Plan, PLANS } from "./plans";

type Section = { title: string; text: string; notes: string };

export type ReadyLecture = {
  name: string;
  about: string;
  lecture: Playlist & { homework: Playlist };
};

const FILES = import.meta.glob<string>("./**/*.md", { query: "?raw", import: "default" });

/** A section is `## key: title`, Markdown for the class, `### notes`, and Markdown for the speaker. */
async function readFile(path: string): Promise<[string, Section][]> {
  const file = (await FILES[path]?.()) ?? "";
  const sections = file.replaceAll("\r\n", "\n").split(/^## /m).slice(1);
  return sections.map((section) => {
    const [, key = "", title = "", body = ""] = /^([\w.-]+):? ?(.*)\n([^]*)/.exec(section) ?? [];
    const [text = "", notes = ""] = body.split("### notes").map((part) => part.trim());
    return [key, { title, text, notes }];
  });
}

/** The wording of a lesson's steps has the key `steps/LESSON`. */
async function readSections(language: Language): Promise<Map<string, Section>> {
  const [slides, steps] = await Promise.all([
    readFile(`./${language}.md`),
    readFile(`./steps/${language}.md`),
  ]);
  return new Map([...slides, ...steps.map(([id, section]) => [`steps/${id}`, section] as const)]);
}

let sectionsByLanguage: Map<string, Section>[] = [];

/** Must have finished before the other functions of this module are called. */
export async function loadReadyTexts(): Promise<void> {
  // A students' file does not contain the texts.
  if (isStudentCopy() || sectionsByLanguage.length > 0) return;
  sectionsByLanguage = await Promise.all(LANGUAGES.map(readSections));
}

const findSection = (key: string): Section | undefined =>
  sectionsByLanguage[LANGUAGES.indexOf(currentLanguage())]?.get(key);

function sectionOf(key: string): Section {
  const section = findSection(key);
  if (!section) throw new Error(`teach/ready/${currentLanguage()}.md has no "## ${key}"`);
  return section;
}

/** Reads the lines `STEP: text` and `STEP answer: text` of a lesson, the lecture's own first. */
function shownStep(lecture: string, lesson: string, name: string): ShownStep {
  const own = findSection(`steps/${lesson}.${lecture}`)?.text ?? "";
  const lines = `${own}\n${sectionOf(`steps/${lesson}`).text}`.split("\n");
  const after = (start: string): string | undefined =>
    lines.find((line) => line.startsWith(start))?.slice(start.length);
  const text = after(`${name}: `);
  const answer = after(`${name} answer: `);
  return { name, ...(text && { text }), ...(answer && { answer }) };
}

function itemOf(lecture: string, { key, ...part }: Part): Item {
  const { title, text, notes } = findSection(`${key}.${lecture}`) ?? sectionOf(key);
  if (part.is === "lesson") {
    const steps = part.steps.map((name) => shownStep(lecture, part.id, name));
    return { ...part, from: part.steps[0] ?? "", to: part.steps.at(-1) ?? "", steps, notes };
  }
  if (part.is === "problem" || part.is === "scenario") return { ...part, notes };

  const item: Item = { ...part, title, notes, ...(text !== "" && { text, markdown: true }) };
  return /-(goals|rule|summary)$/.test(key) ? { ...item, handout: true } : item;
}

function build(name: string, plan: Plan): ReadyLecture {
  const { title, text: about } = sectionOf(name);
  const homework: Playlist = {
    use: "assignment",
    title: t("ready.homework.title", { title }),
    items: [
      ...plan.problems.map((id): Item => ({ is: "problem", id, seed: 1 })),
      { is: "question", ...sectionOf(plan.question), points: 2 },
    ],
  };
  homework.origin = idOf(homework);
  const items = plan.parts.map((part) => itemOf(name, part));
  const { exercises } = plan;
  return {
    name,
    about,
    lecture: { use: "lecture", title, items, exercises, homework, edition: CURRENT_EDITION },
  };
}

export const readyLectures = (): ReadyLecture[] =>
  isStudentCopy() ? [] : Object.entries(PLANS).map(([name, plan]) => build(name, plan));

/** Returns the model answer to a ready homework's question in either language, or "". */
export const readyAnswer = (question: string | undefined): string =>
  Object.values(PLANS)
    .flatMap((plan) => sectionsByLanguage.map((sections) => sections.get(plan.question)))
    .find((section) => section?.text === question)?.notes ?? "";

export const findReady = (name: string): ReadyLecture | undefined =>
  readyLectures().find((ready) => ready.name === name);
