// The logs of the evidence panel, on a run of the real simulator.
import { expect, test } from "vitest";

import { drawLogs } from "../../src/lab/band/log-rows";
import { drawUprightLogs, UPRIGHT_HEIGHT } from "../../src/lab/band/upright-logs";
import { withWholeLog } from "../../src/stage/ensemble/log-positions";
import { logsTable } from "../../src/stage/logs/align-by-zxid";
import { labAfter, pictureOf } from "../support/scripted";

test("a wide panel shows the last 12 entries, and more if a text names an entry", async () => {
  const writes = ["c1: create /n sequential times 15", "run for 1s"];
  const lab = await labAfter("start all", "run for 1s", "c1: connect 3", "run for 1s", ...writes);
  const picture = pictureOf(lab);
  const table = logsTable(picture);
  const tilesOf = (zxids: string[]): string[] => {
    const [, row] = drawLogs(table, { width: 1400, height: 120 }, [], zxids);
    return JSON.stringify(row).match(/(?<=tile )\d+:\d+/g) ?? [];
  };
  expect(tilesOf([])).toEqual(Array.from({ length: 12 }, (_, index) => `1:${index + 5}`));
  expect(tilesOf(["1:2"])).toContain("1:2");
});

const TWO_WRITES = ["given established", "c1: connect 3", "advance 1s"].concat(
  ['c1: create /a "x"', 'c1: set /a "y"'].flatMap((line) => [line, "advance 1s"]),
);

test.each([
  ["has received it by SNAP", ["crash 1", "wipe 1", "start 1"]],
  ["has restarted after a new epoch", ["crash 3", "advance 2s", "crash 2", "start 2,3"]],
])("a history looks the same on a server that %s", async (_, faults) => {
  const lab = await labAfter(...TWO_WRITES, ...faults, "advance 5s");
  const picture = pictureOf(lab);
  expect(picture.servers.some(({ log }) => log[0]?.state === "snapshot")).toBe(true);

  const [first, ...others] = picture.servers
    .map(withWholeLog)
    .map(({ log, log_index }) =>
      log.map(({ zxid, value, state }, index) => [log_index + index, zxid, value, state]),
    );
  expect(first?.length).toBeGreaterThanOrEqual(3);
  for (const other of others) expect(other).toEqual(first);

  const [, ...columns] = drawUprightLogs(picture, { width: 330, height: UPRIGHT_HEIGHT.full }, []);
  for (const column of columns) expect(JSON.stringify(column)).toContain(String.raw`1:3 \"y\"`);

  const table = logsTable(picture);
  for (const { cells, inSnapshot } of table.rows) {
    const states = [...inSnapshot.values(), ...cells.values()].map(({ state }) => state);
    expect(states).toEqual(first?.map(() => "applied"));
  }
});
