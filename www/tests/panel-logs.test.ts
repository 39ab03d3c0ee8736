// The logs of the evidence panel, on a run of the real simulator.
import { beforeAll, expect, test } from "vitest";

import { drawLogs } from "../src/lab/band/log-rows";
import { logsTable } from "../src/stage/logs/align-by-zxid";
import { repairsOf } from "../src/stage/logs/diff-trunc-snap";
import { loadCore } from "./support/real";
import { labAfter, pictureOf } from "./support/scripted";

beforeAll(loadCore);

test("a wide panel shows the last 12 entries, and more if a text names an entry", async () => {
  const writes = ["c1: create /n sequential times 15", "run for 1s"];
  const lab = await labAfter("start all", "run for 1s", "c1: connect 3", "run for 1s", ...writes);
  const picture = pictureOf(lab);
  const table = logsTable(picture.servers, picture.ensemble, repairsOf(lab, picture));
  const tilesOf = (zxids: string[]): string[] => {
    const [, row] = drawLogs(table, { width: 1400, height: 120 }, null, zxids);
    return JSON.stringify(row).match(/(?<=tile )\d+:\d+/g) ?? [];
  };
  expect(tilesOf([])).toEqual(Array.from({ length: 12 }, (_, index) => `1:${index + 5}`));
  expect(tilesOf(["1:2"])).toContain("1:2");
});
