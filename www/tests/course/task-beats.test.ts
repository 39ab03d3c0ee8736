// A task's turns flow like free play, as far as the lesson has introduced them.
import { expect, test } from "vitest";

import { openLesson } from "../../src/course/lesson/open-lesson";
import { Lab } from "../../src/engine/model/lab.svelte";
import type { FlightNow } from "../../src/engine/model/picture/picture";
import { readingTime } from "../../src/i18n/caption";
import { textOf } from "../../src/i18n/parts";
import { drawFrames, stubFrames } from "../support/animation-frames";
import { defined } from "../support/defined";
import { realPort } from "../support/real";
import { saying } from "../support/wording";

const FRAME_MS = 50;

type Shot = { text: string; flights: FlightNow[] };

async function openTask(address: string) {
  stubFrames();
  const lab = new Lab(realPort(), { readingTime });
  const { lesson, ready } = defined(await openLesson(lab, `#/lesson/${address}`));
  await ready;
  const { player } = lesson;
  let now = 0;

  /** Returns each frame until a command has finished and nothing plays. */
  async function watch(command: Promise<unknown> = Promise.resolve()): Promise<Shot[]> {
    const shots = [];
    let isDone = false;
    void command.finally(() => (isDone = true));
    while (!isDone || lab.playing) {
      drawFrames((now += FRAME_MS));
      const text = textOf(player.caption?.parts() ?? []);
      if (lab.playing) shots.push({ text, flights: defined(lab.picture).flights });
      await new Promise(setImmediate);
    }
    return shots;
  }

  const attempt = defined(lesson.attempt);
  async function act(line: string): Promise<Shot[]> {
    expect(await lab.edits.act(line), line).toBe(true);
    return watch(attempt.sync());
  }
  return { lab, lesson, player, attempt, watch, act };
}

const textsOf = (shots: readonly Shot[]): string[] => [
  ...new Set(shots.map(({ text }) => text).filter(Boolean)),
];

test("a cause travels as a token before the caption states its decision", async () => {
  const { act } = await openTask("leader-election/elect-s3");
  const shots = await act("crash 2");
  const switches = saying(/^step\.vote\.(adopted|reordered)/, { host: "S1" });
  const decided = shots.findIndex(({ text }) => switches.test(text));
  expect(decided).toBeGreaterThan(0);
  const places = shots
    .slice(0, decided)
    .flatMap(({ flights }) => flights)
    .filter(({ flight, isBackground }) => !isBackground && flight.from === "s3")
    .map(({ progress }) => progress);
  expect(places.length * FRAME_MS).toBeGreaterThanOrEqual(600);
  expect(places).toEqual([...new Set(places)].sort((a, b) => a - b));
});

test("what the lesson has not introduced passes without a caption, and quickly", async () => {
  const { act, attempt } = await openTask("leader-election/elect-s3");
  const shots = await act("crash 2");
  expect(attempt.outcome?.is).toBe("solved");
  expect(textsOf(shots).join(" ")).not.toMatch(/zxid|\d:\d|\blog|round|DIFF|ACK|proposes/);
  expect(shots.length * FRAME_MS).toBeLessThan(18_000);
});

test("a turn that leaves a quorum unfinished ends with its count", async () => {
  const { attempt, player, watch } = await openTask("write-path/two-deliveries");
  await watch(attempt.offer("to-s2"));
  expect(textOf(player.caption?.parts() ?? [])).toMatch(
    saying(/^step\.acked(\.self)?$/, { have: 2, need: 3 }),
  );
});

test("a turn ends at the same instant whether it is watched or skipped", async () => {
  const ends = [];
  for (const isSkipped of [false, true]) {
    const { lab, attempt, player, watch } = await openTask("write-path/two-deliveries");
    const turn = attempt.offer("to-s2");
    while (isSkipped && !player.busy) await new Promise(setImmediate);
    if (isSkipped) player.finish();
    await watch(turn);
    const { cursor, at_us, flights } = defined(lab.picture);
    const held = flights.filter((one) => one.held && !one.isBackground);
    expect(held.length).toBeGreaterThan(0);
    ends.push({ cursor, at_us, held: held.map(({ flight }) => flight.id) });
  }
  expect(ends[0]).toEqual(ends[1]);
});

test("Replay repeats a turn, and the scrubber stops at each of its decisions", async () => {
  const { lab, player, act, watch } = await openTask("leader-election/elect-s3");
  const first = textsOf(await act("crash 2"));
  const end = lab.position;
  for (const { position, parts } of player.captions) {
    player.seek(position);
    expect([lab.position, lab.playing]).toEqual([position, false]);
    expect(textOf(player.caption?.parts() ?? [])).toBe(textOf(parts()));
  }

  player.replay();
  expect(textsOf(await watch())).toEqual(first);
  expect([lab.position, player.isReviewing]).toEqual([end, false]);
});
