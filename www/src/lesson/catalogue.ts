// The course: its lessons in their order, and what each of them is made of (docs/learn/lessons.md).
import type { Milestone } from "../core/types";
import type { Language } from "../i18n/language";
import { type LessonText, textOf } from "./text";

/** In the order in which a beginner needs them. */
export const CHAPTERS = [
  { name: "basics", lessons: ["ensemble", "el-1", "zb-3"] },
  { name: "elections", lessons: ["newest-wins", "majority", "epochs"] },
  { name: "recovery", lessons: ["uncommitted", "catching-up", "disks", "observers"] },
  { name: "clients", lessons: ["znodes", "stale-reads", "sessions", "watches"] },
  { name: "recipes", lessons: ["lost-answer", "locks", "fencing", "recipes"] },
  { name: "theory", lessons: ["paxos", "paxos-and-zab", "bg-1"] },
] as const;
export type Chapter = (typeof CHAPTERS)[number];
export type LessonId = Chapter["lessons"][number];
export const LESSONS: readonly LessonId[] = CHAPTERS.flatMap(({ lessons }) => lessons);

/** The run as the core has played it. `steps`: how many it has. */
export type Prepared = { link: string; steps: number; milestones: Milestone[] };
export type LessonWords = { readonly [L in Language]: LessonText };
/** What lists show of a lesson. */
export type Card = { minutes: number; title: Record<Language, string>; about: Record<Language, string> };

const cards = import.meta.glob<Card>("./*/card.json", { base: "../../../lessons", import: "default", eager: true });
const runs = import.meta.glob<Prepared>("./*/run.json", { base: "../../../lessons", import: "default" });
const texts = import.meta.glob<string>("./*/{en.md,zh-CN.md,practice.txt}", { base: "../../../lessons", query: "?raw", import: "default" });

const fileOf = <T>(files: Record<string, T>, id: LessonId, name: string): T => {
  const file = files[`./${id}/${name}`];
  if (!file) throw new Error(`there is no lessons/${id}/${name}`);
  return file;
};

export const isLesson = (id: string): id is LessonId => (LESSONS as readonly string[]).includes(id);
export const numberOf = (id: LessonId): number => LESSONS.indexOf(id) + 1;
export const chapterOf = (id: LessonId): Chapter => CHAPTERS.find(({ lessons }) => lessons.some((one) => one === id)) ?? CHAPTERS[0];
export const cardOf = (id: LessonId): Card => fileOf(cards, id, "card.json");
export const runOf = (id: LessonId): Promise<Prepared> => fileOf(runs, id, "run.json")();
export const practiceFileOf = (id: LessonId): Promise<string> => fileOf(texts, id, "practice.txt")();

export const wordsOf = async (id: LessonId): Promise<LessonWords> => {
  const [english, chinese] = await Promise.all([fileOf(texts, id, "en.md")(), fileOf(texts, id, "zh-CN.md")()]);
  return { "en": textOf(english), "zh-CN": textOf(chinese) };
};
