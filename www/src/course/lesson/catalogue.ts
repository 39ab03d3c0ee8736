// The lessons of the course, and the loading of their files (docs/develop/lessons.md).
import type { Phase } from "../../engine/types";
import type { Language } from "../../i18n/language";
import { fetchLessonFiles } from "./fetch-lesson";
import { type LessonContent, lessonOf, type LessonTexts } from "./steps";

export const CHAPTERS = [
  { name: "basics", path: "both", lessons: ["why-zookeeper", "ensemble"] },
  { name: "clients", path: "using", lessons: ["znodes", "stat-and-acl", "sessions", "watches"] },
  { name: "consistency", path: "using", lessons: ["stale-reads", "lost-answer", "guarantees"] },
  { name: "recipes", path: "using", lessons: ["locks", "fencing", "recipes", "queues"] },
  { name: "protocol", path: "zab", lessons: ["leader-election", "write-path"] },
  {
    name: "elections",
    path: "zab",
    lessons: ["majority", "newest-wins", "epochs", "two-leaders", "partial-partitions"],
  },
  { name: "recovery", path: "zab", lessons: ["uncommitted", "catching-up", "disks", "lost-disks"] },
  { name: "scaling", path: "zab", lessons: ["observers", "reconfig"] },
  {
    name: "theory",
    path: "zab",
    lessons: ["paxos", "paxos-and-zab", "zab-and-raft", "finding-bugs"],
  },
  { name: "operation", path: "both", lessons: ["reading-logs", "running"] },
] as const;
export type Chapter = (typeof CHAPTERS)[number];
export type LessonId = Chapter["lessons"][number];
export const LESSONS: readonly LessonId[] = CHAPTERS.flatMap(({ lessons }) => lessons);

/** For each lesson without a `practice.txt`, the lesson whose problems come closest. */
const PRACTICED_IN = new Map<string, LessonId>([
  ["why-zookeeper", "ensemble"],
  ["stat-and-acl", "znodes"],
  ["guarantees", "stale-reads"],
  ["recipes", "sessions"],
  ["two-leaders", "epochs"],
  ["lost-disks", "disks"],
  ["reconfig", "majority"],
  ["reading-logs", "newest-wins"],
  ["running", "ensemble"],
]);

/** Returns the practice topic that a mistake in a lesson brings back. */
export const topicOf = (lesson: string): string => PRACTICED_IN.get(lesson) ?? lesson;

export type { LessonTexts };
/** The summary of a lesson that lists show. */
export type Card = {
  minutes: number;
  title: Record<Language, string>;
  about: Record<Language, string>;
  /** The length of the short version, and the phase that most of its steps are about. */
  short?: { minutes: number; phase: Phase };
};

const cards = import.meta.glob<Card>("./*/card.json", {
  base: "../../../../lessons/course",
  import: "default",
  eager: true,
});

export const isLesson = (id: string): id is LessonId => (LESSONS as readonly string[]).includes(id);
export const chapterOf = (id: LessonId): Chapter =>
  CHAPTERS.find(({ lessons }) => lessons.some((item) => item === id)) ?? CHAPTERS[0];

export function cardOf(id: LessonId): Card {
  const card = cards[`./${id}/card.json`];
  if (!card) throw new Error(`lessons/course/${id}/card.json does not exist`);
  return card;
}

export async function loadLesson(id: LessonId): Promise<LessonContent> {
  const files = await fetchLessonFiles(id);
  if (!files) throw new Error(`lessons/course/${id}/en.md does not exist`);
  return lessonOf(files);
}

export const loadTexts = async (id: LessonId): Promise<LessonTexts> => (await loadLesson(id)).texts;
