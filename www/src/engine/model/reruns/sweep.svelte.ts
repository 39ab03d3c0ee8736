// A sweep: the runs that differ from the lab's in the moment of one fault, or in one number. It
// never changes the lab's run.
import type { During, SweepProgress, SweepResult, Variables } from "../../types";
import type { ActionAt, LabWith } from "../api";
import type { SweepChoice } from "../record/branching-run";
import type { Position } from "../record/cursor";
import type { Picture } from "../picture/picture";
import { runInSlices } from "./rerun-slices";
import { stillPicture } from "../picture/still-picture";
import { choiceFor } from "./sweep-choice";
import type { Topic } from "./what-if.svelte";

export type SweepStatus = "running" | "stopped" | "done" | "failed";

export class Sweep {
  /** What the run allows to vary. Null until the simulator has answered. */
  variables = $state.raw<Variables | null>(null);
  /** Null if the topic names nothing in this run. */
  request = $state.raw<SweepChoice | null>(null);
  status = $state<SweepStatus>("running");
  /** The reason for the status `failed`. */
  error = $state<string | null>(null);
  result = $state.raw<SweepResult | null>(null);
  /** False while the points of `result` are still those of the previous request. */
  hasPoints = $state(false);
  /** The state just after the fault, at the selected moment. For a value, the end of its run. */
  picture = $state.raw<Picture | null>(null);

  readonly #lab: LabWith<"queries">;
  readonly #isTrack: boolean;
  #end: Position = { branch: 0, position: 0 };
  #during: During = "previous";
  #chosenPoint = $state<number | null>(null);
  /** Increases whenever the pending response becomes obsolete. */
  #generation = 0;
  #isLoadingPicture = false;

  /** Only a track has the exact edges between values, and their pictures. Both take further runs. */
  constructor(lab: LabWith<"queries">, { isTrack = false } = {}) {
    this.#lab = lab;
    this.#isTrack = isTrack;
  }

  /** The index of the selected point. At first, that is the run itself. */
  get selected(): number {
    if (!this.result) return 0;
    const wanted = this.#chosenPoint ?? this.result.own ?? 0;
    return Math.max(0, Math.min(wanted, this.result.points.length - 1));
  }

  /** The fault whose moment or number is varied. */
  get fault(): Variables["faults"][number] | undefined {
    return this.variables?.faults[this.request?.fault ?? -1];
  }

  /** The actions that make up that fault in the lab's run. */
  get faultActions(): ActionAt[] {
    const { fault } = this;
    const record = this.#lab.recording?.record;
    if (!fault || !record) return [];
    return record.actions(fault.position).filter(({ position }) => position >= fault.first);
  }

  /** What repeats this sweep, with its switches. */
  get exactTopic(): { choice: SweepChoice; end: number } | null {
    const { request } = this;
    return request && { choice: { during: this.#during, ...request }, end: this.#end.position };
  }

  /** Sweeps the lab's current branch, and resolves when the sweep is no longer running. */
  async open(topic: Topic): Promise<void> {
    const { cursor, track, preparedSteps, queries } = this.#lab;
    const scriptEnd = cursor.branch === 0 ? preparedSteps : 0;
    this.#end = { branch: cursor.branch, position: topic.end ?? Math.max(track.end, scriptEnd) };
    // A story or a lesson gives the end, and its text is about the previous request.
    this.#during = topic.end === undefined ? "affected" : "previous";

    const generation = ++this.#generation;
    try {
      this.variables ??= await queries.variables(this.#end);
    } catch (error) {
      this.#fail(error instanceof Error ? error.message : String(error));
      return;
    }
    if (generation !== this.#generation) return;
    await this.start(topic.choice ?? choiceFor(topic, this.variables, cursor.position));
  }

  /** Varies another fault or value. */
  start(request: SweepChoice | null): Promise<void> {
    this.result = null;
    this.picture = null;
    this.#chosenPoint = null;
    this.request = request;
    this.hasPoints = false;
    return this.resume();
  }

  /** Changes a switch. The points stay in view, and so does the selection. */
  adjust(change: Pick<SweepChoice, "during" | "replace" | "measure">): Promise<void> {
    this.#chosenPoint = this.selected;
    this.result &&= { ...this.result, finished: 0, bands: [], summary: null };
    this.request = { ...this.request, ...change };
    this.hasPoints = false;
    return this.resume();
  }

  /** Makes no further runs. The finished ones stay. */
  stop(): void {
    this.#generation += 1;
    if (this.status === "running") this.status = "stopped";
  }

  /** Makes the remaining runs. */
  async resume(): Promise<void> {
    const { request, hasPoints } = this;
    const generation = ++this.#generation;
    this.error = null;
    this.status = request ? "running" : "done";
    if (!request) return;

    const choice = { during: this.#during, edges: this.#isTrack, ...request };
    await runInSlices({
      request: (resume) => this.#lab.queries.vary(this.#end, choice, resume || hasPoints),
      isWanted: () => generation === this.#generation && this.status === "running",
      onprogress: (progress) => this.#update(progress),
      onerror: (message) => this.#fail(message),
    });
  }

  select(point: number): void {
    const previous = this.selected;
    this.#chosenPoint = point;
    if (this.selected !== previous) void this.#loadPicture();
  }

  #update({ is_done, sweep }: SweepProgress): void {
    if (is_done) this.status = "done";
    if (!sweep) return;

    const previous = this.hasPoints ? this.result?.points : undefined;
    this.result = sweep;
    if (previous?.length === sweep.points.length) return;

    // An edge is a new point, which moves those after it.
    const chosen = previous?.[this.#chosenPoint ?? -1];
    if (chosen) this.#chosenPoint = sweep.points.findIndex(({ value }) => value === chosen.value);
    this.hasPoints = true;
    void this.#loadPicture();
  }

  #fail(message: string): void {
    this.status = "failed";
    this.error = message;
    this.hasPoints = false;
    this.picture = null;
  }

  /** At most one request is pending, so a fast drag skips the moments that it has already left. */
  async #loadPicture(): Promise<void> {
    const { request, selected } = this;
    if (this.#isLoadingPicture || !this.hasPoints) return;
    if (request?.value && !this.#isTrack) return;
    const original = this.#lab.recording?.record;
    if (!original) return;

    this.#isLoadingPicture = true;
    // A fault that is impossible at this moment has no picture, and its band says so.
    const frame = await this.#lab.queries.variantFrame(selected).catch(() => undefined);
    this.#isLoadingPicture = false;

    if (request === this.request) this.picture = frame ? stillPicture(frame, original) : null;
    if (request !== this.request || selected !== this.selected) await this.#loadPicture();
  }
}
