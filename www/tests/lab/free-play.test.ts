// Free play on a virtual clock: how it opens, how long its captions stay, and where it rests.
import { afterEach, beforeAll, expect, test, vi } from "vitest";

import { freePlayScript, freePlaySizeOf } from "../../src/engine/model/setups/free-play";
import { Lab } from "../../src/engine/model/lab.svelte";
import { SERVERS_MAX } from "../../src/engine/model/setups/presets";
import { fullCaptionOf } from "../../src/i18n/ending";
import { suggestionFor } from "../../src/lab/actions/suggestion";
import { WORKBENCH_PLAYBACK } from "../../src/lab/workbench/playback-options";
import { defined } from "../support/defined";
import { loadCore, realPort } from "../support/real";

const FRAME_MS = 50;

beforeAll(loadCore);
afterEach(() => vi.unstubAllGlobals());

async function freePlay(servers: number) {
  const frames: FrameRequestCallback[] = [];
  vi.stubGlobal("requestAnimationFrame", (frame: FrameRequestCallback) => frames.push(frame));
  vi.stubGlobal("cancelAnimationFrame", () => frames.splice(0));
  const lab = new Lab(realPort(), { ...WORKBENCH_PLAYBACK, byPhase: true });
  expect(await lab.opener.openAtRest(freePlayScript({ servers, clients: 1 }))).toBe(true);
  let now = 0;

  async function nextFrame() {
    for (const frame of frames.splice(0)) frame(now);
    now += FRAME_MS;
    await new Promise((resolve) => setImmediate(resolve));
  }

  /** Acts, and plays until the lab rests. Returns each caption and how long it stayed. */
  async function act(line: string) {
    const captions: { text: string; ms: number }[] = [];
    expect(await lab.edits.act(line), line).toBe(true);
    for (const end = now + 300_000; lab.playing && now < end;) {
      const text = fullCaptionOf(defined(lab.picture));
      if (captions.at(-1)?.text !== text) captions.push({ text, ms: 0 });
      defined(captions.at(-1)).ms += FRAME_MS;
      await nextFrame();
    }
    expect(lab.resting, line).toBe(true);
    return captions;
  }
  return { lab, act, nextFrame, seconds: () => defined(lab.picture).at_us / 1e6 };
}

test("every size opens with all servers serving the first color", async () => {
  for (let servers = 1; servers <= SERVERS_MAX; servers += 1) {
    const { lab } = await freePlay(servers);
    const picture = defined(lab.picture);
    const values = picture.servers.map((server) => picture.data.read(server, "/color").znode?.data);
    expect(values).toEqual(Array(servers).fill("cyan"));
    expect([lab.resting, lab.canUndo, picture.flights]).toEqual([true, false, []]);
    expect(freePlaySizeOf(lab.source)).toEqual({ servers, clients: 1 });
  }
  expect(freePlaySizeOf(`${freePlayScript({ servers: 3, clients: 1 })}crash 1\n`)).toBeNull();
  expect(freePlaySizeOf(null)).toBeNull();
});

test("free play waits with `advance`, and recognizes its stored script of version 1 with `run for`", () => {
  const size = { servers: 3, clients: 1 };
  const script = freePlayScript(size);
  expect(script).not.toContain("run for");
  const stored = script
    .replace("zablab script 2", "zablab script 1\ngiven revision 4")
    .replace(/advance .*/, "run for 200ms")
    .replace(/advance .*/, "run for 2500ms");
  expect(freePlaySizeOf(stored)).toEqual(size);
});

test.each([1, 3, 5, 7])("with %i servers, the first Play lets idle time pass", async (servers) => {
  const { lab, nextFrame, seconds } = await freePlay(servers);
  lab.player.play();
  while (lab.playing && seconds() < 10) await nextFrame();
  expect(seconds()).toBeGreaterThanOrEqual(10);
});

test("each suggestion leads to the next, and the clock stops after each", async () => {
  const { lab, act, seconds } = await freePlay(3);
  for (const [suggestion, line] of [
    ["write", 'c1: set /color "pink"'],
    ["crash", "crash 3"],
    ["start", "start 3"],
    ["partition", "partition 3 from 1,2"],
    ["heal", "heal"],
  ] as const) {
    expect(suggestionFor(lab)).toBe(suggestion);
    await act(line);
  }
  expect(suggestionFor(lab)).toBe("dare");
  expect(seconds()).toBeLessThan(40);
});

test("the lab does not rest before a timeout has fired", async () => {
  const { lab, act } = await freePlay(3);
  await act("pause 3");
  expect(lab.picture?.ensemble?.leader).toBe(2);
});

test.each([
  [3, ["crash 3", "crash 2", "start 2", "start 3", "pause 1", "resume 1"]],
  [5, ["partition 4,5 from 1,2,3", "crash 1", "heal", "start 1", "isolate 3"]],
])("with %i servers, every caption stays for a second", async (servers, lines) => {
  const { act } = await freePlay(servers);
  const brief = [];
  for (const line of lines) {
    const captions = await act(line);
    brief.push(...captions.slice(0, -1).filter(({ ms }) => ms < 1000));
  }
  expect(brief).toEqual([]);
});
