import type { WorkerClient } from "../../engine/worker-client";
import type { LabWith } from "../../engine/model/api";
import { Continuation } from "../../engine/model/reruns/continuation";
import type { BranchRecord } from "../../engine/model/record/branch-record";
import { RepeatedRun } from "../../engine/model/reruns/repeated-run";
import { spareCore } from "../../engine/model/reruns/spare-simulator";
import type { SettingChange } from "../../engine/types";

/** Another branch of the lab's run, or a replay of its actions with other settings. */
export type Rival = { branch: number } | { change: SettingChange };

export type Progress = {
  record: BranchRecord;
  /** The last position that both runs share. */
  fork: number;
  /** The time up to which the run is known. */
  until_us: number;
  /** The times of the actions that could not be repeated. */
  skipped: readonly number[];
};

type Runner = {
  follow: (current: BranchRecord) => Promise<Progress>;
  /** Makes this run the lab's, at a position. Returns whether that worked. */
  open: (position: number) => Promise<boolean>;
};

/** The run that the current branch is compared with. It keeps pace with that branch. */
export class OtherRun {
  /** A new object after each advance. Null until the run has caught up once. */
  progress = $state.raw<Progress | null>(null);
  /** The simulator's error message, if the run has failed. */
  error = $state<string | null>(null);
  readonly #lab: LabWith<"player" | "edits" | "opener" | "queries">;
  readonly #runner: Promise<Runner>;
  #core: WorkerClient | null = null;
  #repeated: RepeatedRun | null = null;
  #isClosed = false;
  #queue: Promise<void> = Promise.resolve();

  constructor(lab: LabWith<"player" | "edits" | "opener" | "queries">, rival: Rival) {
    this.#lab = lab;
    this.#runner =
      "branch" in rival
        ? this.#continue(rival.branch)
        : Promise.resolve(this.#repeat(rival.change));
    this.#runner.catch((error: unknown) => this.#fail(error));
  }

  follow(current: BranchRecord): void {
    this.#enqueue(async (runner) => {
      this.progress = await runner.follow(current);
    });
  }

  openInLab(position: number, onopened: () => void): void {
    this.#enqueue(async (runner) => {
      if (await runner.open(position)) onopened();
    });
  }

  close(): void {
    this.#isClosed = true;
    this.#core?.close();
    this.#repeated?.close();
  }

  #repeat(change: SettingChange): Runner {
    const run = (this.#repeated = new RepeatedRun(this.#lab, change));
    return {
      follow: async (current) => {
        const until_us = current.closed ? Infinity : current.timeMap(false).lastTime;
        await run.follow(current);
        return { record: run.record, fork: 0, until_us, skipped: run.missed };
      },
      open: async (position) => this.#lab.opener.openLink(await run.link(position)),
    };
  }

  async #continue(branch: number): Promise<Runner> {
    const lab = this.#lab;
    const loaded = await lab.queries.loadBranch(branch);
    if (!loaded) throw new Error(lab.problem?.message);
    const { record, fork } = loaded;
    // What real servers would have done later cannot be simulated.
    const copy = lab.replay
      ? null
      : new Continuation(branch, record, async () => {
          const link = (await lab.queries.exportAs("zlab"))?.text ?? "";
          const core = this.#startCore();
          await core.ask({ do: "open", link });
          return core;
        });
    return {
      follow: async (current) => {
        await copy?.reach(current.timeMap(false).lastTime);
        const until_us = copy?.until_us ?? record.timeMap(false).lastTime;
        return { record: copy?.record ?? record, fork, until_us, skipped: [] };
      },
      open: async (position) => {
        lab.player.pause();
        if (!(await lab.edits.switchBranch(branch))) return false;
        if (copy) await lab.player.reach(position);
        lab.player.seekPosition(position);
        return true;
      },
    };
  }

  #startCore(): WorkerClient {
    if (this.#isClosed) throw new Error("the comparison is closed");
    return (this.#core = spareCore());
  }

  #enqueue(task: (runner: Runner) => Promise<void>): void {
    this.#queue = this.#queue
      .then(async () => task(await this.#runner))
      .catch((error: unknown) => this.#fail(error));
  }

  #fail(error: unknown): void {
    this.error = error instanceof Error ? error.message : String(error);
  }
}
