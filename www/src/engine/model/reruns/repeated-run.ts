// The frames of a run in which the simulator repeats a branch's actions with another setting.
import type { RepeatedRun as Answer, RepeatRequest, SettingChange } from "../../types";
import type { LabWith } from "../api";
import { AHEAD_US } from "../playback/playback-speed";
import { BranchRecord } from "../record/branch-record";

const STEPS_PER_REQUEST = 2_000;

export class RepeatedRun {
  readonly record = new BranchRecord();
  /** The times of the actions that could not be repeated. */
  missed: readonly number[] = [];
  readonly #lab: LabWith<"queries">;
  readonly #branch: number;
  readonly #change: SettingChange;
  /** How far the branch has been followed. */
  #end: Pick<RepeatRequest, "position" | "extra_us"> = { position: 0 };
  #isClosed = false;

  /** Repeats the lab's current branch, which may grow but must not change. */
  constructor(lab: LabWith<"queries">, change: SettingChange) {
    this.#lab = lab;
    this.#branch = lab.cursor.branch;
    this.#change = change;
  }

  /** Catches up with the branch. Calls must not overlap. Rejects if the simulator refuses. */
  async follow(branch: BranchRecord): Promise<void> {
    // After the branch has ended, this run may still have messages in flight.
    this.#end = { position: branch.length - 1, ...(branch.closed && { extra_us: AHEAD_US }) };
    const answer = await this.#complete();
    if (branch.closed && answer?.has_ended) this.record.close();
  }

  /** Exports this run as a link that opens at a position. */
  async link(position: number): Promise<string> {
    return (await this.#complete({ link_at: position }))?.link ?? "";
  }

  /** Sends no further requests. */
  close(): void {
    this.#isClosed = true;
  }

  async #complete(more: Pick<RepeatRequest, "link_at"> = {}): Promise<Answer | null> {
    while (!this.#isClosed) {
      const answer = await this.#lab.queries.repeat({
        branch: this.#branch,
        change: this.#change,
        from: this.record.length,
        max_steps: STEPS_PER_REQUEST,
        ...this.#end,
        ...more,
      });
      this.record.append(answer.frames);
      this.missed = answer.missed_us;
      if (answer.is_complete) return answer;
    }
    return null;
  }
}
