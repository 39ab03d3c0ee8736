// The front door's run and its captions.
import { beforeAll, expect, test } from "vitest";

import { doorCaption } from "../src/app/door/caption";
import { cutOffBy, DOOR_SCRIPT } from "../src/app/door/run";
import { Lab } from "../src/model/lab.svelte";
import { loadCore, realPort } from "./support/real";
import { pictureOf } from "./support/scripted";

beforeAll(loadCore);

/** Returns the distinct captions that follow the last action. */
async function captionsAfter(lines: string[], returned: number | null = null): Promise<string[]> {
  const lab = new Lab(realPort());
  await lab.openPlayed(DOOR_SCRIPT, Infinity);
  for (const line of lines) {
    await lab.runUntilQuiet();
    expect(await lab.act(line), line).toBe(true);
  }
  const captions = [doorCaption(pictureOf(lab), returned)];
  const end_us = pictureOf(lab).at_us + 16e6;
  while (pictureOf(lab).at_us < end_us && (await lab.stepForward()))
    captions.push(doorCaption(pictureOf(lab), returned));
  return [...new Set(captions)];
}

test("opens at a write, which is safe before all servers have it", async () => {
  expect(await captionsAfter([])).toEqual([
    "The leader, with the crown, asks the others to store pink.",
    "At least two of three servers have stored pink, so the write is safe.",
    "All three servers have pink.",
  ]);
});

test("a write survives the leader's crash", async () => {
  const captions = await captionsAfter(["crash 3"]);
  expect(captions).toContain("The servers are electing a new leader.");
  expect(captions.at(-1)).toMatch(/^Server 3 is down, but the other two have pink/);
});

test("a minority cannot write, and a returning server catches up", async () => {
  const alone = await captionsAfter(["crash 1", "crash 2", 'c1: set /color "lime"']);
  expect(alone[0]).toMatch(/^One server alone cannot save lime/);
  const back = await captionsAfter(["crash 1", 'c1: set /color "lime"', "start 1"], 1);
  expect(back.at(-1)).toBe("Server 1 has caught up. All three servers have lime.");
});

test("a line cuts off the server whose links it crosses, and otherwise not the leader", () => {
  expect(
    cutOffBy(
      [
        [3, 1],
        [3, 2],
      ],
      3,
    ),
  ).toBe(3);
  expect(cutOffBy([[3, 1]], 3)).toBe(1);
  expect(
    cutOffBy(
      [
        [1, 2],
        [3, 2],
      ],
      3,
    ),
  ).toBe(2);
});
