// Early pictures: the first run before the simulator has loaded, and a link's final state before
// its steps have.
import { expect, test, vi } from "vitest";

import taps from "virtual:door-taps";
import door from "virtual:front-door";
import known from "virtual:first-run";
import { ahead } from "../../src/engine/prerecorded-responses";
import type { FromWorker, Port, ToWorker } from "../../src/engine/worker-client";
import { FREE_PLAY, freePlayScript } from "../../src/engine/model/setups/free-play";
import { Lab } from "../../src/engine/model/lab.svelte";
import { FIRST_TAPS, linesOf, seekTapTime } from "../../src/lab/toy/first-taps";
import { DOOR_SCRIPT } from "../../src/lab/toy/run";
import { actionsOf, DEFAULT, scriptOf } from "../../src/engine/model/setups/presets";
import { launch } from "../support/real";

/** Imitates worker.ts with a simulator that loads when `come` is called. */
function lateCore(): { port: Port; come: () => void; answered: number[] } {
  const { core } = launch();
  const answered: number[] = [];
  let come = (): void => undefined;
  let last = new Promise<void>((resolve) => {
    come = resolve;
  });
  let receive: (message: FromWorker) => void = () => undefined;
  const port: Port = {
    send({ silent, ...request }: ToWorker) {
      last = last.then(() => {
        const answer = core.handle(request);
        if (silent) return;
        answered.push(request.id);
        receive({ is: "answer", answer });
      });
    },
    listen(received) {
      receive = received;
    },
    close: () => undefined,
  };
  return { port, come, answered };
}

const comeCore = (): Port => {
  const { port, come } = lateCore();
  come();
  return port;
};

const begin = (lab: Lab): Promise<boolean> => lab.opener.openAtRest(freePlayScript(FREE_PLAY));
const state = (lab: Lab): string =>
  JSON.stringify([
    lab.cursor,
    lab.lanes.map(({ seen }) => seen),
    lab.picture?.servers,
    lab.picture?.flights,
  ]);

test("the recorded responses match the simulator's", () => {
  const { core } = launch();
  expect(known.length).toBeGreaterThan(2);
  for (const { request, answer } of known) {
    const now = core.handle({ v: 1, id: answer.id, ...request });
    expect(JSON.parse(JSON.stringify(now))).toEqual(answer);
  }
  // The first twenty seconds, as the page asks for them.
  const last = known.at(-1)?.answer;
  expect(last?.ok && last.frames.at(-1)?.at_us).toBeGreaterThan(15_000_000);
});

test("the first run plays before the simulator loads, and continues with it", async () => {
  const { port, come, answered } = lateCore();
  const lab = new Lab(ahead(port, Promise.resolve(known)));
  expect(await begin(lab)).toBe(true);
  for (let n = 0; n < 5; n += 1) lab.player.stepBack();
  await lab.player.stepForward();
  expect(answered).toEqual([]);
  // An action now waits for the simulator.
  const act = lab.edits.act("crash 3");
  come();
  expect(await act).toBe(true);
  expect(answered.length).toBeGreaterThan(0);

  const usual = lateCore();
  usual.come();
  const other = new Lab(usual.port);
  await begin(other);
  for (let n = 0; n < 5; n += 1) other.player.stepBack();
  await other.player.stepForward();
  await other.edits.act("crash 3");
  for (let n = 0; n < 30; n += 1) {
    expect(state(lab)).toBe(state(other));
    await lab.player.stepForward();
    await other.player.stepForward();
  }
  expect(lab.problem).toBeNull();
});

test.for(FIRST_TAPS)("the front door answers %j before the simulator loads", async (tap) => {
  const { port, come, answered } = lateCore();
  const early = new Lab(ahead(port, Promise.resolve(door), Promise.resolve(taps)));
  const usual = new Lab(comeCore());
  for (const lab of [early, usual]) {
    await lab.opener.openPlayed(DOOR_SCRIPT, Infinity);
    // The visitor taps while the opening write is under way.
    await lab.player.stepForward();
    seekTapTime(lab);
    for (const line of linesOf(lab, tap)) expect(await lab.edits.act(line)).toBe(true);
    await lab.player.stepForward();
  }
  expect(answered).toEqual([]);

  come();
  for (const lab of [early, usual]) await lab.edits.act("crash 2");
  expect(state(early)).toBe(state(usual));
});

test("another run, or a missing recording, waits for the simulator", async () => {
  for (const recording of [Promise.resolve(known), Promise.reject(new Error("offline"))]) {
    const { port, come, answered } = lateCore();
    come();
    const lab = new Lab(ahead(port, recording));
    expect(await lab.opener.open(scriptOf({ ...DEFAULT, seed: 2 }), actionsOf(DEFAULT))).toBe(true);
    expect(await begin(lab)).toBe(true);
    expect(answered.length).toBeGreaterThan(known.length);
  }
});

test("a link to a long run shows its final state before loading its steps", async () => {
  const maker = new Lab(comeCore());
  await maker.opener.open(scriptOf(DEFAULT), actionsOf(DEFAULT));
  while (maker.cursor.position < 5_000) await maker.player.stepForward();
  await maker.player.loadHeartbeats();
  const link = (await maker.queries.exportAs("zlab"))?.text ?? "";

  // The steps are withheld for now.
  const core = comeCore();
  const asked: ToWorker[] = [];
  const lab = new Lab({
    ...core,
    send: (request) => {
      if (request.do === "frames") asked.push(request);
      else core.send(request);
    },
  });
  const opening = lab.opener.openLink(link);
  await vi.waitFor(() => expect(asked).not.toEqual([]));
  const first = JSON.stringify(lab.picture?.servers);
  expect(first).toBe(JSON.stringify(maker.picture?.servers));
  expect(lab.narratedSteps(1)).toEqual([]);
  const rest = setInterval(() => {
    for (const request of asked.splice(0)) core.send(request);
  }, 1);
  expect(await opening).toBe(true);
  expect(lab.cursor).toEqual(maker.cursor);
  expect(JSON.stringify(lab.picture?.servers)).toBe(first);
  expect(lab.player.stepBack()).toBe(true);
  clearInterval(rest);
});
