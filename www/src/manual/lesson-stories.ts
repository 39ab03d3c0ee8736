// The stories that a lesson offers at its end. The build imports this module.
import { relatedToLesson } from "./scenarios";
import { STORIES, TOUR } from "../course/stories/stories";
import type { LessonId } from "../course/lesson/catalogue";

/** For a lesson without a story of its own, the one that comes closest. */
const BORROWED: Partial<Record<LessonId, string>> = {
  "why-zookeeper": TOUR,
  ensemble: "quorum-lost",
  "write-path": "commit-messages-lost",
  epochs: "epoch-beats-zxid",
  guarantees: "stale-read",
  recipes: "disconnect-or-expiry",
  queues: "reply-lost",
  observers: "three-data-centers",
  "finding-bugs": "wiped-disk-loses-write",
};

export function storiesOfLesson(lesson: LessonId): string[] {
  const ids = [...relatedToLesson(lesson).map(({ id }) => id), BORROWED[lesson] ?? []].flat();
  return ids.filter((id) => STORIES.includes(id));
}
