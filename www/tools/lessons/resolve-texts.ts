// Resolves the names in the texts of a lesson or a challenge against its runs.
import { parseAnswer, type Section } from "../../src/course/lesson/parse-text";
import type { ResolvedTexts } from "../../src/course/lesson/prose";
import { type LessonRun, lessonOf, PRACTICE, type Step } from "../../src/course/lesson/steps";
import { spareCore } from "../../src/engine/model/reruns/spare-simulator";
import type { Frame } from "../../src/engine/types";
import type { WorkerClient } from "../../src/engine/worker-client";
import { namesIn, type RichPart } from "../../src/i18n/parts";
import { simulatorPort } from "../simulator-port";
import { resolverOf } from "../stories/run-names";
import { candidatesIn, richPartsOf } from "../stories/split-names";
import { templatesOf } from "./practice-templates";

/** `files` are those of the lesson's directory, by name. Throws if a run cannot be played. */
export async function resolveLesson(files: Record<string, string>): Promise<ResolvedTexts> {
  const { texts, runs, steps } = lessonOf(files);
  const sections = Object.values(texts).flatMap((text) => text.sections);
  const textsAt = (step: string): string[] =>
    sections.filter(({ name }) => name === step).flatMap(textsOf);

  const simulator = spareCore(await simulatorPort());
  const resolved = new Map<string, RichPart[]>();
  for (const [name, run] of runs) {
    const ownSteps = steps.filter((step) => step.run === name);
    const ownTexts = ownSteps.flatMap((step) => textsAt(step.name));
    const resolve = resolverOf(await statesOf(simulator, run, ownSteps, ownTexts));
    for (const text of ownTexts) {
      const parts = richPartsOf(text, resolve);
      if (namesIn(parts).length > 0) resolved.set(text, parts);
    }
  }
  simulator.close();

  return { steps: [...resolved], practice: [...new Set(textsAt(PRACTICE))].flatMap(templatesOf) };
}

/** Each text of a section and its replies, in the pieces in which the page shows it. */
function textsOf(section: Section): string[] {
  const { items, extras, replies } = section;
  const labels = [...items, ...extras].map((item) => parseAnswer(item).label);
  const passages = [section, ...replies].flatMap((passage) => [
    passage.heading,
    passage.button,
    ...passage.body.split("\n"),
    ...passage.items,
    ...passage.extras,
    ...passage.blocks.flatMap((block) => {
      if (block.is === "code") return [];
      if (block.is === "note") return block.text;
      return block.is === "list" ? block.items : block.rows.flat();
    }),
  ]);
  return [...labels, ...passages];
}

/** Returns a run's initial state and, if the texts need them, those at the steps and the end. */
async function statesOf(
  simulator: WorkerClient,
  { script, steps: length }: LessonRun,
  steps: readonly Step[],
  texts: readonly string[],
): Promise<Frame[]> {
  if (texts.flatMap(candidatesIn).every(({ is }) => is === "host")) {
    return (await simulator.ask({ do: "open", script })).frames;
  }

  const { frames } = await simulator.ask({ do: "open", played: script });
  const positions = steps.flatMap((step) =>
    step.is === "question" ? [step.position, step.known] : step.position,
  );
  for (const at of new Set([...positions, length])) {
    const request = { do: "frames", branch: 0, from: at, to: at, with_state: true } as const;
    frames.push(...(await simulator.ask(request)).frames);
  }
  return frames;
}
