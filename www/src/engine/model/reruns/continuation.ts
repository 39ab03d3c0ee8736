// A copy of another branch in a second simulator, which continues past the branch's recorded end.
import type { WorkerClient } from "../../worker-client";
import { CHUNK_STEPS } from "../playback/playback-speed";
import type { BranchRecord } from "../record/branch-record";

export class Continuation {
  readonly record: BranchRecord;
  /** The time up to which `record` has every step. */
  until_us: number;
  readonly #connect: () => Promise<WorkerClient>;
  #client: Promise<WorkerClient> | null = null;

  /** `open` returns a simulator that has the run. It is called only if the branch is too short. */
  constructor(branch: number, record: BranchRecord, open: () => Promise<WorkerClient>) {
    const position = record.length - 1;
    this.record = record.fork(position);
    if (record.closed) this.record.close();
    this.until_us = record.closed ? Infinity : record.timeMap(false).lastTime - 1;
    this.#connect = async () => {
      const client = await open();
      // A link omits the steps that the user has not seen. The scheduler picks the same ones again.
      const length = (await client.ask({ do: "view" })).view.branches[branch]?.length ?? 0;
      await client.ask({ do: "seek", branch, position: Math.min(position, length) });
      return client;
    };
  }

  /** Takes the steps up to a time. Calls must not overlap. */
  async reach(until_us: number): Promise<void> {
    if (until_us <= this.until_us) return;
    const client = await (this.#client ??= this.#connect());
    for (let taken = CHUNK_STEPS; taken === CHUNK_STEPS;) {
      const { frames } = await client.ask({ do: "advance", until_us, max_steps: CHUNK_STEPS });
      this.record.append(frames);
      taken = frames.length;
    }
    this.until_us = until_us;
  }
}
