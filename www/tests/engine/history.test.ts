// Undo, the chosen stops and the stored runs follow the branch and the tab that they belong to.
import { readFileSync } from "node:fs";

import { beforeEach, describe, expect, test, vi } from "vitest";

import { Lab } from "../../src/engine/model/lab.svelte";
import { FREE_PLAY, freePlayScript } from "../../src/engine/model/setups/free-play";
import { paxosSetup } from "../../src/engine/model/setups/paxos-presets";
import { storedRun } from "../../src/engine/model/storage/stored-runs";
import type { Port } from "../../src/engine/worker-client";
import { droppedPositions, dropPositions, ownStops } from "../../src/lab/transcript/stops";
import { stubFrames } from "../support/animation-frames";
import { defined } from "../support/defined";
import { LabTab } from "../support/lab-tab";
import { realPort } from "../support/real";
import { openTab } from "../support/tabs";
import { said } from "../support/wording";

const PINK = 'c1: set /color "pink"';
const LIME = 'c1: set /color "lime"';
const OWN_ACTION = /crash \d|pause \d|pink|lime/;

beforeEach(stubFrames);

/** The user's actions on the shown branch, once it has been played to its end. */
async function played(tab: LabTab): Promise<string[]> {
  tab.lab.player.toEnd();
  await tab.lab.player.runUntilQuiet();
  return tab.actions(OWN_ACTION);
}

/** The actions of the run that a new tab offers. */
async function lastRun(other: LabTab): Promise<string[]> {
  const tab = await LabTab.open(other.storage);
  await tab.lab.opener.openPreviousRun();
  return played(tab);
}

describe("Undo", () => {
  test("takes back the last action of a branch on which it was undone before", async () => {
    const tab = await LabTab.open();
    await tab.act("crash 3", PINK);
    await tab.lab.edits.undo();
    await tab.act(LIME);
    await tab.lab.edits.switchBranch(0);
    await tab.lab.edits.undo();
    expect(await played(tab)).toEqual(["crash 3"]);
  });

  test("and Redo go back and forth over several actions, with one branch for each", async () => {
    const tab = await LabTab.open();
    await tab.act("crash 3", PINK);
    const shown = [];
    for (const command of ["undo", "undo", "redo", "redo", "undo", "undo"] as const) {
      await tab.lab.edits[command]();
      shown.push((await played(tab)).join());
    }
    expect(shown).toEqual(["crash 3", "", "crash 3", "crash 3,pink", "crash 3", ""]);
    expect(tab.lab.lanes).toHaveLength(3);
  });

  test("and Redo keep the actions of every branch in a run that reopens as a prepared one", async () => {
    const tab = await LabTab.open();
    const { edits, opener, queries } = tab.lab;
    await tab.act("crash 3");
    await edits.undo();
    await tab.act(PINK, LIME);
    await edits.switchBranch(0);
    const view = queries.viewState();
    await opener.openPrepared(defined(await queries.exportAs("zlab")).text, Infinity);
    await opener.restoreView(view);

    await edits.undo();
    await edits.switchBranch(1, { atFork: true });
    await edits.switchBranch(0);
    await edits.switchBranch(1);
    expect(await played(tab)).toEqual(["pink", "lime"]);
  });

  test("removes an action from a run in which nothing else is scheduled", async () => {
    const tab = await LabTab.open();
    await tab.lab.opener.open(paxosSetup({ preset: "quiet" }).script);
    await tab.lab.player.runUntilQuiet();
    await tab.act('P1: propose "pink"');
    await tab.lab.edits.undo();
    expect([await played(tab), tab.lab.canUndo]).toEqual([[], false]);
    await tab.lab.edits.redo();
    expect(await played(tab)).toEqual(["pink"]);
  });
});

describe("a dropped stop", () => {
  const droppedTitles = ({ lab }: LabTab): string[] => {
    const stops = ownStops(defined(lab.recording).record, lab.seenPosition);
    const dropped = droppedPositions(lab, stops);
    return stops.filter(({ position }) => dropped.includes(position)).map(({ title }) => title);
  };

  async function withoutCrashLine(): Promise<LabTab> {
    const tab = await LabTab.open();
    await tab.act("crash 3");
    const stops = ownStops(defined(tab.lab.recording).record, tab.lab.seenPosition);
    dropPositions(tab.lab, stops, [defined(stops[0]).position]);
    return tab;
  }

  test("is not the line at the same position of another branch", async () => {
    const tab = await withoutCrashLine();
    await tab.lab.edits.undo();
    await tab.act("pause 3");
    expect(droppedTitles(tab)).toEqual([]);
    await tab.lab.edits.switchBranch(0);
    expect(droppedTitles(tab)).toEqual([said("step.phase.crash.leader", { host: "S3" })]);
  });

  test("survives a reload, with the steps that were seen after the cursor", async () => {
    const tab = await withoutCrashLine();
    const expected = [droppedTitles(tab), tab.lab.seenPosition];
    tab.lab.player.toStart();
    const reloaded = await tab.reload();
    expect([droppedTitles(reloaded), reloaded.lab.seenPosition]).toEqual(expected);
  });
});

describe("saving", () => {
  test("an action is stored by the time that it is shown", async () => {
    const tab = await LabTab.open();
    await tab.lab.edits.act("crash 3");
    expect(await played(await LabTab.load(tab.storage, false))).toEqual(["crash 3"]);
  });

  test("viewing, reloading or closing an older tab keeps the last run", async () => {
    let older = await LabTab.open();
    await older.act(PINK, LIME);
    await older.lab.edits.undo();
    const newer = await LabTab.open(older.storage);
    await newer.act("crash 1", "crash 2");
    newer.close();

    older = await older.reload();
    await older.lab.edits.switchBranch(0);
    await older.lab.opener.openAtRest(freePlayScript(FREE_PLAY));
    await older.lab.edits.prepare([], ["pause 1"]);
    older.close();
    expect(await lastRun(older)).toEqual(["crash 1", "crash 2"]);
  });

  test("an unchanged run is not written again", async () => {
    const tab = await LabTab.open();
    await tab.act("crash 3");
    tab.lab.opener.saveCursor();
    const writes = Object.values(tab.storage).map((storage) =>
      vi.spyOn(Object.getPrototypeOf(storage) as Storage, "setItem"),
    );
    tab.close();
    expect(writes.map(({ mock }) => mock.calls)).toEqual([[], []]);
  });

  test("a refused write is reported, and leaves the stored run whole", async () => {
    // The refusals of other tests' storages are remembered by their module.
    vi.resetModules();
    const storage = await import("../../src/engine/model/storage/browser-storage");
    const runs = await import("../../src/engine/model/storage/stored-runs");
    const tab = await LabTab.open();
    await tab.act("crash 3");
    const stored = defined(runs.storedRun());
    const reports: boolean[] = [];
    storage.watchRefusedWrites(() => reports.push(storage.hasRefusedWrites()));

    const methods = Object.getPrototypeOf(tab.storage.sessionStorage) as Storage;
    const { setItem } = methods;
    const spy = vi.spyOn(methods, "setItem").mockImplementation((key, value) => {
      if (key === "zablab.view") throw new DOMException("full", "QuotaExceededError");
      setItem(key, value);
    });
    runs.storeRun({ link: "another" });
    await Promise.resolve();
    expect([reports, runs.storedRun()]).toEqual([[true], stored]);

    spy.mockRestore();
    runs.storeRun({ link: "another" });
    await Promise.resolve();
    expect(reports).toEqual([true, false]);
  });

  test("takes as many requests after undos as before", async () => {
    const core = realPort();
    let requests = 0;
    const port: Port = {
      ...core,
      send(message) {
        requests += 1;
        core.send(message);
      },
    };
    const lab = new Lab(port);
    const saves = vi.fn();
    await lab.opener.openAtRest(freePlayScript(FREE_PLAY));
    await lab.opener.startSaving(saves);

    async function requestsOfWrite(): Promise<number> {
      const before = requests;
      await lab.edits.act(PINK);
      const count = requests - before;
      await lab.player.runUntilQuiet();
      return count;
    }
    const withoutUndos = Math.max(await requestsOfWrite(), await requestsOfWrite());
    for (let round = 0; round < 5; round += 1) {
      await lab.edits.undo();
      await requestsOfWrite();
    }
    saves.mockClear();
    expect(await requestsOfWrite()).toBeLessThanOrEqual(withoutUndos);
    expect(saves).toHaveBeenCalledOnce();
  });

  test("a run of release 0.7.0 opens with its branches, Undo and Redo", async () => {
    const file = new URL("../../../tests/released/237b6ca97/browser.json", import.meta.url);
    const released = JSON.parse(readFileSync(file, "utf8")) as Record<string, object>;
    const storage = openTab();
    Object.assign(storage.localStorage, released["localStorage"]);
    Object.assign(storage.sessionStorage, released["sessionStorage"]);
    const { cursor } = defined(storedRun()?.view);

    const tab = await LabTab.load(storage, false);
    expect([tab.lab.problem, tab.lab.cursor]).toEqual([null, cursor]);
    expect(await played(tab)).toEqual(["crash 3"]);
    expect(await lastRun(tab)).toEqual(["crash 3"]);

    const shown = [];
    for (const command of ["redo", "undo", "undo"] as const) {
      await tab.lab.edits[command]();
      shown.push((await played(tab)).join());
    }
    expect(shown).toEqual(["crash 3,pink", "crash 3", ""]);
  });
});
