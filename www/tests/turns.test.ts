// A reader who is quicker than the core.
import { beforeAll, expect, test } from "vitest";

import { Lab } from "../src/model/lab.svelte";
import { actsOf, DEFAULT, scriptOf } from "../src/shell/presets";
import { loadCore, realPort } from "./support/real";

beforeAll(loadCore);

test("acts, undo and redo that are asked for at once are done one after the other", async () => {
  const lab = new Lab(realPort());
  await lab.open(scriptOf(DEFAULT), actsOf(DEFAULT));
  const down = () => lab.picture?.servers.filter(({ up }) => !up).map(({ sid }) => sid);
  expect(await Promise.all([lab.act("crash 1"), lab.act("nonsense"), lab.act("crash 2")])).toEqual([true, false, true]);
  expect([down(), lab.lanes.length]).toEqual([[1, 2], 1]);
  await Promise.all([lab.undo(), lab.undo(), lab.redo()]);
  expect(down()).toEqual([1]);
});
