// The timeline's data. It covers only what the user has seen, although the simulator runs ahead.
import type { Frame, TimelineMark } from "../types";
import type { Lane } from "./branches";
import {
  type Outage,
  outageSpans,
  type PhaseChange,
  type PhaseSpan,
  phaseSpans,
  type Point,
} from "./phases-and-outages";
import type { Playback } from "./playback.svelte";
import type { ActionAt } from "./branch-record";
import type { SimulatorSession } from "./simulator-session.svelte";
import type { Fold, Place } from "./story";

/** A marker on the timeline, and the step that produced it. */
export type MarkAt = { story: number; position: number; mark: TimelineMark; frame: Frame | null };

export class TimelineData {
  readonly #session: SimulatorSession;
  readonly #playback: Playback;

  /** The furthest place that the cursor has reached on the current branch. */
  readonly end: Place = $derived.by(() =>
    this.#session.run.branches.seen(this.#playback.cursor.branch),
  );
  /** The position of `end`, which only a step can change. */
  readonly #position = $derived.by(() => {
    void this.#playback.position;
    return this.#session.run.branches.seen(this.#playback.branch).position;
  });
  // Most steps add nothing to the lists below, which take long to build in a long run.
  readonly #lastMark = $derived.by(() => this.#lastChange("marks"));
  readonly #lastAction = $derived.by(() => this.#lastChange("actions"));
  readonly #lastPhase = $derived.by(() => this.#lastChange("phases"));
  readonly #story = $derived.by(() => this.#playback.story?.of(this.end) ?? 0);

  readonly duration: number = $derived.by(() => Math.max(this.#story, this.#playback.now));
  readonly folds: Fold[] = $derived.by(() => this.#playback.story?.folds(this.#story) ?? []);

  readonly lanes: Lane[] = $derived.by(() => {
    // The current lane includes the seen position.
    void this.#position;
    return this.#session.run.branches.lanes(this.#playback.branch, this.#playback.heartbeats);
  });

  readonly marks: MarkAt[] = $derived.by(() => {
    const { record, story } = this.#playback;
    if (!record || !story) return [];
    return record.marks(this.#lastMark).map(({ position, mark }) => ({
      position,
      mark,
      story: story.at(position),
      frame: record.frame(position) ?? null,
    }));
  });

  readonly actions: readonly ActionAt[] = $derived.by(
    () => this.#playback.record?.actions(this.#lastAction) ?? [],
  );

  readonly #changes: PhaseChange[] = $derived.by(() => {
    const changes = this.#playback.record?.phases(this.#lastPhase) ?? [];
    return changes.map(({ position, state }) => ({ at: this.#point(position), state }));
  });
  readonly phases: PhaseSpan[] = $derived(phaseSpans(this.#changes, this.#point(this.#position)));
  readonly #outagesAtLastPhase = $derived(outageSpans(this.#changes, this.#point(this.#lastPhase)));
  readonly outages: Outage[] = $derived.by(() => {
    // Only an open outage grows with every step.
    if (!this.#outagesAtLastPhase.at(-1)?.open) return this.#outagesAtLastPhase;
    return outageSpans(this.#changes, this.#point(this.#position));
  });

  constructor(session: SimulatorSession, playback: Playback) {
    this.#session = session;
    this.#playback = playback;
  }

  #lastChange(list: "marks" | "actions" | "phases"): number {
    return this.#playback.record?.lastChange(list, this.#position) ?? -1;
  }

  #point(position: number): Point {
    const { record, story } = this.#playback;
    return {
      position,
      at_us: record?.frame(position)?.at_us ?? 0,
      story: story?.at(position) ?? 0,
    };
  }
}
