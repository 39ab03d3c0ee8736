// The flags of large snapshots and of a stuck leader, against the real simulator.
import { expect, test } from "vitest";

import { serverFlags } from "../../src/stage/ensemble/flags";
import { t } from "../../src/i18n/t.svelte";
import { labAfter, pictureOf } from "../support/scripted";

const SIZES = ["given data-size 300MB", "given link-speed 80Mbit/s", "given established 2,3"];

async function flagsAfter(sid: number, ...lines: string[]): Promise<string[]> {
  const picture = pictureOf(await labAfter(...lines));
  const servers = picture.servers.filter((server) => server.sid === sid);
  return servers.flatMap((server) => serverFlags(server, picture, false).map(({ text }) => text));
}

test("a transfer under a new leader shows its progress beside initLimit", async () => {
  expect(await flagsAfter(1, ...SIZES, "crash 3", "start 1", "advance 12s")).toEqual([
    t("stage.flag.snapshot.Receive", { percent: "34%" }),
    `initLimit · ${t("stage.timeLeft", { time: "9.8 s" })}`,
  ]);
});

test("a transfer under an established leader races no timeout", async () => {
  expect(await flagsAfter(1, ...SIZES, "start 1", "advance 15s")).toEqual([
    t("stage.flag.snapshot.Receive", { percent: "49%" }),
  ]);
});

test("a partition stops the progress", async () => {
  const lines = ["start 1", "advance 15s", "isolate 1", "advance 5s"];
  expect(await flagsAfter(1, ...SIZES, ...lines)).toEqual([
    t("stage.flag.snapshot.Receive", { percent: "49%" }),
  ]);
});

test("a stuck leader has a flag until it stops leading", async () => {
  const stuck = ["given established", "stall-requests 3"];
  expect(await flagsAfter(3, ...stuck)).toEqual([t("stage.flag.stuck")]);
  expect(await flagsAfter(3, ...stuck, "force-election", "advance 10s")).toEqual([]);
});

test("a run is not quiet while a long transfer lasts", async () => {
  const lab = await labAfter("given data-size 10GB", "given established 2,3", "start 1");
  await lab.player.runUntilQuiet();
  expect(pictureOf(lab).servers[0]?.snapshot?.work).not.toBe("Receive");
});
