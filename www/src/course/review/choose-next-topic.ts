// Rates each topic by the user's results, and chooses the topic of the next problem.
import { DRILLS } from "../outline/drills";
import { HOUR_LESSONS } from "../outline/short-routes";
import { type LessonId, LESSONS, topicOf } from "../lesson/catalogue";
import { isPath, PATHS, pathsOf } from "../lesson/course-paths";
import { finished, hasFinishedShort, outcomes, results, scoreOf } from "../lesson/saved-progress";
import { readStored, writeStored } from "../../engine/model/storage/browser-storage";
import { workKey } from "../../engine/model/storage/student-work";
import { isDrill, type Topic, TOPICS } from "../problem/topics";

export const GROUPS = ["all", "hour", "finished", ...PATHS] as const;
export type Scope = (typeof GROUPS)[number] | Topic;

const LEVELS = ["weak", "new", "solid"] as const;

export type Standing = {
  topic: Topic;
  level: (typeof LEVELS)[number];
  /** The score in practice. */
  correct: number;
  tries: number;
  /** The number of wrong predictions in the topic's lessons. */
  missed: number;
  /** The lessons in which they were made. A lesson without problems has the topic of another. */
  missedIn: LessonId[];
  /** True if the user has finished a lesson that teaches the topic, or its short version. */
  isTaught: boolean;
};

/** A topic that was asked, and whether it was weak then. */
export type Asked = { topic: Topic; wasWeak: boolean };

/** After a mistake, a topic is weak until this many problems in a row are solved. */
export const STREAK = 2;
/** The number of other problems between two of one topic. */
const SPACING = 2;
/** After this many problems from weak topics, one comes from another topic. */
const WEAK_RUN_MAX = 2;
const ASKED_KEY = workKey("topics");

/** Replaces the stored list if the browser refuses to write. */
let unstored: Asked[] | undefined;

const lessonsFor = (topic: Topic): readonly LessonId[] =>
  isDrill(topic) ? DRILLS[topic] : [topic];

/** Returns the topics of a scope: the weak ones first, and among those the lowest score. */
export function standings(scope: Scope = "all"): Standing[] {
  const all = results();
  const done = finished();

  const rate = (topic: Topic): Standing => {
    const own = all.filter(({ lesson }) => topicOf(lesson) === topic);
    const { correct, tries } = scoreOf(own, "practice");
    const predictions = scoreOf(own, "question");
    const missed = predictions.tries - predictions.correct;
    const mistakes = own.filter((result) => result.kind === "question" && result.correct === 0);
    const missedIn = LESSONS.filter((id) => mistakes.some(({ lesson }) => lesson === id));
    const latest = outcomes(topic).slice(-STREAK);
    const hasRecovered = latest.length === STREAK && latest.every(Boolean);
    const isWeak = (missed > 0 || correct < tries || latest.includes(false)) && !hasRecovered;
    const level = levelOf(isWeak, tries);
    const isTaught = lessonsFor(topic).some((id) => done.includes(id) || hasFinishedShort(id));
    return { topic, level, correct, tries, missed, missedIn, isTaught };
  };

  const isInScope = ({ topic, isTaught }: Standing): boolean => {
    if (scope === "hour") return HOUR_LESSONS.some((id) => id === topic);
    if (isPath(scope)) return lessonsFor(topic).some((id) => pathsOf(id).includes(scope));
    return scope === "all" || scope === topic || (scope === "finished" && isTaught);
  };

  const score = ({ correct, tries, missed }: Standing): number => correct / (tries + missed || 1);
  return TOPICS.map(rate)
    .filter(isInScope)
    .sort((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level) || score(a) - score(b));
}

/** The topics that a review asks. For a learner, the mixed sets leave out what is not taught yet. */
export function askedTopics(scope: Scope): Standing[] {
  const topics = standings(scope);
  const isMixed = scope === "all" || scope === "hour";
  if (!isMixed || !topics.some(({ isTaught }) => isTaught)) return topics;
  return topics.filter(({ isTaught, level }) => isTaught || level === "weak");
}

function levelOf(isWeak: boolean, tries: number): Standing["level"] {
  if (isWeak) return "weak";
  return tries === 0 ? "new" : "solid";
}

/**
 * Chooses a weak topic if one is due, and otherwise the topic that has waited longest. Among topics
 * that were never asked, those of finished lessons come first. `asked` has the latest last.
 */
function chooseTopic(topics: readonly Standing[], asked: readonly Asked[]): Standing | undefined {
  const lastAsked = ({ topic }: Standing): number => asked.findIndex((one) => one.topic === topic);
  const queue = [...topics].sort((a, b) => lastAsked(a) - lastAsked(b));
  const due = queue.filter((one) => lastAsked(one) < Math.max(0, asked.length - SPACING));
  const weak = due.find(({ level }) => level === "weak");
  const others = due.filter(({ level }) => level !== "weak");
  const weakRun = asked.length - 1 - asked.findLastIndex(({ wasWeak }) => !wasWeak);
  if (weak && (weakRun < WEAK_RUN_MAX || others.length === 0)) return weak;
  const unasked = others.filter((one) => lastAsked(one) < 0);
  const taught = unasked.filter(({ isTaught }) => isTaught);
  const pool = taught.length > 0 ? taught : unasked;
  return pool[Math.floor(Math.random() * pool.length)] ?? others[0] ?? queue[0];
}

/** Chooses the next topic of a scope, and records it. Returns undefined if the scope is empty. */
export function nextTopic(scope: Scope): Topic | undefined {
  const isValid = (list: Asked[]): boolean => list.every(({ topic }) => typeof topic === "string");
  const asked = unstored ?? readStored("browser", ASKED_KEY, isValid) ?? [];
  const chosen = chooseTopic(askedTopics(scope), asked);
  if (!chosen) return undefined;
  const { topic, level } = chosen;
  const next = [
    ...asked.filter((one) => one.topic !== topic),
    { topic, wasWeak: level === "weak" },
  ];
  unstored = writeStored("browser", ASKED_KEY, next) ? undefined : next;
  return topic;
}
