// A user who works in several tabs at random, compared with a model of what that user expects.
import * as fc from "fast-check";
import { beforeEach, expect, test } from "vitest";

import {
  droppedPositions,
  dropPositions,
  ownStops,
  type Stop,
} from "../../src/lab/transcript/stops";
import { transcriptText } from "../../src/lab/export/transcript";
import { stubFrames } from "../support/animation-frames";
import { defined } from "../support/defined";
import { LabTab } from "../support/lab-tab";
import { thinned } from "../support/part";
import { switchTo } from "../support/tabs";

/** Each action creates a znode with a name of its own. `leftBranch` is set if it began a branch. */
type Action = { znode: string; leftBranch: number | null };
/** `redos` has the branches from which Undo has led here. */
type Branch = { actions: Action[]; redos: number[]; name: string | null };
/** `dropped` has the znodes whose first stop is left out. */
type Run = { branches: Branch[]; shown: number; dropped: Set<string> };
type OpenTab = { page: LabTab; run: Run };

const ZNODE = /\/n\d+/;
const TABS_MAX = 3;

const newBranch = (actions: Action[]): Branch => ({ actions, redos: [], name: null });
const newRun = (): Run => ({ branches: [newBranch([])], shown: 0, dropped: new Set() });
const shownBranch = (run: Run): Branch => defined(run.branches[run.shown]);

const stopsOf = ({ lab }: LabTab): Stop[] =>
  ownStops(defined(lab.recording).record, lab.seenPosition);
const znodesIn = (text: string): string[] => [...new Set(text.match(new RegExp(ZNODE, "g")))];

class User {
  tabs: OpenTab[] = [];
  /** The run in which the user has worked last. */
  lastRun: Run | null = null;
  #znodeCount = 0;

  async act(tab: OpenTab): Promise<void> {
    const branch = shownBranch(tab.run);
    branch.actions.push({ znode: await this.#create(tab), leftBranch: null });
    branch.redos = [];
  }

  /** Goes back to the step before the last action, and does something else there. */
  async actEarlier(tab: OpenTab): Promise<void> {
    const { page, run } = tab;
    const left = shownBranch(run);
    if (left.actions.length === 0) return;
    page.lab.player.seekPosition(defined(page.lab.actions.at(-1)).position - 1);
    const action = { znode: await this.#create(tab), leftBranch: run.shown };
    left.redos = [];
    run.shown = run.branches.push(newBranch([...left.actions.slice(0, -1), action])) - 1;
  }

  async undo({ page, run }: OpenTab): Promise<void> {
    const { actions } = shownBranch(run);
    const from = run.shown;
    await page.lab.edits.undo();
    const last = actions.at(-1);
    if (!last) return;

    // Any branch with the other actions will do, whether it is new or not.
    run.shown = last.leftBranch ?? page.lab.cursor.branch;
    const branch = (run.branches[run.shown] ??= newBranch(actions.slice(0, -1)));
    if (last.leftBranch === null) expect(branch.actions).toEqual(actions.slice(0, -1));
    branch.redos.push(from);
    this.lastRun = run;
  }

  async redo({ page, run }: OpenTab): Promise<void> {
    await page.lab.edits.redo();
    const from = shownBranch(run).redos.pop();
    if (from === undefined) return;
    run.shown = from;
    this.lastRun = run;
  }

  async switchBranch({ page, run }: OpenTab, choice: number): Promise<void> {
    run.shown = choice % run.branches.length;
    await page.lab.edits.switchBranch(run.shown);
  }

  rename({ page, run }: OpenTab, choice: number): void {
    shownBranch(run).name = `name ${choice}`;
    page.lab.edits.nameBranch(run.shown, `name ${choice}`);
    this.lastRun = run;
  }

  toggleStop({ page, run }: OpenTab, choice: number): void {
    const { actions } = shownBranch(run);
    const znode = actions[choice % actions.length]?.znode;
    if (znode === undefined) return;
    const stops = stopsOf(page);
    const { position } = defined(stops.find(({ title }) => znodesIn(title).includes(znode)));
    const others = droppedPositions(page.lab, stops).filter((one) => one !== position);
    const wasDropped = run.dropped.delete(znode);
    if (!wasDropped) run.dropped.add(znode);
    dropPositions(page.lab, stops, wasDropped ? others : [...others, position]);
    this.lastRun = run;
  }

  async reload(tab: OpenTab): Promise<void> {
    tab.page = await tab.page.reload();
    tab.run = structuredClone(tab.run);
  }

  /** Opens a tab, and goes back to the last run. If there are too many, it closes one first. */
  async openTab({ page }: OpenTab, choice: number): Promise<void> {
    if (this.tabs.length === TABS_MAX) this.tabs.splice(choice % TABS_MAX, 1)[0]?.page.close();
    const opened = await LabTab.open(page.storage);
    expect(await opened.lab.opener.openPreviousRun()).toBe(this.lastRun !== null);
    const tab = { page: opened, run: structuredClone(this.lastRun) ?? newRun() };
    this.tabs.push(tab);
    await expectAsModeled(tab);
  }

  closeTab(tab: OpenTab): void {
    if (this.tabs.length === 1) return;
    tab.page.close();
    this.tabs = this.tabs.filter((other) => other !== tab);
  }

  async #create({ page, run }: OpenTab): Promise<string> {
    this.#znodeCount += 1;
    const znode = `/n${this.#znodeCount}`;
    await page.act(`c1: create ${znode} "x"`);
    this.lastRun = run;
    return znode;
  }
}

/** Plays the shown branch to its end, which brings up any action that should not be there. */
async function expectAsModeled({ page, run }: OpenTab): Promise<void> {
  const { lab } = page;
  lab.player.toEnd();
  await lab.player.runUntilQuiet();

  const { actions, redos } = shownBranch(run);
  const znodes = actions.map(({ znode }) => znode);
  const stops = stopsOf(page);
  const dropped = droppedPositions(lab, stops);
  expect({
    problem: lab.problem,
    shown: lab.cursor.branch,
    names: lab.lanes.map(({ name }) => name),
    timeline: page.actions(ZNODE),
    transcript: znodesIn(transcriptText(lab)),
    script: znodesIn(defined(await lab.queries.exportAs("script")).text),
    canUndo: lab.canUndo,
    canRedo: lab.canRedo,
    dropped: stops
      .filter(({ position }) => dropped.includes(position))
      .map(({ title }) => ZNODE.exec(title)?.[0]),
  }).toEqual({
    problem: null,
    shown: run.shown,
    names: run.branches.map(({ name }) => name),
    timeline: znodes,
    transcript: znodes,
    script: znodes,
    canUndo: znodes.length > 0,
    canRedo: redos.length > 0,
    dropped: znodes.filter((znode) => run.dropped.has(znode)),
  });
}

const WEIGHTS = {
  act: 5,
  actEarlier: 1,
  undo: 4,
  redo: 2,
  switchBranch: 3,
  rename: 1,
  toggleStop: 3,
  reload: 2,
  openTab: 1,
  closeTab: 1,
} as const;
const MOVES = (Object.keys(WEIGHTS) as (keyof typeof WEIGHTS)[]).flatMap((name) =>
  Array.from({ length: WEIGHTS[name] }, () => name),
);

beforeEach(stubFrames);

test.for(thinned([1, 2, 3], 3))("seed %i: every tab shows what its user expects", async (seed) => {
  const user = new User();
  user.tabs.push({ page: await LabTab.open(), run: newRun() });

  const move = fc.tuple(fc.constantFrom(...MOVES), fc.nat(99), fc.nat(99));
  for (const [name, tabChoice, choice] of await fc.sample(fc.noBias(move), { seed, numRuns: 60 })) {
    const tab = defined(user.tabs[tabChoice % user.tabs.length]);
    switchTo(tab.page.storage);
    await user[name](tab, choice);
    if (user.tabs.includes(tab)) await expectAsModeled(tab);
  }

  // The order in which the tabs are closed does not matter.
  const [first] = user.tabs;
  for (const { page } of user.tabs.splice(0).reverse()) page.close();
  await user.openTab(defined(first), 0);
  user.tabs[0]?.page.close();
});
