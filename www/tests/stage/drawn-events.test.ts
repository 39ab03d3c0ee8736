// The discarded entries that fall, the watches that fire, and the messages that travel between logs.
import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";

import { discardedBetween } from "../../src/engine/model/picture/discarded-entries";
import type { Picture } from "../../src/engine/model/picture/picture";
import { formatZxid } from "../../src/i18n/format";
import { buildScene } from "../../src/stage/ensemble/scene";
import { sceneTileFinder } from "../../src/stage/ensemble/tile-finder";
import { logsTable } from "../../src/stage/logs/align-by-zxid";
import { drawMotion } from "../../src/stage/logs/entry-animation";
import { layoutLogs } from "../../src/stage/logs/layout";
import { t } from "../../src/i18n/t.svelte";
import { defined } from "../support/defined";
import { stepPictureAt, playFrames, recordOf } from "../support/step-pictures";
import { STAGES, textsOf } from "../support/stage-defects";

const STAGE = { ...STAGES["1280x720"], arrangement: "line-up", path: null } as const;
const SERVING =
  "zablab script 2\ngiven servers 3\nstart all\nrun for 1s\nc1: connect 3\nrun for 1s";

const scenario = (name: string): Promise<string> =>
  readFile(new URL(`../../../lessons/scenarios/${name}.txt`, import.meta.url), "utf8");

async function picturesOf(script: string): Promise<Picture[]> {
  const frames = await playFrames(script);
  const record = recordOf(frames);
  return frames.map(({ position }) => stepPictureAt(record, position).picture);
}

/** The tiles that fall in a run. */
async function fallenIn(script: string): Promise<string[]> {
  const pictures = await picturesOf(script);
  return pictures.slice(1).flatMap(({ servers }, index) => {
    const before = defined(pictures[index]);
    return discardedBetween(before.servers, servers).map(({ sid, entry }) => {
      const zxid = formatZxid(entry.zxid);
      expect(sceneTileFinder(buildScene(before, STAGE))(sid, zxid), zxid).toBeDefined();
      return `S${sid} ${zxid}`;
    });
  });
}

test("the entries that SNAP discards fall, and those that its snapshot keeps do not", async () => {
  expect(await fallenIn(await scenario("availability/split-brain"))).toEqual(["S5 1:4", "S4 1:4"]);
});

test("a wiped log falls, and so does the entry that TRUNC discards", async () => {
  const pictures = await picturesOf(await scenario("storage/wiped-disk-loses-write"));
  const fallen = pictures
    .slice(1)
    .flatMap(({ servers }, index) => discardedBetween(defined(pictures[index]).servers, servers))
    .map(({ sid, entry }) => `S${sid} ${formatZxid(entry.zxid)}`);
  expect(fallen.slice(-2)).toEqual(["S1 1:5", "S3 1:5"]);
});

test("in a crash, only the entry that was not on disk falls", async () => {
  const write = "c1: create /a\nrun until last_logged(3) == (1,2) within 1s";
  expect(await fallenIn(`${SERVING}\n${write}\ncrash 3\nrun for 1s\n`)).toEqual(["S3 1:2"]);
  expect(await fallenIn(`${SERVING}\n${write}\nrun for 1s\ncrash 3\n`)).toEqual([]);
});

test("a watch fires at its client, from when the notification is sent until it arrives", async () => {
  const pictures = await picturesOf(await scenario("recipes/two-lock-holders"));
  const firing = pictures.flatMap((picture) =>
    defined(buildScene(picture, STAGE))
      .hosts.filter(({ marks }) =>
        textsOf(marks).some(({ text }) => text === t("stage.client.watchFires")),
      )
      .map(({ key }) => `${key} ${picture.frame.position}`),
  );
  const arrival = defined(pictures.find(({ frame }) => frame.fired_watches?.length)).frame.position;
  expect(firing).toEqual([`c2 ${arrival - 1}`, `c2 ${arrival}`]);
});

test("in the Logs view, an ACK travels from its sender's row to its receiver's", async () => {
  const pictures = await picturesOf(await scenario("sync/sync-diff"));
  const distances = pictures.flatMap((picture) => {
    const table = logsTable(picture);
    const layout = layoutLogs(table, { width: 1240, height: 420 }, []);
    return picture.flights
      .filter(({ flight, held, cut }) => flight.kind === "ACK" && !held && !cut)
      .flatMap((now) => {
        const [start, end] = [0, 1].map(
          (progress) => drawMotion(table, layout, [{ ...now, progress }], () => 0, true).carried[0],
        );
        return start && end ? Math.abs(end.y - start.y) / layout.pitch : [];
      });
  });
  expect(distances.length).toBeGreaterThan(3);
  expect(Math.min(...distances)).toBeCloseTo(1);
});
