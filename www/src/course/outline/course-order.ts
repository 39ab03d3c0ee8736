// The order of the course. A chapter lists its lessons, then the drills and challenges that use them.
import { currentLanguage, t } from "../../i18n/t.svelte";
import { cardOf, type Chapter, CHAPTERS, type LessonId, LESSONS } from "../lesson/catalogue";
import { chaptersOf, lessonsOf, type Path, PATHS } from "../lesson/course-paths";
import { finished, hasFinishedShort, lessonAddress } from "../lesson/saved-progress";
import { type ChallengeEntry, CHALLENGES } from "./challenges";
import { DRILL_NAMES, drillAddress, type DrillName, DRILLS } from "./drills";
import { isDone } from "./short-routes";

/** `lessons` are those that prepare for the item. */
export type Item = { chapter: Chapter; lessons: readonly string[] } & (
  | { kind: "lesson"; id: LessonId }
  | { kind: "drill"; id: DrillName }
  | { kind: "challenge"; id: string; entry: ChallengeEntry }
);

const lastNeeded = (drill: DrillName): LessonId | undefined =>
  LESSONS.findLast((lesson) => DRILLS[drill].some((needed) => needed === lesson));

function listChapter(chapter: Chapter): Item[] {
  const lessons: readonly LessonId[] = chapter.lessons;
  // A drill follows the last lesson that it needs.
  const drills = lessons.flatMap((lesson) => DRILL_NAMES.filter((id) => lastNeeded(id) === lesson));
  const challenges = CHALLENGES.filter(({ lesson }) => lessons.some((id) => id === lesson));
  return [
    ...lessons.map((id): Item => ({ kind: "lesson", id, chapter, lessons: [] })),
    ...drills.map((id): Item => ({ kind: "drill", id, chapter, lessons: DRILLS[id] })),
    ...challenges.map((entry): Item => {
      return { kind: "challenge", id: entry.id, chapter, lessons: [entry.lesson], entry };
    }),
  ];
}

export const ITEMS: readonly Item[] = CHAPTERS.flatMap(listChapter);

export const itemsOf = (path: Path): Item[] =>
  ITEMS.filter(({ chapter }) => chaptersOf(path).includes(chapter));

export function describe(item: Item): { title: string; about: string; address: string } {
  if (item.kind === "drill") {
    const { id } = item;
    return { title: t(`drill.${id}`), about: t(`drill.${id}.about`), address: drillAddress(id) };
  }
  const { title, about } = item.kind === "lesson" ? cardOf(item.id) : item.entry;
  const address = item.kind === "lesson" ? lessonAddress(item.id) : item.entry.address;
  return { title: title[currentLanguage()], about: about[currentLanguage()], address };
}

export const doneItems = (): Item[] => ITEMS.filter(isDone);

/** True for a lesson of which the user has finished only the short version. */
export const isDoneInShort = (item: Item): boolean =>
  item.kind === "lesson" && hasFinishedShort(item.id) && !finished().includes(item.id);

/** The path of an item. In a chapter of both paths, it is the one on which the user has done more. */
export function pathOf(id: string | undefined): Path {
  const path = ITEMS.find((item) => item.id === id)?.chapter.path ?? "both";
  if (path !== "both") return path;
  const count = (one: Path): number => doneItems().filter((it) => it.chapter.path === one).length;
  return PATHS.reduce((best, one) => (count(one) > count(best) ? one : best));
}

/** The path that the learner does not take from the lesson `from` to the next, if they part there. */
export function otherPathAt(
  from: string,
  to: LessonId,
): { path: Path; lesson: LessonId } | undefined {
  const lessonAfter = (path: Path): LessonId | undefined =>
    lessonsOf(path).find((_, index, all) => all[index - 1] === from);
  const ways = PATHS.flatMap((path) => {
    const lesson = lessonAfter(path);
    return lesson ? { path, lesson } : [];
  });
  return ways.some(({ lesson }) => lesson === to)
    ? ways.find(({ lesson }) => lesson !== to)
    : undefined;
}
