// Draws the frames on which each lesson ends: the passages of its text that have `@recap`.
import { type LessonId, LESSONS } from "../../src/course/lesson/catalogue";
import type { RecapPicture } from "../../src/course/lesson/directives";
import { settingAt } from "../../src/course/lesson/layout";
import { type Passage, plainText, replyOf, sectionOf } from "../../src/course/lesson/parse-text";
import { type LessonContent, lessonOf, type Step } from "../../src/course/lesson/steps";
import type { Recaps } from "../../src/course/stories/cards";
import type { Mark } from "../../src/stage/pieces/marks";
import { readLessonFiles } from "../lesson-files";
import { DEFAULT_LOOK } from "../stories/parse-texts";
import { drawClients } from "./clients";
import { type CoverState, coverStateAt, playScript } from "./cover-states";
import { localize } from "./localize";
import { drawLogs } from "./logs";
import { drawPaxos } from "./paxos";
import { drawServers } from "./servers";
import { drawZnodes } from "./znodes";

const FRAMES_MAX = 3;

const DRAWERS: Record<RecapPicture, (state: CoverState) => Mark[]> = {
  servers: drawServers,
  votes: drawServers,
  logs: drawLogs,
  data: drawZnodes,
  clients: drawClients,
  paxos: drawPaxos,
};

/** Adds an error for each lesson whose frames cannot be drawn. */
export async function drawRecaps(errors: Error[]): Promise<Recaps> {
  const recaps: Recaps = {};
  for (const id of LESSONS) {
    try {
      recaps[id] = await framesOf(id);
    } catch (cause) {
      errors.push(new Error(`cannot draw the ending of ${id}: ${String(cause)}`, { cause }));
    }
  }
  return recaps;
}

/** A question is summed up by its explanation. */
function passageOf(text: LessonContent["texts"]["en"], { is, name }: Step): Passage | undefined {
  const section = sectionOf(text, name);
  return is === "mark" ? section : replyOf(section, "why");
}

async function framesOf(id: LessonId): Promise<Recaps[string]> {
  const { texts, runs, steps } = lessonOf(await readLessonFiles(id));
  const played = new Map<string, Awaited<ReturnType<typeof playScript>>>();
  const frames: Recaps[string] = [];
  for (const step of steps) {
    const passage = passageOf(texts.en, step);
    if (!passage?.recap) continue;
    if (step.is === "task") throw new Error(`the task ${step.name} has no fixed picture`);

    const { record } = played.get(step.run) ?? (await play(step.run));
    const { path, parts } = settingAt(texts.en, step.name, passage);
    const evidence =
      passage.recap === "votes" ? ({ kind: "election", server: null } as const) : null;
    const position = step.is === "question" ? step.known : step.position;
    const text = plainText([passage.heading, passage.body, ...passage.focus].join(" "));
    const state = coverStateAt(record, position, { ...DEFAULT_LOOK, path, evidence }, text);
    const draw = DRAWERS[passage.recap];
    const localized = await localize((language) => ({
      line: passageOf(texts[language], step)?.heading ?? "",
      marks: draw({ ...state, hidesEpochs: !parts.has("epochs") }),
    }));
    frames.push({ step: step.name, ...localized });
  }
  if (frames.length === 0 || frames.length > FRAMES_MAX)
    throw new Error(`expected 1 to ${FRAMES_MAX} passages with @recap, found ${frames.length}`);
  return frames;

  async function play(name: string): ReturnType<typeof playScript> {
    const run = await playScript(runs.get(name)?.script ?? "");
    played.set(name, run);
    return run;
  }
}
