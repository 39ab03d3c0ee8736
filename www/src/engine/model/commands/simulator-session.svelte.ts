// The connection to the simulator: its status, the open run, and the errors of requests.
import { Broken, WorkerClient, type Port, Refused } from "../../worker-client";
import type { Problem, Request } from "../../types";
import type { BranchingRun } from "../record/branching-run";

/** The state of the simulator worker. */
export type Status = "loading" | "ready" | "failed";

/**
 * A failed request. Besides the simulator's kinds: `link` is an invalid link, `trace` a link whose
 * trace differs in this version, `rerun` a run that was converted to today's protocol, and
 * `translated` a message that is ready to show.
 */
export type Refusal = {
  kind: Problem["kind"] | "link" | "trace" | "rerun" | "translated";
  message: string;
  line?: number;
  column?: number;
};

/** A request that takes longer than this sets `working`. */
const WORKING_MS = 150;

export class SimulatorSession {
  status = $state.raw<Status>("loading");
  failure = $state.raw<string | null>(null);
  loadedBytes = $state(0);
  working = $state(false);
  problem = $state.raw<Refusal | null>(null);
  /** True once a run has been opened. */
  isOpen = $state(false);

  isDisposed = false;
  readonly #client: WorkerClient;
  readonly #run: BranchingRun;
  /** The records are too large for reactive proxies, so this one signal stands for all of them. */
  #revision = $state(0);
  #hasStarted = false;
  #pending = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(port: Port, onfailure: () => void, RunClass: typeof BranchingRun) {
    this.#client = new WorkerClient(port, {
      loading: (bytes) => (this.loadedBytes = bytes),
      ready: () => {
        this.#hasStarted = true;
        this.status = "ready";
      },
      failed: (message) => {
        onfailure();
        this.status = "failed";
        this.failure = message;
      },
    });
    this.#run = new RunClass(this.#client);
  }

  /** The run. Reading this property subscribes to changes of its records. */
  get run(): BranchingRun {
    void this.#revision;
    return this.#run;
  }

  get journal(): readonly Request[] | null {
    return this.status === "failed" && this.#hasStarted && this.isOpen ? this.#run.journal : null;
  }

  /** Notifies the readers of `run` of a change that was made outside `request`. */
  invalidate(): void {
    this.#revision += 1;
  }

  /** Runs a task that uses the simulator. If it fails, sets `problem` and returns false. */
  async request(task: (run: BranchingRun) => Promise<unknown>): Promise<boolean> {
    this.#pending += 1;
    this.#timer ??= setTimeout(() => (this.working = true), WORKING_MS);
    try {
      await task(this.#run);
      return true;
    } catch (error) {
      if (error instanceof Refused) this.problem = error.problem;
      else if (!(error instanceof Broken)) {
        const message = error instanceof Error ? error.message : String(error);
        this.problem = { kind: "run", message };
      }
      return false;
    } finally {
      this.#pending -= 1;
      this.invalidate();
      if (this.#pending === 0) {
        clearTimeout(this.#timer);
        this.#timer = undefined;
        this.working = false;
      }
    }
  }

  /** Like `request`, but returns the task's result, or `fallback` if it fails. */
  async query<T>(task: (run: BranchingRun) => Promise<T>, fallback: T): Promise<T> {
    let result = fallback;
    await this.request(async (run) => (result = await task(run)));
    return result;
  }

  dispose(): void {
    this.isDisposed = true;
    clearTimeout(this.#timer);
    this.#client.close();
  }
}
