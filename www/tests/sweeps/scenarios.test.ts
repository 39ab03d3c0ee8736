// Plays every script of lessons/ in the WebAssembly module, and checks its result and its captions.
// tests/integration/lessons.rs plays the same scripts natively.
import { expect, test } from "vitest";

import type {
  ClientFrame,
  Frame,
  MessageFrame,
  ServerFrame,
  Variables,
} from "../../src/engine/types";
import { type Scene, sentencesFor } from "../../src/i18n/caption";
import { LANGUAGES } from "../../src/i18n/language";
import { setLanguage } from "../../src/i18n/t.svelte";
import { spareCore } from "../../src/engine/model/reruns/spare-simulator";
import { faultIndex } from "../../src/engine/model/reruns/sweep-choice";
import { loadScenarioTexts } from "../../src/manual/load-scenario-texts";
import { styleDefects } from "../support/captions";
import { screenDefects } from "../support/screen-defects";
import { casesOfPart, thinned } from "../support/part";
import { realPort } from "../support/real";
import { unmappedEvents } from "../support/rules";
import { runDefects } from "../support/stage-defects";

const scripts = import.meta.glob<string>(["./course/*/script*.txt", "./scenarios/*/*.txt"], {
  base: "../../../lessons",
  query: "?raw",
  import: "default",
  eager: true,
});
const texts = await loadScenarioTexts();
const stories = texts.filter(({ screens }) => screens.length > 1);
/** The page does not open these scenarios, which have fifty clients. */
const NOT_SHOWN = [
  "./scenarios/recipes/simple-lock-50-clients.txt",
  "./scenarios/recipes/fair-lock-50-clients.txt",
];
/** Longer scenarios only repeat one request. */
const NARRATED_STEPS_MAX = 3000;

/** Passing a lock through fifty clients takes a minute, so simple-lock-50-clients ends after the second holder. */
function shortened(name: string, script: string): string {
  return name === "./scenarios/recipes/simple-lock-50-clients.txt"
    ? script.replace(/== 50 within 60s\n[^]*/, "== 2 within 60s\n")
    : script;
}

/** Yields each narrated step with its scene. Frames contain only what has changed. */
function* narratedSteps(frames: readonly Frame[]): Generator<[Scene, Frame]> {
  const servers = new Map<number, ServerFrame>();
  const clients = new Map<string, ClientFrame>();
  const messages = new Map<string, { flight: MessageFrame }>();
  for (const frame of frames) {
    for (const server of frame.servers) servers.set(server.sid, server);
    for (const client of frame.clients) clients.set(client.host, client);
    for (const flight of frame.sent) messages.set(flight.id, { flight });
    if (frame.narration.length > 0) {
      const flights = [...messages.values()] as Scene["flights"];
      yield [{ servers: [...servers.values()], clients: [...clients.values()], flights }, frame];
    }
    for (const { id } of frame.ended) messages.delete(id);
  }
}

/** Checks every sentence, because each can be a caption or an entry of the Events tab. */
async function captionDefects(frames: readonly Frame[]): Promise<string[]> {
  const steps = [...narratedSteps(frames)];
  const defects: string[] = [];
  for (const language of LANGUAGES) {
    await setLanguage(language);
    const captions = new Set(
      steps.flatMap(([scene, frame]) =>
        sentencesFor(scene, frame.narration).map(({ text }) => text),
      ),
    );
    defects.push(...[...captions].flatMap((text) => styleDefects(text, language)));
  }
  return defects;
}

const storyOf = (name: string) => stories.find(({ key }) => name.endsWith(`/${key}.txt`));

/** The short version plays more of the stories, because only this test checks their screens. */
const PLAYED = [
  ...thinned(
    Object.entries(scripts).filter(([name]) => storyOf(name)),
    3,
  ),
  ...thinned(
    Object.entries(scripts).filter(([name]) => !storyOf(name)),
    30,
  ),
];

const client = spareCore(realPort());

/** What if? opens on a scenario's `@fault`, which it needs if its run has several. */
async function faultDefects(name: string, position: number): Promise<string[]> {
  const text = texts.find(
    ({ key }) => name.startsWith("./scenarios/") && name.endsWith(`/${key}.txt`),
  );
  if (!text) return [];

  const { data = "" } = await client.ask({ do: "variables", branch: 0, position });
  const variables = JSON.parse(data) as Variables;
  if (text.fault === undefined) return variables.faults.length > 1 ? ["no @fault"] : [];
  return faultIndex(variables, text.fault) === null ? [`no fault "${text.fault}"`] : [];
}

test.each(casesOfPart(PLAYED))(
  "%s ends as it expects, with well-formed captions and a legible stage",
  async (name, whole) => {
    const script = shortened(name, whole);
    const { view, marks, frames: initial } = await client.ask({ do: "open", played: script });
    expect(view.length).toBeGreaterThan(0);
    await client.ask({ do: "seek", branch: 0, position: view.length });
    const lines = script.split("\n");
    for (const line of lines.slice(
      lines.findLastIndex((other) => !/^(expect|#|$)/.test(other)) + 1,
    )) {
      // Counting events would replay the run, so those predicates are checked only natively.
      const predicate = /^expect (?!.*count\()(.+)/.exec(line)?.[1];
      if (predicate) expect((await client.ask({ do: "check", predicate })).value, line).toBe(true);
    }
    if (NOT_SHOWN.includes(name)) return;
    expect(await faultDefects(name, view.length)).toEqual([]);
    const { frames } = await client.ask({
      do: "frames",
      branch: 0,
      from: 0,
      to: Math.min(view.length, NARRATED_STEPS_MAX),
    });
    await setLanguage("en");
    expect(runDefects([...initial.slice(0, 1), ...frames])).toEqual([]);
    expect(unmappedEvents([...initial.slice(0, 1), ...frames])).toEqual([]);
    expect(await captionDefects(frames)).toEqual([]);

    const story = storyOf(name);
    if (story)
      expect(
        screenDefects(story.screens, new Map(marks), [...initial.slice(0, 1), ...frames]),
      ).toEqual([]);
  },
  // slow-client takes about ten seconds to simulate, and much longer on a busy machine.
  120_000,
);
