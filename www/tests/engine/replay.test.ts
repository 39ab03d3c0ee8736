// The WebAssembly module replays recordings of real servers exactly like the native build.
import { readFileSync } from "node:fs";

import { expect, test } from "vitest";

import type { Answer, Done } from "../../src/engine/types";
import { thinned } from "../support/part";
import { launch } from "../support/real";

const read = (name: string): Buffer =>
  readFileSync(new URL(`../../../sim/tests/recordings/${name}`, import.meta.url));
const expected = read("hashes.txt")
  .toString()
  .trim()
  .split("\n")
  .map((line) => line.split(" "));

/** Feeds a file in chunks, and returns the number of frames and the last response. */
function replay(file: Buffer): { frames: number; last: Done } {
  const { core } = launch();
  let frames = 0;
  const ask = (request: object): Done => {
    const answer = JSON.parse(core.answer({ v: 1, id: 1, ...request })) as Answer;
    if (!answer.ok) throw new Error(answer.error.message);
    frames += answer.frames.length;
    return answer;
  };
  let last = ask({ do: "open", recording: "" });
  for (let at = 0; at < file.length || last.view.recording?.pending; at += 1000) {
    const data = file.subarray(at, at + 1000).toString("base64");
    last = ask({ do: "feed", data, max_steps: 100, end: at + 1000 >= file.length });
  }
  return { frames, last };
}

test.each(thinned(expected, 3))("%s has the native trace hash", (name, steps, hash) => {
  const { frames, last } = replay(read(`${name}.zrec`));
  expect(last.view.recording).toMatchObject({ hash, stop: { reason: "end" } });
  expect(frames).toBe(Number(steps) + 1);
});

test("a damaged recording is replayed up to the damage", () => {
  const file = read("failover.zrec");
  const { frames, last } = replay(file.fill(0, file.length >> 1, (file.length >> 1) + 8));
  expect(last.view.recording?.stop?.reason).toBe("damaged");
  expect(frames).toBeGreaterThan(100);
});
