// The model of a recording of real servers, on the real simulator.
import { readFile } from "node:fs/promises";

import { describe, expect, test, vi } from "vitest";

import { captionOf } from "../../src/i18n/caption";
import { lastElection, lastWrite } from "../../src/real/live/recording/last-write-and-election";
import { createRecordedLab, type RecordedLab } from "../../src/real/live/recording/recorded-lab";
import { ageText, stopText } from "../../src/real/live/recording/wording";
import { t } from "../../src/i18n/t.svelte";
import { drawFrames, stubFrames } from "../support/animation-frames";
import { realPort } from "../support/real";
import { openTab } from "../support/tabs";
import { inOrder, said, saying } from "../support/wording";

const fixture = async (name: string): Promise<Uint8Array<ArrayBuffer>> =>
  new Uint8Array(
    await readFile(new URL(`../../../sim/tests/recordings/${name}.zrec`, import.meta.url)),
  );

/** Three servers start, and a client writes. */
const bytes = await fixture("tiny");
const half = Math.floor(bytes.length / 2);
/** Writes, and a killed leader. */
const failover = await fixture("failover");

/** Follows the fixture up to `end`, in chunks of `size` bytes, and waits for the last redraw. */
async function follow(lab: RecordedLab, end = bytes.length, size = 1024, id = "a"): Promise<void> {
  vi.useFakeTimers();
  await lab.backend.follow(id, async function* (from) {
    for (let at = from; at < end; at += size) yield bytes.subarray(at, Math.min(end, at + size));
  });
  await vi.runAllTimersAsync();
  vi.useRealTimers();
}

async function following(end?: number, size?: number): Promise<RecordedLab> {
  const lab = createRecordedLab(realPort());
  await follow(lab, end, size);
  return lab;
}

async function fromFile(content: BlobPart): Promise<{ lab: RecordedLab; opened: boolean }> {
  const lab = createRecordedLab(realPort());
  return { lab, opened: await lab.backend.openFile(new Blob([content])) };
}

const recordedSteps = (lab: RecordedLab): number => lab.lanes[0]?.length ?? 0;
const trace = async (lab: RecordedLab) => (await lab.queries.exportAs("jsonl"))?.text;
const leaderOf = (lab: RecordedLab) => lab.picture?.ensemble?.leader;
const caption = (lab: RecordedLab): string => (lab.picture ? captionOf(lab.picture).text : "");

describe("a live recording", () => {
  test("keeps the cursor at the present, however the bytes are split", async () => {
    const lab = await following(half, 97);
    const before = lab.cursor.position;
    await follow(lab);
    expect(before).toBeGreaterThan(0);
    expect(lab.cursor.position).toBeGreaterThan(before);
    expect([lab.backend.mode, lab.cursor.position]).toEqual(["present", recordedSteps(lab)]);
    expect(await trace(lab)).toBe(await trace(await following()));
  });

  test("keeps a server selected while it opens", async () => {
    const lab = createRecordedLab(realPort());
    lab.select({ kind: "server", sid: 2 });
    await follow(lab, half);
    expect(lab.selection).toEqual({ kind: "server", sid: 2 });
  });

  test("grows while the cursor stays in the past", async () => {
    const lab = await following(half);
    lab.player.stepBack();
    const { cursor, duration } = lab;
    await follow(lab);
    expect([lab.backend.mode, lab.cursor]).toEqual(["past", cursor]);
    expect(lab.duration).toBeGreaterThan(duration);
    lab.player.seekDisplayTime(lab.duration);
    expect([lab.backend.mode, lab.cursor.position]).toEqual(["present", recordedSteps(lab)]);
  });

  test("is never extended by the simulator", async () => {
    const lab = await following(half);
    const steps = recordedSteps(lab);
    lab.player.toStart();
    await lab.player.advanceBy(3_600_000);
    await lab.player.runUntilQuiet();
    expect(await lab.player.reach(steps + 1)).toBe(false);
    expect([lab.lanes.length, recordedSteps(lab), lab.problem]).toEqual([1, steps, null]);
  });

  test("continues beside a branch that starts at its last step", async () => {
    const lab = await following(half);
    lab.player.toggle();
    expect(lab.backend.mode).toBe("past");
    expect(await lab.backend.simulateFromHere()).toBe(true);
    const { cursor } = lab;
    await follow(lab);
    expect([lab.backend.mode, lab.cursor]).toEqual(["simulated", cursor]);
    lab.backend.backToNow();
    expect(await trace(lab)).toBe(await trace(await following()));
  });

  test("with branches gives way to a newer recording only on request", async () => {
    const lab = await following();
    lab.player.toStart();
    await lab.backend.simulateFromHere();
    const newer = lab.backend.follow("b", async function* () {
      yield bytes.subarray(0, half);
    });
    await vi.waitUntil(() => lab.backend.waitsWith);
    expect(lab.backend.mode).toBe("simulated");
    await lab.edits.switchBranch(0);
    lab.player.toEnd();
    await trace(lab);
    expect([lab.backend.mode, lab.backend.current, lab.backend.hasBranches]).toEqual([
      "present",
      false,
      true,
    ]);
    lab.backend.backToNow();
    await newer;
    expect([lab.backend.mode, lab.backend.waitsWith, lab.backend.hasBranches]).toEqual([
      "present",
      null,
      false,
    ]);
  });

  test("is replaced at once after its own restart", async () => {
    const lab = await following();
    lab.player.toStart();
    await lab.backend.simulateFromHere();
    await lab.backend.discardFor(() => Promise.resolve());
    await follow(lab, half, 1024, "b");
    expect([lab.backend.mode, lab.lanes.length]).toEqual(["present", 1]);
    expect(await trace(lab)).toBe(await trace(await following(half)));
  });

  test("offers its last write and its last election", async () => {
    const { lab } = await fromFile(failover);
    lab.player.configure({ reducedMotion: true });
    const record = lab.recording?.record;
    lab.player.playFrom((record && lastWrite(record)) ?? 0);
    expect(caption(lab)).toMatch(
      saying("step.client.asks", { host: "A", op: new RegExp(`(${t("op.1")}|${t("op.5")}) /.*`) }),
    );
    lab.player.playFrom(lastElection(lab.phases) ?? 0);
    expect([lab.backend.mode, lab.picture?.ensemble?.phase]).toEqual(["file", "leader-lost"]);
  });

  test("plays its last election in beats, with their causes", async () => {
    stubFrames();
    const { lab } = await fromFile(failover);
    lab.player.configure({ byBeat: true });
    lab.player.playFrom(lastElection(lab.phases) ?? 0);

    const captions = new Set<string>();
    for (let now = 0; lab.playing && now < 40_000; now += 100) {
      drawFrames(now);
      if (lab.picture?.beat) captions.add(caption(lab));
      await new Promise(setImmediate);
    }
    expect([...captions].join("\n")).toMatch(
      inOrder(saying("travel.vote"), /(?<=\.)\n/, saying("step.phase.win")),
    );
  });

  test("returns to its branch after a reload, without storing recorded data", async () => {
    const { sessionStorage } = openTab();
    const lab = await following();
    lab.player.stepBack();
    await lab.edits.act("pause 1");
    await lab.player.advanceBy(500);
    lab.backend.storeView();
    expect(Object.values(sessionStorage).join()).not.toMatch(/"(data|recording|kind)"/);

    const reloaded = await following();
    await vi.waitUntil(() => reloaded.backend.mode === "simulated" && reloaded.canUndo);
    await vi.waitFor(() => expect(reloaded.cursor).toEqual(lab.cursor));
    expect(await trace(reloaded)).toBe(await trace(lab));

    const inUse = createRecordedLab(realPort());
    inUse.backend.keepCursor();
    await follow(inUse);
    await vi.waitUntil(() => inUse.lanes[1]?.step === "pause 1");
    await trace(inUse);
    expect(inUse.backend.mode).toBe("present");
  });

  test("stores no branch with a client's command, and returns to its fork", async () => {
    const { sessionStorage } = openTab();
    const lab = await following();
    lab.player.stepBack();
    const { position } = lab.cursor;
    await lab.edits.act("pause 1");
    expect(await lab.edits.act('c1: create /a "secret"')).toBe(true);
    lab.backend.storeView();
    expect(Object.values(sessionStorage).join()).not.toContain("secret");

    const reloaded = await following();
    await vi.waitFor(() => expect(reloaded.cursor).toMatchObject({ branch: 0, position }));
    expect([reloaded.backend.mode, reloaded.backend.hasBranches]).toEqual(["past", false]);
  });

  test("shows its last step as the past, until the user returns to the present", async () => {
    const lab = await following();
    const last = recordedSteps(lab);
    lab.player.configure({ heartbeats: true });
    expect(lab.backend.mode).toBe("present");
    lab.player.stepBack();
    lab.player.seekPosition(last);
    expect([lab.backend.mode, lab.cursor.position]).toEqual(["past", last]);
    lab.backend.backToNow();
    lab.player.stepBack();
    await lab.backend.simulateFromHere();
    await lab.edits.switchBranch(0);
    expect(lab.backend.mode).toBe("past");
  });

  test("is saved with the bytes that it has not replayed, or says that it is not", async () => {
    const lab = await following(half);
    lab.backend.readRest = (_, from) => Promise.resolve(new Blob([bytes.subarray(from)]));
    const { file, isComplete } = await lab.backend.save();
    expect([isComplete, (await fromFile(file)).lab.backend.steps]).toEqual([true, 107]);
    lab.backend.readRest = () => Promise.reject(new Error("unreachable"));
    const cut = await lab.backend.save();
    expect([cut.isComplete, (await fromFile(cut.file)).lab.backend.steps]).toEqual([
      false,
      lab.backend.steps,
    ]);
  });

  test("stops reading at a damaged record, and keeps the steps before it", async () => {
    const lab = createRecordedLab(realPort());
    const damaged = bytes.slice().fill(0xff, half, half + 8);
    let sent = 0;
    await lab.backend.follow("a", async function* () {
      for (; sent < damaged.length; sent += 64) yield damaged.subarray(sent, sent + 64);
    });
    expect(lab.backend.stop?.reason).toMatch(/damaged|diverged/);
    expect(sent).toBeLessThan(damaged.length);
    expect([lab.backend.current, lab.player.stepBack(), lab.backend.mode]).toEqual([
      false,
      true,
      "past",
    ]);
  });
});

describe("a saved recording", () => {
  test("has the branch in which another server won", async () => {
    const { lab } = await fromFile(failover);
    lab.player.toEnd();
    const winner = leaderOf(lab);
    lab.player.seekPosition(lastElection(lab.phases) ?? 0);
    const killed = lab.picture?.servers.find(({ up }) => !up)?.sid;
    await lab.edits.act(`crash ${winner}`);
    await lab.edits.act(`start ${killed}`);
    await lab.player.advanceBy(3_000);
    expect([lab.backend.mode, leaderOf(lab)]).toEqual(["simulated", killed]);

    const { lab: reopened } = await fromFile((await lab.backend.save()).file);
    expect([reopened.backend.mode, reopened.backend.stop?.reason, leaderOf(reopened)]).toEqual([
      "simulated",
      "end",
      killed,
    ]);
    await reopened.edits.switchBranch(0);
    expect([reopened.backend.mode, leaderOf(reopened)]).toEqual(["file", winner]);
  });

  test("opens at its first fault", async () => {
    const { lab } = await fromFile(failover);
    expect([lab.backend.mode, caption(lab)]).toEqual([
      "file",
      said("step.crashed", { host: "S3" }),
    ]);
  });

  test("without a fault opens at its last result, and plays from its start", async () => {
    const { lab } = await fromFile(bytes);
    expect(caption(lab)).toMatch(saying("step.client.value", { host: "A" }));
    expect(lab.picture?.clients.map(({ state }) => state)).toEqual(["Connected"]);
    lab.player.toEnd();
    lab.player.toggle();
    expect([lab.playing, lab.cursor.position]).toEqual([true, 0]);
  });

  test("can be saved again, with a further branch", async () => {
    const { lab } = await fromFile((await (await following()).backend.save()).file);
    await lab.edits.act("crash 1");
    const { lab: reopened } = await fromFile((await lab.backend.save()).file);
    expect([reopened.lanes.length, reopened.cursor]).toEqual([2, lab.cursor]);
  });

  test("names the clients that sent credentials, and the unchecked invariants", async () => {
    const { lab } = await fromFile(await fixture("observer"));
    expect(lab.backend.credentials).toEqual(["c1"]);
    expect(lab.backend.unchecked).toContain("K2");
    expect((await following()).backend.credentials).toEqual([]);
  });

  test("that is cut off or of another version is explained", async () => {
    const newer = bytes.slice().fill("9".charCodeAt(0), 4, 6);
    for (const [content, text] of [
      [bytes.subarray(0, 20), t("recording.stop.unreadable")],
      [newer, t("recording.stop.version")],
    ] as const) {
      const { lab, opened } = await fromFile(content);
      expect([opened, lab.backend.stop && stopText(lab.backend.stop)]).toEqual([
        false,
        expect.stringContaining(text),
      ]);
    }
  });
});

test("a divergence names the server and the time", () => {
  expect(stopText({ reason: "diverged", server: 2, at_us: 91_010_000, message: "" })).toMatch(
    /91\.01 s.*S2/,
  );
});

test("an age has a readable unit", () => {
  expect([-5, 38_000, 600_000, 10_800_000].map(ageText)).toEqual(
    ["0 s", "38 s", "10 min", "3 h"].map((age) => `${age} ago`),
  );
});
