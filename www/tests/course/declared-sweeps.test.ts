// The sweeps that lessons and stories name with `@try`.
import { expect, test } from "vitest";

import table from "../../../lessons/sweeps.tsv?raw";
import { LESSONS, loadLesson } from "../../src/course/lesson/catalogue";
import { linkBeforeFault } from "../../src/course/lesson/link-before-fault";
import { sectionOf } from "../../src/course/lesson/parse-text";
import type { Step } from "../../src/course/lesson/steps";
import { withSweepLast } from "../../src/course/lesson/sweep-last";
import { Lab } from "../../src/engine/model/lab.svelte";
import { type DeclaredTopic, parseTopic } from "../../src/engine/model/reruns/parse-topic";
import { spareCore } from "../../src/engine/model/reruns/spare-simulator";
import { Sweep } from "../../src/engine/model/reruns/sweep.svelte";
import type { Band, Phrase, SweepResult } from "../../src/engine/types";
import { microsOf, valueText } from "../../src/lab/what-if/wording";
import { loadScenarioTexts } from "../../src/manual/load-scenario-texts";
import { findScenario } from "../../src/manual/scenarios";
import { scriptOf } from "../../src/manual/scripts";
import { defined } from "../support/defined";
import { thinned } from "../support/part";
import { realPort } from "../support/real";

type Declared = { name: string; script: string; topic: DeclaredTopic };

/** What each band with an outcome must say. */
const CLAIMS = Array.from(table.matchAll(/^([\w/-]+)\t(.+)$/gm), ([, name = "", band = ""]) => ({
  name,
  band: new RegExp(band),
}));

const DECLARED = [...(await lessonSweeps()), ...(await storySweeps())];

async function lessonSweeps(): Promise<Declared[]> {
  const found: Declared[] = [];
  for (const id of LESSONS) {
    const { steps, texts, runs } = await loadLesson(id);
    for (const { name, run } of steps) {
      const topic = sectionOf(texts.en, name)?.sweep;
      if (topic)
        found.push({ name: `${id}/${name}`, script: defined(runs.get(run)).script, topic });
    }
  }
  return found;
}

async function storySweeps(): Promise<Declared[]> {
  const found: Declared[] = [];
  for (const { key: name, sweep: topic } of await loadScenarioTexts()) {
    if (topic) found.push({ name, script: await scriptOf(defined(findScenario(name))), topic });
  }
  return found;
}

/** The keys of a band's sentences, each with its arguments, as in "outcome.result OK c1". */
function outcomeOf({ ending, facts }: Band): string {
  const valuesOf = (args: object): string[] =>
    Object.values(args).flatMap((arg: unknown) =>
      arg instanceof Object ? valuesOf(arg) : String(arg),
    );
  const withParts = (phrase: Phrase): Phrase[] => [
    phrase,
    ...(phrase.parts ?? []).flatMap(([, part]) => withParts(part)),
  ];
  return [...(ending ? [ending] : []), ...facts.flatMap(withParts)]
    .map(({ key, args }) => [key, ...valuesOf(args)].join(" "))
    .join("; ");
}

/** A band of values reads "1–5, 2–10 s: OUTCOME", with its measurements in whole seconds. */
function describeBands(result: SweepResult): string[] {
  const seconds = (point: number): number =>
    Math.round((microsOf(result.points[point]?.measure ?? { is: "nothing" }) ?? Infinity) / 1e6);
  const bands = result.bands.filter(({ tone }) => tone !== "unknown");
  return bands.map((band) => {
    const { first, last } = band;
    const outcome = outcomeOf(band);
    if (!result.unit) return outcome;
    const range = `${valueText(result, first)}–${valueText(result, last)}`;
    return `${range}, ${seconds(first)}–${seconds(last)} s: ${outcome}`;
  });
}

test("lessons/sweeps.tsv has the claims of each sweep, and no others", () => {
  const namesOf = (all: readonly { name: string }[]) => new Set(all.map(({ name }) => name));
  expect(namesOf(CLAIMS)).toEqual(namesOf(DECLARED));
});

test.each(thinned(DECLARED, 5))(
  "$name shows what its text claims",
  async ({ name, script, topic }) => {
    const lab = new Lab(realPort());
    await lab.opener.openPlayed(script, 0);
    await lab.player.reach(lab.preparedSteps);
    const sweep = new Sweep(lab, { isTrack: true });
    await sweep.open({ ...topic, end: lab.preparedSteps });

    expect([sweep.status, sweep.error]).toEqual(["done", null]);
    if (topic.fault) expect(sweep.fault?.action).toContain(topic.fault);
    const own = CLAIMS.filter((claim) => claim.name === name);
    const claims = own.map(({ band }): unknown => expect.stringMatching(band));
    const result = defined(sweep.result);
    expect(describeBands(result)).toEqual(claims);
    const borders = result.unit === "us" ? result.bands.slice(1) : [];
    expect(borders.filter(({ first }) => !result.points[first]?.is_edge)).toEqual([]);
    lab.dispose();
  },
);

test.each(LESSONS)("in the course, %s has no step between a sweep and its end", async (id) => {
  const content = await loadLesson(id);
  const isSweep = ({ name }: Step): boolean => Boolean(sectionOf(content.texts.en, name)?.sweep);
  const { steps } = withSweepLast(content);
  expect(steps.filter((step) => !isSweep(step))).toEqual(
    content.steps.filter((one) => !isSweep(one)),
  );
  if (steps.some(isSweep)) expect(steps.findIndex(isSweep)).toBe(steps.length - 2);
});

test("a lesson opens a run in the lab just before its fault", async () => {
  const { link } = defined((await loadLesson("uncommitted")).runs.get("moments"));
  const lab = new Lab(realPort());
  await lab.opener.openLink(await linkBeforeFault(link, spareCore(realPort())));
  expect(lab.stepPicture?.servers[2]?.up?.role).toBe("Leading");

  await lab.player.reach(lab.position + 1);
  lab.player.seekPosition(lab.position + 1);
  expect(lab.stepPicture?.servers[2]?.up).toBeNull();
  lab.dispose();
});

test("a directive names a value, a measure and a fault", () => {
  expect(parseTopic("delay latency of delay 1->2")).toEqual({
    value: "delay",
    measure: "latency",
    fault: "delay 1->2",
  });
});

test.each(["", "moment", "moment outage of crash 3", "syncLimit", "servers of"])(
  '"@try %s" is invalid',
  (text) => {
    expect(() => parseTopic(text)).toThrow(`invalid "@try ${text}"`);
  },
);
