// Opens a lesson in a lab.
import { requestMessages, t } from "../../i18n/t.svelte";
import type { LabWith } from "../../engine/model/api";
import { currentId } from "../../ui/old-ids";
import { isLesson, type LessonId, loadLesson } from "./catalogue";
import { loadFirstEdition } from "./first-edition";
import { HIDDEN_TEXTS } from "./hidden-texts";
import { Lesson, type LessonRecord, type OnResult } from "./lesson.svelte";
import LessonView from "./LessonView.svelte";
import { recordResult, SHORT } from "./saved-progress";
import { type SavedStep, stepPath } from "./saved-step.svelte";
import { loadShortVersion } from "./short-version";
import { type LessonContent, PRACTICE } from "./steps";
import { sectionOf } from "./parse-text";

export type OpenLesson = { View: typeof LessonView; id: LessonId; lesson: Lesson };

/** What the course adds to a lesson. Embeds and lectures have none of it. */
export type Course = {
  /** Returns the answer or the attempt to continue with. */
  savedStep: (id: LessonId) => SavedStep | undefined;
  /** May reorder the steps. */
  arrange: (content: LessonContent) => LessonContent;
  recordOf: (id: LessonId, content: LessonContent) => LessonRecord;
};

/**
 * Opens `#/lesson/ID`, `#/lesson/ID/STEP` or `#/lesson/ID/practice/SEED`, or the short
 * version at `#/lesson/ID/short` or `#/lesson/ID/short/STEP`. One of the `HIDDEN_TEXTS` may
 * follow a step. The text is ready at once, and `ready` resolves when the lab shows the step. For an
 * unknown lesson it returns null, and `lab.problem` has the reason. It also returns null if
 * `isWanted` is false after the download.
 */
export async function openLesson(
  lab: LabWith<"player" | "edits" | "opener" | "queries" | "select" | "refuse">,
  address: string,
  isWanted: () => boolean = () => true,
  course?: Course,
): Promise<(OpenLesson & { ready: Promise<void> }) | null> {
  const [requested = "", ...rest] = address.split("/").slice(2);
  const id = currentId(requested);

  // Later steps name actions, and show parts that are loaded on demand.
  requestMessages();

  if (!isLesson(id)) {
    lab.refuse(t("lesson.unknown", { id }));
    return null;
  }

  const short = rest[0] === SHORT ? await loadShortVersion(id) : null;
  const parts = rest.slice(short ? 1 : 0);
  const hidden = HIDDEN_TEXTS.find((text) => parts.length === 2 && text === parts[1]);
  const path = (hidden ? parts.slice(0, 1) : parts).join("/");
  const whole = short ?? (await loadLesson(id));
  const content = short ?? course?.arrange(whole) ?? whole;
  if (!isWanted()) return null;
  const onresult: OnResult = ({ is, name }, correct, choice) =>
    recordResult(id, name === PRACTICE ? PRACTICE : is, name, correct, choice);
  const lesson = new Lesson(lab, content, onresult, course?.recordOf(id, content));

  const saved = course?.savedStep(id);
  // The picture of the previous lesson would be false under this one's text.
  const opening = lab.opener.whileOpening(() => openStep(lab, id, lesson, path, saved), null);
  const ready = opening.then(async () => {
    if (hidden && isWanted()) return lesson.reveal(hidden);
    if (saved?.path !== stepPath(lesson) || !saved.choice || !isWanted()) return;
    if (saved.explained) await lesson.restoreAnswer(saved.choice);
    else void lesson.choose(saved.choice);
  });
  return { View: LessonView, id, lesson, ready };
}

async function openStep(
  lab: LabWith<"player" | "edits" | "opener" | "queries" | "select" | "refuse">,
  id: LessonId,
  lesson: Lesson,
  name: string,
  saved?: SavedStep,
): Promise<void> {
  const { steps, texts } = lesson.content;
  const practice = /^practice(?:\/(\d{1,9}))?$/.exec(name);
  if (practice) return lesson.startPractice(practice[1] ? Number(practice[1]) : undefined);
  const names = steps.map((step) => step.name);
  const index = names.includes(name)
    ? names.indexOf(name)
    : names.findIndex((step) => sectionOf(texts.en, step)?.formerNames.includes(name));
  const attempt = saved?.path === name ? saved.attempt : null;
  await lesson.goTo(Math.max(0, index), attempt ?? undefined);
  if (name === "" || index >= 0) return;
  const former = await loadFirstEdition().catch(() => null);
  if (!former?.[id]?.steps.includes(name)) {
    lab.refuse(t("lesson.unknownPart", { name, all: names }));
  }
}
