import type { LabApi } from "../model/api";
import type { BranchRecord } from "../model/record";
import { type Schedule, type Variant, varied } from "../model/schedule";
import { spareCore } from "../model/spare";
import { Twin } from "../model/twin";

/** A variant of the lab's run in a second simulator, which keeps pace with the current branch. */
export class OtherRun {
  /** A new object after each advance. Null until the run has caught up once. */
  progress = $state.raw<{ record: BranchRecord; skipped: readonly number[] } | null>(null);
  /** The simulator's error message, if the run has failed. */
  error = $state<string | null>(null);
  readonly #core = spareCore();
  readonly #twin: Promise<Twin>;
  #queue: Promise<void> = Promise.resolve();

  constructor(schedule: Schedule, variant: Variant) {
    this.#twin = Twin.open(this.#core, { ...schedule, given: varied(schedule.given, variant) });
    this.#twin.catch((error: unknown) => this.#fail(error));
  }

  follow(branch: BranchRecord): void {
    this.#enqueue(async (twin) => {
      await twin.follow(branch);
      this.progress = { record: twin.record, skipped: [...twin.missed] };
    });
  }

  /** Replaces the lab's run with this one. */
  openIn(lab: LabApi, position: number, onopened: () => void): void {
    this.#enqueue(async (twin) => {
      if (await lab.openLink(await twin.link(position))) onopened();
    });
  }

  close(): void {
    this.#core.close();
  }

  #enqueue(task: (twin: Twin) => Promise<void>): void {
    this.#queue = this.#queue
      .then(async () => task(await this.#twin))
      .catch((error: unknown) => this.#fail(error));
  }

  #fail(error: unknown): void {
    this.error = error instanceof Error ? error.message : String(error);
  }
}
