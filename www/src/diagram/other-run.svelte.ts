// The second run beside a branch of the lab, from its start to the end of its core. It goes on as the branch does.
import type { LabApi } from "../model/api";
import type { BranchRecord } from "../model/record";
import { type Schedule, varied, type Variant } from "../model/schedule";
import { spareCore } from "../model/spare";
import { Twin } from "../model/twin";

export class OtherRun {
  /** Another object whenever it has gone on; null until it has caught up once. */
  known = $state.raw<{ record: BranchRecord; missed: readonly number[] } | null>(null);
  /** Why it cannot be had, in the words of the core. */
  refused = $state<string | null>(null);
  readonly #core = spareCore();
  readonly #twin: Promise<Twin>;
  #last: Promise<void> = Promise.resolve();

  constructor(schedule: Schedule, variant: Variant) {
    this.#twin = Twin.open(this.#core, { ...schedule, given: varied(schedule.given, variant) });
    this.#twin.catch((error: unknown) => this.#refuse(error));
  }

  follow(branch: BranchRecord): void {
    this.#next(async (twin) => {
      await twin.follow(branch);
      this.known = { record: twin.record, missed: [...twin.missed] };
    });
  }

  /** Makes it the run of the lab. */
  enter(lab: LabApi, position: number, entered: () => void): void {
    this.#next(async (twin) => { if (await lab.openLink(await twin.link(position))) entered(); });
  }

  close(): void { this.#core.close(); }

  #next(task: (twin: Twin) => Promise<void>): void {
    this.#last = this.#last.then(async () => task(await this.#twin)).catch((error: unknown) => this.#refuse(error));
  }

  #refuse(error: unknown): void {
    this.refused = error instanceof Error ? error.message : String(error);
  }
}
