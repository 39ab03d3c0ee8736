import * as fc from "fast-check";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { Lab } from "../../src/engine/model/lab.svelte";
import { drawFrames, pendingFrames, stubFrames } from "../support/animation-frames";
import { portOf, TinyCore } from "../support/core";
import { sweepOf } from "../support/part";

let now = 0;

async function settle(): Promise<void> {
  for (let n = 0; n < 60; n += 1) await Promise.resolve();
}

/** Runs animation frames for `ms`. */
async function draw(ms: number): Promise<void> {
  for (let spent = 0; spent < ms; spent += 16) {
    now += 16;
    drawFrames(now);
    await settle();
  }
}

beforeEach(() => {
  now = 0;
  stubFrames();
});

async function opened(core = new TinyCore()): Promise<Lab> {
  const lab = new Lab(portOf(core));
  expect(await lab.opener.open("zablab script 2\n")).toBe(true);
  await settle();
  return lab;
}

/** The parts of the picture that do not depend on the timing of requests. */
const state = (lab: Lab) =>
  JSON.stringify([lab.cursor, lab.picture?.servers, lab.picture?.flights, lab.picture?.at_us]);

describe("the lab", () => {
  test("opens and simulates ahead without moving the cursor or animating", async () => {
    const core = new TinyCore();
    const lab = await opened(core);
    expect(lab.status).toBe("ready");
    expect(lab.cursor).toEqual({ branch: 0, position: 0, fraction: 0 });
    expect(lab.picture?.servers.map(({ sid }) => sid)).toEqual([1, 2, 3]);
    expect(core.length(0)).toBeGreaterThan(10);
    expect([lab.duration, lab.lanes[0]?.seen]).toEqual([0, 0]);
    expect(pendingFrames).toEqual([]);
    lab.dispose();
  });

  test("animates only while playing, and marks played steps as seen", async () => {
    const lab = await opened();
    lab.player.play();
    await draw(1_000);
    expect(lab.displayNow).toBeGreaterThan(900);
    expect(lab.duration).toBe(lab.displayNow);
    lab.player.pause();
    expect(pendingFrames).toEqual([]);
    const at = state(lab);
    await draw(500);
    expect(state(lab)).toBe(at);
    lab.player.setSpeed(4);
    lab.player.toggle();
    await draw(500);
    expect(lab.displayNow).toBeGreaterThan(2_700);
    lab.player.pause();
  });

  test("selecting a message suspends playback until it is deselected or acted on", async () => {
    const lab = await opened();
    lab.player.play();
    while (!lab.picture?.flights.some(({ lost }) => !lost)) await draw(16);
    const id = lab.picture.flights[0]?.flight.id ?? "";
    lab.select({ kind: "flight", id });
    const at = lab.displayNow;
    await draw(2_000);
    expect([lab.displayNow, lab.waiting, lab.playing]).toEqual([at, true, false]);
    expect(lab.picture.flights.some(({ flight }) => flight.id === id)).toBe(true);
    lab.select(null);
    expect([lab.waiting, lab.playing]).toEqual([false, true]);

    lab.select({ kind: "flight", id });
    expect(await lab.edits.act("crash 1")).toBe(true);
    expect([lab.waiting, lab.playing]).toEqual([false, true]);

    // An explicit pause cancels the wait.
    lab.player.wait("message", true);
    lab.player.pause();
    lab.player.wait("message", false);
    expect(lab.playing).toBe(false);
  });

  test("playback resumes only when both reasons to wait have ended", async () => {
    const lab = await opened();
    lab.player.wait("page", true);
    expect(lab.waiting).toBe(false);
    lab.player.play();
    lab.player.wait("fault", true);
    lab.player.wait("page", true);
    lab.player.wait("fault", false);
    expect([lab.waitsFor("fault"), lab.waitsFor("page"), lab.playing]).toEqual([
      false,
      true,
      false,
    ]);
    lab.player.wait("page", false);
    expect([lab.waiting, lab.playing]).toEqual([false, true]);
    lab.player.pause();
  });

  test("playback stops when nothing is scheduled", async () => {
    const lab = await opened(new TinyCore({ ends: 12 }));
    lab.player.play();
    await draw(6_000);
    expect(lab.playing).toBe(false);
    expect(lab.atEnd).toBe(true);
    expect(pendingFrames).toEqual([]);
    expect(await lab.player.stepForward()).toBe(false);
    expect(lab.problem).toBeNull();
  });

  test("reaches the last step even if it has no narration", async () => {
    for (let ends = 1; ends < 12; ends += 1) {
      const stepping = await opened(new TinyCore({ ends }));
      while (await stepping.player.stepForward());
      const playing = await opened(new TinyCore({ ends }));
      playing.player.play();
      await draw(9_000);
      for (const lab of [stepping, playing])
        expect([lab.cursor.position, lab.atEnd]).toEqual([ends, true]);
    }
  });

  test("steps forward and back to exactly the same pictures", async () => {
    const lab = await opened();
    const seen = [state(lab)];
    for (let n = 0; n < 20; n += 1) {
      expect(await lab.player.stepForward()).toBe(true);
      seen.push(state(lab));
    }
    for (let n = 19; n >= 0; n -= 1) {
      expect(lab.player.stepBack()).toBe(true);
      expect(state(lab)).toBe(seen[n]);
    }
    expect(lab.player.stepBack()).toBe(false);
    lab.player.toEnd();
    expect(state(lab)).toBe(seen[20]);
  });

  test("steps by server and by marker", async () => {
    const lab = await opened();
    for (let n = 0; n < 5; n += 1) {
      await lab.player.stepForward({ server: 2 });
      const { frame } = lab.picture ?? {};
      expect(
        frame?.narration.some(({ host }) => host === "s2") ||
          frame?.servers.some(({ sid }) => sid === 2),
      ).toBe(true);
    }
    const position = lab.cursor.position;
    expect(await lab.player.stepForward({ chapter: true })).toBe(true);
    expect(lab.picture?.frame.mark).not.toBeNull();
    expect(lab.marks.at(-1)?.position).toBe(lab.cursor.position);
    lab.player.stepBack({ server: 2 });
    expect(lab.cursor.position).toBeGreaterThanOrEqual(position);
  });

  test("a step back cancels a step forward that is still being searched for", async () => {
    const lab = await opened();
    await lab.player.reach(1);
    lab.player.seekPosition(Infinity);
    const stepping = lab.player.stepForward({ chapter: true });
    lab.player.toStart();
    expect([await stepping, lab.position]).toEqual([false, 0]);
  });

  test("an action discards unseen steps instead of forking", async () => {
    const core = new TinyCore();
    const lab = await opened(core);
    await lab.player.stepForward();
    expect(await lab.edits.act("crash 3")).toBe(true);
    await settle();
    expect(lab.lanes).toHaveLength(1);
    expect(lab.picture?.frame.step).toBe("crash 3");
    expect(core.steps(0)[lab.cursor.position - 1]).toBe("!crash 3");
    expect(core.length(0)).toBeGreaterThan(lab.cursor.position + 5);
  });

  test("an action in the past forks, and both branches remain reachable", async () => {
    const lab = await opened();
    for (let n = 0; n < 6; n += 1) await lab.player.stepForward();
    const end = state(lab);
    lab.player.stepBack();
    lab.player.stepBack();
    const fork = lab.cursor.position;
    await lab.edits.act("crash 3");
    await settle();
    expect(lab.cursor.branch).toBe(1);
    expect(
      lab.lanes.map(({ id, parent, step, current }) => [id, parent?.position, step, current]),
    ).toEqual([
      [0, undefined, null, false],
      [1, fork, "crash 3", true],
    ]);
    expect(await lab.edits.switchBranch(0)).toBe(true);
    expect(state(lab)).toBe(end);
    // Each branch remembers its cursor.
    await lab.edits.switchBranch(1);
    await lab.player.stepForward();
    const there = state(lab);
    await lab.edits.switchBranch(0);
    expect(state(lab)).toBe(end);
    await lab.edits.switchBranch(1);
    expect(state(lab)).toBe(there);
    await lab.edits.switchBranch(0, { atFork: true });
    expect(lab.cursor).toMatchObject({ branch: 0, position: fork });
    await lab.edits.switchBranch(1);
    lab.player.seekPosition(fork - 1);
    await lab.edits.switchBranch(0, { atFork: true });
    expect(lab.cursor).toMatchObject({ branch: 0, position: fork - 1 });
    lab.edits.nameBranch(1, " trial ");
    expect(lab.lanes[1]?.name).toBe("trial");
  });

  test("an action between two stops does not move the cursor's time", async () => {
    const lab = await opened();
    for (let n = 0; n < 4; n += 1) await lab.player.stepForward();
    lab.player.play();
    await draw(200);
    lab.player.pause();
    const before = lab.displayNow;
    expect(lab.cursor.fraction).toBeGreaterThan(0);
    await lab.edits.step("hold 1a.1");
    expect(lab.displayNow).toBeGreaterThanOrEqual(before - 1e-6);
    expect(lab.displayNow).toBeLessThan(before + 61);
  });

  test("undoes and redoes, with and without a branch", async () => {
    const lab = await opened();
    await lab.player.stepForward();
    const before = lab.cursor.position;
    await lab.edits.act("crash 3");
    const acted = state(lab);
    expect([lab.canUndo, lab.canRedo]).toEqual([true, false]);
    await lab.edits.undo();
    expect(lab.cursor.position).toBe(before);
    await lab.player.stepForward();
    expect(lab.picture?.frame.step).not.toBe("crash 3");
    expect([lab.canUndo, lab.canRedo]).toEqual([false, true]);
    await lab.edits.redo();
    expect(state(lab)).toBe(acted);
    await lab.edits.undo();
    await lab.edits.redo();
    expect(state(lab)).toBe(acted);
    expect(lab.lanes).toHaveLength(2);
    await lab.edits.undo();
    await lab.edits.act("start 3");
    expect(lab.canRedo).toBe(false);
  });

  test("reports a refused action until the next success", async () => {
    const lab = await opened();
    expect(await lab.edits.act("bad")).toBe(false);
    expect(lab.problem?.message).toBe("no such act");
    await lab.player.stepForward();
    expect(lab.problem).not.toBeNull();
    expect(await lab.edits.act("crash 1")).toBe(true);
    expect(lab.problem).toBeNull();
    expect(await lab.opener.open("bad")).toBe(false);
    expect(lab.picture).not.toBeNull();
    lab.dismiss();
    expect(lab.problem).toBeNull();
  });

  test("reports a failed worker", async () => {
    const port = portOf(new TinyCore());
    const lab = new Lab(port);
    await lab.opener.open("");
    port.crash();
    expect(lab.status).toBe("failed");
    expect(lab.failure).toBe("it crashed");
    expect(await lab.edits.act("crash 1")).toBe(false);
    expect(lab.picture).not.toBeNull();
  });

  test("reports a busy worker only after a delay", async () => {
    vi.useFakeTimers();
    try {
      let answer = (): void => undefined;
      const first = new Promise<void>((resolve) => {
        answer = resolve;
      });
      const lab = new Lab(portOf(new TinyCore(), () => first));
      const open = lab.opener.open("");
      await vi.advanceTimersByTimeAsync(149);
      expect(lab.working).toBe(false);
      await vi.advanceTimersByTimeAsync(2);
      expect(lab.working).toBe(true);
      answer();
      await open;
      lab.dispose();
      await vi.advanceTimersByTimeAsync(200);
      expect(lab.working).toBe(false);
    } finally {
      vi.useRealTimers();
    }
  });

  test("keeps its time when heartbeats are toggled", async () => {
    const lab = await opened();
    lab.player.play();
    await draw(700);
    lab.player.pause();
    const at = lab.picture?.at_us ?? 0;
    lab.player.configure({ heartbeats: true });
    expect(Math.abs((lab.picture?.at_us ?? 0) - at)).toBeLessThan(2);
    lab.player.configure({ heartbeats: false });
    expect(Math.abs((lab.picture?.at_us ?? 0) - at)).toBeLessThan(2);
  });

  test("exports up to the cursor", async () => {
    const lab = await opened();
    await lab.player.stepForward();
    await lab.edits.act("crash 3");
    const file = await lab.queries.exportAs("script");
    expect(file?.text.split("\n")).toHaveLength(lab.cursor.position);
    expect(file?.text.endsWith("!crash 3")).toBe(true);
  });

  test("can step during an export", async () => {
    const lab = await opened();
    const exported = lab.queries.exportAs("zlab");
    for (let n = 0; n < 4; n += 1) expect(await lab.player.stepForward()).toBe(true);
    expect(await exported).not.toBeNull();
    for (let n = 0; n < 40; n += 1)
      expect(await lab.player.stepForward(), String(lab.problem?.message)).toBe(true);
    expect(await lab.edits.act("x")).toBe(true);
    lab.dispose();
  });

  test("a link contains only the seen steps, and exporting changes nothing", async () => {
    const core = new TinyCore();
    const lab = await opened(core);
    for (let n = 0; n < 5; n += 1) await lab.player.stepForward();
    lab.player.stepBack();
    await lab.edits.act("crash 3");
    await settle();
    const lengths = [core.length(0), core.length(1)];
    const seen = lab.lanes.map((lane) => lane.seen);
    const at = state(lab);
    expect(JSON.parse((await lab.queries.exportAs("zlab"))?.text ?? "")).toEqual(seen);
    await settle();
    expect([core.length(0), core.length(1)]).toEqual(lengths);
    expect(state(lab)).toBe(at);
    expect(await lab.player.stepForward()).toBe(true);
    expect(lab.problem).toBeNull();
  });

  test("keeps an action that is performed during an export", async () => {
    const core = new TinyCore();
    const lab = await opened(core);
    for (let n = 0; n < 3; n += 1) await lab.player.stepForward();
    const { position } = lab.cursor;
    await Promise.all([lab.edits.act("crash 3"), lab.queries.exportAs("zlab")]);
    await settle();
    expect(core.steps(0)[position]).toBe("!crash 3");
    expect(lab.picture?.frame).toEqual(core.frames(0)[position + 1]);
  });

  test("keeps the previous run, unless it was unmodified", async () => {
    const core = new TinyCore();
    const lab = await opened(core);
    expect(lab.previousRun).toBeNull();
    expect(await lab.opener.openPreviousRun()).toBe(false);
    await lab.player.stepForward();
    await lab.edits.act("crash 3");
    const work = (await lab.queries.exportAs("zlab"))?.text;
    await lab.opener.open("");
    expect(lab.previousRun?.link).toBe(work);
    // A second unmodified run does not replace it, but a modified one does.
    await lab.opener.open("");
    expect(lab.previousRun?.link).toBe(work);
    for (let n = 0; n < 5; n += 1) await lab.player.stepForward();
    await lab.edits.act("crash 1");
    const more = (await lab.queries.exportAs("zlab"))?.text;
    expect(await lab.opener.openPreviousRun()).toBe(true);
    expect(core.asked).toContainEqual({ do: "open", link: work });
    expect(lab.previousRun?.link).toBe(more);
    // A run from an earlier visit replaces neither.
    lab.opener.setPreviousRun({ link: "another" });
    expect(lab.previousRun?.link).toBe(more);
  });

  test("keeps an invalid link's error when the fallback run opens", async () => {
    const core = new TinyCore();
    const lab = new Lab(portOf(core));
    expect(await lab.opener.openLink("bad")).toBe(false);
    expect([lab.problem?.kind, lab.picture]).toEqual(["link", null]);
    expect(await lab.opener.open("")).toBe(true);
    expect(lab.problem?.kind).toBe("link");
    await lab.edits.act("crash 1");
    expect(lab.problem).toBeNull();
  });

  test("opens with actions that cannot be undone", async () => {
    const lab = new Lab(portOf(new TinyCore()));
    expect(await lab.opener.open("", ["start 1", "start 2"])).toBe(true);
    expect([lab.cursor.position, lab.canUndo, lab.lanes.length]).toEqual([2, false, 1]);
    expect(await lab.opener.open("", ["start 1", "bad"])).toBe(false);
    expect(lab.problem?.message).toBe("no such act");
  });

  test("shows the old run until the new one is ready, and opens runs in order", async () => {
    const core = new TinyCore();
    const lab = await opened(core);
    lab.player.play();
    await draw(1_000);
    const before = lab.picture?.at_us;
    expect(before).toBeGreaterThan(0);
    let isOpen = false;
    void lab.opener.open("", ["start 1", "start 2"]);
    void lab.opener.open("", ["start 3"]).then(() => {
      isOpen = true;
    });
    const shown = new Set<number | undefined>();
    while (!isOpen) {
      shown.add(lab.picture?.at_us);
      await Promise.resolve();
    }
    expect(core.steps(0)[0]).toBe("!start 3");
    expect([...shown]).toEqual([before, 0]);
  });

  const commands = fc.array(
    fc.oneof(
      fc.constant("play"),
      fc.constant("step"),
      fc.constant("back"),
      fc.constant("undo"),
      fc.constant("redo"),
      fc.constant("chapter"),
      fc.constant("export"),
      fc.constant("end"),
      fc.constant("start"),
      fc.nat(3).map((n) => `act ${n}`),
      fc.nat(3).map((n) => `two ${n}`),
      fc.nat(3).map((n) => `beside ${n}`),
      fc.nat(4).map((n) => `branch ${n}`),
      fc.nat(100).map((n) => `seek ${n}`),
    ),
    { maxLength: 25 },
  );

  test("matches the simulator on every branch after any sequence of commands", async () => {
    await fc.assert(
      fc.property(commands, async (list) => {
        const core = new TinyCore();
        const lab = await opened(core);
        for (const command of list) {
          const [what, n] = command.split(" ");
          switch (what) {
            case "play":
              lab.player.play();
              await draw(160);
              lab.player.pause();
              break;
            case "step":
              await lab.player.stepForward();
              break;
            case "chapter":
              await lab.player.stepForward({ chapter: true });
              break;
            case "back":
              lab.player.stepBack();
              break;
            case "undo":
              await lab.edits.undo();
              break;
            case "redo":
              await lab.edits.redo();
              break;
            case "act":
              await lab.edits.act(`crash ${n}`);
              break;
            case "two":
              await lab.edits.act(`crash ${n};start ${n}`);
              break;
            case "branch":
              await lab.edits.switchBranch(Number(n));
              break;
            case "seek":
              lab.player.seekDisplayTime((lab.duration * Number(n)) / 100);
              break;
            case "export":
              await lab.queries.exportAs("zlab");
              break;
            // The page exports in the background, concurrently with other commands.
            case "beside": {
              const before = lab.queries.exportAs("zlab");
              await lab.player.stepForward();
              await lab.player.stepForward();
              await before;
              const acted = lab.edits.act(`crash ${n}`);
              await Promise.all([lab.queries.exportAs("zlab"), acted]);
              break;
            }
            case "end":
              lab.player.toEnd();
              break;
            default:
              lab.player.toStart();
          }
          expect(lab.problem).toBeNull();
          expect(lab.status).toBe("ready");
          const { branch, position } = lab.cursor;
          expect(position).toBeLessThanOrEqual(core.length(branch));
          expect(lab.picture?.frame).toEqual(core.frames(branch)[position]);
        }
        await settle();
        for (const { id, seen, parent } of lab.lanes) {
          expect(seen).toBeLessThanOrEqual(core.length(id));
          await lab.edits.switchBranch(id);
          expect(lab.duration).toBeGreaterThanOrEqual(parent?.display_ms ?? 0);
          for (const position of [0, seen >> 1, seen]) {
            lab.player.seekPosition(position);
            expect(lab.picture?.frame).toEqual(core.frames(id)[position]);
          }
        }
        lab.dispose();
      }),
      { numRuns: sweepOf({ short: 12, whole: 40 }) },
    );
  }, 60_000);
});
