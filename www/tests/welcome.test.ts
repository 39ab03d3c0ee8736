// The question of the welcome panel, driven by the real simulator.
import { afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";

import { ElectionQuestion } from "../src/app/welcome/question.svelte";
import { Lab } from "../src/model/lab.svelte";
import { ensembleSetup } from "../src/model/presets";
import { loadCore, realPort } from "./support/real";

let lab: Lab;
let question: ElectionQuestion;
let animationFrames: ((now: number) => void)[] = [];
let now = 0;

beforeAll(loadCore);
beforeEach(async () => {
  vi.stubGlobal("requestAnimationFrame", (callback: (now: number) => void) =>
    animationFrames.push(callback),
  );
  vi.stubGlobal("cancelAnimationFrame", () => (animationFrames = []));
  lab = new Lab(realPort());
  question = new ElectionQuestion();
  const { script, actions } = ensembleSetup();
  await lab.open(script, actions);
  lab.setQuestion((next) => question.shouldPause(lab, next));
  question.update(lab);
});
afterEach(() => vi.unstubAllGlobals());

const votes = (): (number | undefined)[] =>
  lab.picture?.servers.map(({ up }) => up?.vote?.leader) ?? [];

/** Plays until playback pauses for a guess, or the election ends. */
async function play(): Promise<void> {
  lab.play();
  for (let count = 0; count < 2_000 && !lab.waiting && question.phase === "asking"; count += 1) {
    now += 100;
    for (const callback of animationFrames.splice(0)) callback(now);
    await new Promise(setImmediate);
    question.update(lab);
  }
}

async function stepUntil(condition: () => boolean): Promise<void> {
  while (!condition()) {
    expect(await lab.stepForward()).toBe(true);
    question.update(lab);
  }
}

async function act(line: string): Promise<void> {
  await lab.act(line);
  question.update(lab);
}

const untilAnswered = (): Promise<void> => stepUntil(() => question.phase === "answered");

test("playback pauses for a guess just before the votes reveal the leader", async () => {
  lab.setSpeed(4);
  await play();
  expect([votes(), lab.waitsFor("question"), question.decided]).toEqual([[2, 2, 3], true, false]);

  lab.stepBack();
  question.update(lab);
  await play();
  expect([votes(), lab.waiting, question.guess]).toEqual([[2, 2, 3], true, null]);

  question.choose(1);
  lab.wait("question", false);
  expect(lab.playing).toBe(true);
  await play();
  expect([question.phase, question.leader, question.guess]).toEqual(["answered", 3, 1]);

  await act("crash 3");
  await play();
  expect([votes(), lab.waiting, question.phase]).toEqual([[1, 2, undefined], true, "asking"]);
  await play();
  expect([question.phase, question.leader, question.guess]).toEqual(["answered", 2, "skipped"]);
});

test("the answer gives the deciding vote, and lasts until the next action", async () => {
  await untilAnswered();
  expect(question.reason).toMatchObject([
    { tells: "vote.adopted.Sid", args: { leader: { hosts: ["s3"] } } },
  ]);
  expect(question.isAnswerCurrent(lab)).toBe(true);
  await act("c1: create /a");
  expect(question.isAnswerCurrent(lab)).toBe(false);
  await act("crash 3");
  expect([question.phase, question.crashed]).toEqual(["asking", 3]);
});

test("the guess is final once a quorum votes for the eventual leader", async () => {
  await stepUntil(() => votes()[0] === 2);
  expect([votes(), question.decided]).toEqual([[2, 2, 3], false]);
  question.choose(2);
  await stepUntil(() => question.decided);
  expect([votes(), question.phase]).toEqual([[3, 2, 3], "asking"]);
  question.choose(3);
  expect(question.guess).toBe(2);
});

test.each([
  ["the quorum", () => stepUntil(() => question.decided)],
  ["the election", untilAnswered],
  ["the crash", () => untilAnswered().then(() => act("crash 3"))],
])("rewinding from after %s restores the first question", async (_, advance) => {
  await advance();
  lab.toStart();
  question.update(lab);
  expect([question.phase, question.decided, question.crashed]).toEqual(["asking", false, null]);
});

test("undoing the crash restores the answer, and a second crash ends the questions", async () => {
  await untilAnswered();
  await lab.act("crash 3");
  await lab.stepForward();
  question.update(lab);
  expect([question.phase, question.crashed, question.guess]).toEqual(["asking", 3, null]);
  await lab.undo();
  question.update(lab);
  expect([question.phase, question.crashed, question.leader]).toEqual(["answered", null, 3]);
  await lab.redo();
  question.update(lab);
  await untilAnswered();
  expect([question.crashed, question.leader]).toEqual([3, 2]);
  await act("crash 2");
  expect(question.phase).toBe("finished");
});

test("the questions end when the leader is replaced without a crash", async () => {
  await untilAnswered();
  await act("partition 3 from 1,2");
  await stepUntil(() => lab.picture?.servers[2]?.up?.role === "Looking");
  await act("crash 3");
  expect(question.phase).toBe("finished");
});
