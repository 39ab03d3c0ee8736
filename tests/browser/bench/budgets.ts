// Measures the built page against its budgets and prints a table. Run `npm run bench` in www on an
// idle machine, or `npm run bench -- -t longRun` for one part. It fails only if it cannot measure.
import { afterAll, test } from "vitest";

import { benchmarkCore } from "./core";
import { idle, input } from "./input";
import { LOAD_S, liveLatency, liveLoad } from "./live";
import { firstTap, load, size } from "./load";
import { logReader } from "./log-reader";
import { longRun } from "./long";
import { playback } from "./playback";
import { search } from "./search";
import { type Row, table } from "./table";
import { undos } from "./undos";
import { everyMoment, everyValue, storyEnding } from "./what-if";

const rows: Row[] = [];
afterAll(() => {
  console.log(`\n${table(rows)}`);
});

const MEASURES = {
  size,
  load,
  firstTap,
  playback,
  core: benchmarkCore,
  input,
  everyMoment,
  everyValue,
  storyEnding,
  idle,
  longRun,
  undos,
  liveLatency,
  logReader,
  search,
};
for (const [name, measure] of Object.entries(MEASURES)) {
  test(name, async () => {
    rows.push(...(await measure()));
  });
}

test("liveLoad", { timeout: (LOAD_S + 900) * 1000 }, async () => {
  rows.push(...(await liveLoad()));
});
