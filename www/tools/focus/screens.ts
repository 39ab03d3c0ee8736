// Composes the screens of the stories and the lessons as the page does, without a browser.
import { readFile } from "node:fs/promises";

import {
  disclose,
  hiddenParts as hiddenInLesson,
  hostNamed,
  overlayOf,
  partsOfQuestion,
} from "../../src/course/lesson/introduced-parts";
import { settingAt } from "../../src/course/lesson/layout";
import { type Reply, replyOf, sectionOf } from "../../src/course/lesson/parse-text";
import { shortVersionOf } from "../../src/course/lesson/short-version";
import { showsTimers } from "../../src/course/lesson/directives";
import { evidenceOf } from "../../src/course/lesson/step-evidence";
import { type LessonContent, lessonOf, type Step } from "../../src/course/lesson/steps";
import type { ScenarioText } from "../../src/course/stories/scenario-text";
import { calmPicture, hiddenParts } from "../../src/course/story-player/calm-picture";
import { spotlightOf } from "../../src/course/story-player/screen-spotlight";
import { NO_PATH } from "../../src/engine/model/commands/selection-state.svelte";
import { type Picture, pictureAt } from "../../src/engine/model/picture/picture";
import type { BranchRecord } from "../../src/engine/model/record/branch-record";
import { BranchingRun } from "../../src/engine/model/record/branching-run";
import { START } from "../../src/engine/model/record/cursor";
import type { WorkerClient } from "../../src/engine/worker-client";
import { asksForCalls } from "../../src/lab/band/spotlight";
import { resolveFocus } from "../../src/stage/focus";
import { NO_SUBJECT, withFocusInView } from "../../src/stage/subject";
import { readLessonFiles } from "../lesson-files";
import { hasShortVersion, shortTexts } from "../lessons/short-version";
import type { WrittenScenario } from "../stories/parse-texts";
import type { Screen } from "./undrawn";

const AT_REST = { heartbeats: false, reducedMotion: true };

type PlayedRun = { record: BranchRecord; marks: ReadonlyMap<string, number> };

async function play(simulator: WorkerClient, script: string): Promise<PlayedRun> {
  const run = new BranchingRun(simulator);
  const { record } = await run.open({ played: script, from: Infinity });
  return { record, marks: run.scriptMarks };
}

function pictureOf(record: BranchRecord, position: number): Picture {
  const picture = pictureAt(record, { ...START, position }, AT_REST);
  if (!picture) throw new Error(`its run has no step ${position}`);
  return picture;
}

/** `written` and `text` are the same scenario, before and after its names were resolved. */
export async function storyScreens(
  simulator: WorkerClient,
  topic: string,
  written: WrittenScenario,
  text: ScenarioText,
): Promise<Screen[]> {
  const file = new URL(`../../../lessons/scenarios/${topic}/${text.key}.txt`, import.meta.url);
  const { record, marks } = await play(simulator, await readFile(file, "utf8"));

  return text.screens.map((screen, index) => {
    const { key, look, terms } = screen;
    const picture = pictureOf(record, marks.get(key) ?? 0);
    const spotlight = spotlightOf(screen);
    const subject = { ...spotlight, terms };
    const hasEntries = picture.servers.some(({ log }) => log.length > 0);
    const calm = calmPicture(picture, text, screen);
    return {
      name: `${text.key}/${key}`,
      focus: written.screens[index]?.focus ?? [],
      view: look.view,
      picture: look.view === "servers" ? calm : picture,
      options: {
        path: look.path === NO_PATH ? null : look.path,
        arrangement: look.arrangement,
        hidden: hiddenParts(text, screen, hasEntries),
        subject,
      },
      listsCalls: asksForCalls(spotlight),
    };
  });
}

/** Leaves out the screens whose run depends on the learner: solved tasks, variants and practice. */
/** Includes the screens of the lesson's short version. */
export async function lessonScreens(simulator: WorkerClient, id: string): Promise<Screen[]> {
  const files = await readLessonFiles(id);
  const whole = lessonOf(files);
  const versions = new Map([[id, whole]]);
  if (hasShortVersion(files)) versions.set(`${id}/short`, shortVersionOf(files, shortTexts(files)));

  const screens: Screen[] = [];
  for (const [run, { script }] of whole.runs) {
    const { record } = await play(simulator, script);
    for (const [name, content] of versions) screens.push(...runScreens(name, content, run, record));
  }
  return screens;
}

function runScreens(
  id: string,
  content: LessonContent,
  run: string,
  record: BranchRecord,
): Screen[] {
  const steps = content.steps.filter((step) => step.run === run);
  return steps.flatMap((step) => {
    const why = replyOf(sectionOf(content.texts.en, step.name), "why");
    const replies = step.is === "question" && why ? [undefined, why] : [undefined];
    return replies.map((reply) => stepScreen(id, content, record, step, reply));
  });
}

function stepScreen(
  id: string,
  content: LessonContent,
  record: BranchRecord,
  step: Step,
  why: Reply | undefined,
): Screen {
  const setting = settingAt(content.texts.en, step.name, why);
  const { passage, view, figure, path, arrangement } = setting;
  if (!passage) throw new Error(`${step.name} has no text`);

  const isAsking = step.is === "question" && !why;
  const position = step.is === "question" && why ? step.known : step.position;
  const picture = pictureOf(record, position);
  const parts = isAsking ? partsOfQuestion(setting.parts) : setting.parts;
  const focus = resolveFocus(passage.focus, (name) => hostNamed(name, picture));
  const place = { step, passage, setting, content, at: content.steps.indexOf(step) };
  const progress = { explained: why !== undefined, showsVariant: false, player: { clip: null } };
  const evidence = evidenceOf({ ...place, ...progress }, record, position)?.decision ?? null;

  return {
    name: `${id}/${step.name}${why ? "/why" : ""}`,
    focus: passage.focus,
    view: view === "none" || figure !== null ? null : view,
    picture: disclose(picture, parts, showsTimers(parts) && !isAsking),
    options: {
      path,
      arrangement,
      hidden: [...hiddenInLesson(parts), ...(isAsking ? ["reasons" as const] : [])],
      subject: { ...withFocusInView(NO_SUBJECT, focus), evidence },
      overlay: overlayOf(parts, new Map()),
    },
    listsCalls: parts.has("calls"),
  };
}
