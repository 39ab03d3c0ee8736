// Finds what the handout and the homework of an edited ready lecture ask without it being taught.
import { isLesson } from "../../course/lesson/catalogue";
import { storyCardOf } from "../../course/stories/story-cards";
import { PLANS } from "./plans";
import type { Item, Playlist } from "../playlist/playlist-format";

/** A lesson, and the step that must be among those shown. */
type Source = readonly [lesson: string, step?: string];

const QUORUM: readonly Source[] = [["majority"], ["write-path", "slow-follower"]];

/** Any one of an exercise's sources is enough. */
const EXERCISE_SOURCES = new Map<string, readonly Source[]>([
  ["six-servers", QUORUM],
  ["slow-leader-disk", [["write-path", "slow-follower"]]],
  ["commit-messages-lost", [["uncommitted"]]],
  ["epoch-beats-zxid", [["newest-wins", "by-epoch"]]],
  ["one-way-partition", [["uncommitted"], ["lost-answer"]]],
  ["disconnect-or-expiry", [["sessions"]]],
  ["monotonic-reads", [["stale-reads", "lagging-server"]]],
  ["fencing-a-paused-master", [["fencing"]]],
]);

function shows(item: Item, [lesson, step]: Source): boolean {
  // A story teaches the subject of its lesson, but not a particular step.
  if (item.is === "scenario") return step === undefined && storyCardOf(item.id)?.lesson === lesson;
  if (item.is !== "lesson" || item.id !== lesson) return false;
  if (step === undefined) return true;
  if (precedes(lesson, step, item.from) || precedes(lesson, item.to, step)) return false;
  return item.steps?.some(({ name }) => name === step) ?? true;
}

/** Takes the order of steps from the ready lectures, because the lesson is not loaded. */
function precedes(lesson: string, first = "", second = ""): boolean {
  return Object.values(PLANS)
    .flatMap(({ parts }) => parts)
    .flatMap((part) => (part.is === "lesson" && part.id === lesson ? [part.steps] : []))
    .some((steps) => steps.includes(first) && steps.indexOf(first) < steps.indexOf(second));
}

const showsAny = ({ items }: Playlist, sources: readonly Source[]): boolean =>
  sources.some((source) => items.some((item) => shows(item, source)));

export const taughtExercises = (lecture: Playlist): string[] =>
  [...new Set(lecture.exercises)].filter((key) =>
    showsAny(lecture, EXERCISE_SOURCES.get(key) ?? []),
  );

/** Returns the numbers of the homework's problems whose lessons a copy of a ready lecture lacks. */
export function untaughtProblems(lecture: Playlist): number[] {
  if (!lecture.exercises || !lecture.homework) return [];

  return lecture.homework.items.flatMap((item, index) => {
    if (item.is !== "problem" || !isLesson(item.id)) return [];
    return showsAny(lecture, item.id === "majority" ? QUORUM : [[item.id]]) ? [] : index + 1;
  });
}
