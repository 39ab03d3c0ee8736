// Words the learner's progress and next activity, for every screen that reports them.
import { t } from "../../i18n/t.svelte";
import { chapterOf } from "../lesson/catalogue";
import type { Path } from "../lesson/course-paths";
import { isDoneInShort, itemsOf, pathOf } from "../outline/course-order";
import { type Activity, activityLabel } from "../outline/next-activity";
import { isDone, routeOf } from "../outline/short-routes";
import { TOUR } from "../stories/stories";
import { describeStop, summaryOf } from "./route-stops";

/** A path counts only its lessons, because the drills and challenges are optional. */
export function progressOn(path: Path): string {
  const lessons = itemsOf(path).filter(({ kind }) => kind === "lesson");
  const all = lessons.length;
  const done = lessons.filter(isDone).length;
  const short = lessons.filter(isDoneInShort).length;
  if (short > 0) return t("course.lessonsDone.short", { done, short, all });
  return t("course.lessonsDone", { done, all });
}

/** `place` says where in the course the activity is. */
export function describeActivity(activity: Activity): { place: string; title: string } {
  switch (activity.kind) {
    case "route":
    case "end":
      return { place: summaryOf(activity.id), title: activityLabel(activity) };
    case "review":
      return { place: t("route.hour"), title: t("course.reviewMistakes") };
    case "summary":
      return { place: t(`path.${activity.id}`), title: t("course.complete") };
    default: {
      const { kind, title } = describeStop(activity);
      const route = routeOf(activity.id);
      if (route) return { place: `${t(`route.${route}`)} · ${summaryOf(route)}`, title };
      if (activity.kind !== "lesson") return { place: kind, title };
      return { place: `${t(`chapter.${chapterOf(activity.id).name}`)} · ${kind}`, title };
    }
  }
}

/** Says what is done, for a page that has no map. */
export function progressBefore(activity: Activity): string {
  if (activity.kind === "story" && activity.id === TOUR) return t("course.begun");
  if (activity.kind === "route") return `${t("route.ten-minutes")} ${t("course.routeDone")}`;
  if (activity.kind !== "lesson" || routeOf(activity.id)) return describeActivity(activity).place;
  const path = pathOf(activity.id);
  return `${t(`path.${path}`)} · ${progressOn(path)}`;
}
