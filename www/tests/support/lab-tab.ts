// The lab in a browser tab, as far as opening and storing its run are concerned.
import { Lab } from "../../src/engine/model/lab.svelte";
import { FREE_PLAY, freePlayScript } from "../../src/engine/model/setups/free-play";
import { restoreRun, RunKeeper } from "../../src/engine/model/storage/stored-runs";
import { realPort } from "./real";
import { openTab, switchTo, type Tab } from "./tabs";

export class LabTab {
  readonly storage: Tab;
  readonly lab = new Lab(realPort());

  private constructor(storage: Tab) {
    this.storage = storage;
  }

  /** Opens free play in a new tab of the same browser as `other`, or of a new browser. */
  static open(other?: Tab): Promise<LabTab> {
    return LabTab.load(openTab(other), true);
  }

  static async load(storage: Tab, isNewVisit: boolean): Promise<LabTab> {
    switchTo(storage);
    const tab = new LabTab(storage);
    const keeper = new RunKeeper(tab.lab, isNewVisit);
    if (isNewVisit || !(await restoreRun(tab.lab))) {
      await tab.lab.opener.openAtRest(freePlayScript(FREE_PLAY));
    }
    await keeper.start();
    return tab;
  }

  /** Nothing that the page begins after `pagehide` has an effect. */
  close(): void {
    switchTo(this.storage);
    this.lab.opener.saveCursor();
    this.lab.dispose();
  }

  reload(): Promise<LabTab> {
    this.close();
    return LabTab.load(this.storage, false);
  }

  /** Performs each action, and runs until it is quiet. */
  async act(...lines: string[]): Promise<void> {
    switchTo(this.storage);
    for (const line of lines) {
      if (!(await this.lab.edits.act(line))) throw new Error(this.lab.problem?.message);
      await this.lab.player.runUntilQuiet();
    }
  }

  /** The actions on the timeline that match a pattern. */
  actions(pattern: RegExp): string[] {
    return this.lab.actions.flatMap(({ line }) => pattern.exec(line)?.[0] ?? []);
  }
}
