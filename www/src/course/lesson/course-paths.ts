// The two paths through the course. Both begin and end with the same lessons.
import { t } from "../../i18n/t.svelte";
import { type Chapter, chapterOf, CHAPTERS, type LessonId, LESSONS } from "./catalogue";

export const PATHS = ["zab", "using"] as const;
export type Path = (typeof PATHS)[number];

export const isPath = (name: string | undefined): name is Path =>
  PATHS.some((path) => path === name);

export const chaptersOf = (path: Path): Chapter[] =>
  CHAPTERS.filter((chapter) => chapter.path === "both" || chapter.path === path);

export const lessonsOf = (path: Path): LessonId[] =>
  chaptersOf(path).flatMap(({ lessons }): readonly LessonId[] => lessons);

export const aboutPath = (path: Path): string =>
  t(`path.${path}.about`, { count: lessonsOf(path).length, all: LESSONS.length });

/** Returns the paths that contain a lesson. */
export function pathsOf(id: LessonId): readonly Path[] {
  const { path } = chapterOf(id);
  return isPath(path) ? [path] : PATHS;
}
