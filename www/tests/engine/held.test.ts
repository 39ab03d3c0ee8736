// An action between two steps takes effect at the cursor, without rewinding.
import { expect, test } from "vitest";

import { Lab } from "../../src/engine/model/lab.svelte";
import { actionsOf, DEFAULT, scriptOf } from "../../src/engine/model/setups/presets";
import { realPort } from "../support/real";


test("a released message continues from where it was held", async () => {
  const lab = new Lab(realPort());
  await lab.opener.open(scriptOf(DEFAULT), actionsOf(DEFAULT));
  const proposal = () => lab.picture?.flights.find(({ flight }) => flight.kind === "PROPOSAL");
  for (let n = 0; n < 200 && !proposal(); n += 1) await lab.player.stepForward();
  const id = proposal()?.flight.id ?? "";
  const progress = (): number => lab.picture?.flights.find(({ flight }) => flight.id === id)?.progress ?? -1;
  // Step forward, then seek back until the message is about halfway.
  await lab.player.stepForward();
  for (let n = 0; n < 100 && !(progress() > 0.3 && progress() < 0.7); n += 1) lab.player.seekDisplayTime(lab.displayNow - 10);
  expect(await lab.edits.step(`hold ${id}`)).toBe(true);
  const stood = progress();
  expect(stood).toBeGreaterThan(0.2);
  for (let n = 0; n < 6; n += 1) await lab.player.stepForward();
  expect(progress()).toBeCloseTo(stood);
  expect(await lab.edits.step(`release ${id.split(".")[0]}`)).toBe(true);
  expect(progress()).toBeGreaterThanOrEqual(stood - 0.01);
  expect(progress()).toBeLessThan(1);
});

test("the clock continues from the time of an action", async () => {
  const lab = new Lab(realPort());
  await lab.opener.open(scriptOf(DEFAULT), actionsOf(DEFAULT));
  for (let n = 0; n < 12; n += 1) await lab.player.stepForward();
  const now = (): number => lab.picture?.at_us ?? -1;
  const last = (): number => lab.frameAt(lab.cursor.position)?.at_us ?? -1;
  for (let n = 0; n < 200 && now() - last() < 1_000; n += 1) lab.player.seekDisplayTime(lab.displayNow - 10);
  const then = now();
  expect(then).toBeGreaterThan(last());
  expect(await lab.edits.act("crash 2")).toBe(true);
  expect(now()).toBe(then);
  expect(lab.picture?.narrated).toMatchObject({ at_us: then, position: lab.cursor.position });
});
