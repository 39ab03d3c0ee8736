// The phases, outages, harms and actions of the current branch, from its start up to a position.
import type { ActionAt } from "../record/branch-record";
import {
  type Outage,
  type PhaseChange,
  type PhaseSpan,
  phaseSpans,
  placeOutages,
  type Point,
} from "../record/phases-and-outages";
import type { Playback } from "./playback.svelte";

export type HarmSpan = { kind: string; from: Point; to: Point };

export class TimelineRange {
  readonly #playback: Playback;
  readonly #findEnd: () => number;

  /** The last position of the range. */
  readonly end: number = $derived.by(() => this.#findEnd());
  // Most steps add nothing to the lists below, which take long to build in a long run.
  readonly #lastAction = $derived.by(() => this.#lastChange("actions"));
  readonly #lastPhase = $derived.by(() => this.#lastChange("phases"));
  readonly #lastOutage = $derived.by(() => this.#lastChange("outages"));
  readonly #lastEnding = $derived.by(() => this.#lastChange("endings"));

  readonly actions: readonly ActionAt[] = $derived.by(
    () => this.#playback.record?.actions(this.#lastAction) ?? [],
  );

  readonly #changes: PhaseChange[] = $derived.by(() => {
    const changes = this.#playback.record?.phases(this.#lastPhase) ?? [];
    return changes.map(({ position, state }) => ({ at: this.#point(position), state }));
  });
  readonly phases: PhaseSpan[] = $derived(phaseSpans(this.#changes, this.#point(this.end)));
  readonly #outageFrames = $derived.by(
    () => this.#playback.record?.outages(this.#lastOutage) ?? [],
  );
  readonly outages: Outage[] = $derived.by(() => {
    // Only an open outage grows with every step.
    const end = this.#outageFrames.at(-1)?.to === null ? this.end : this.#lastOutage;
    return placeOutages(this.#outageFrames, (position) => this.#point(position), this.#point(end));
  });

  readonly #harmPeriods = $derived.by(
    () => this.#playback.record?.harmPeriods(this.#lastEnding) ?? [],
  );
  readonly harms: HarmSpan[] = $derived(
    this.#harmPeriods.map(({ kind, from, to }) => ({
      kind,
      from: this.#point(from),
      to: this.#point(to ?? this.end),
    })),
  );

  constructor(playback: Playback, findEnd: () => number) {
    this.#playback = playback;
    this.#findEnd = findEnd;
  }

  #lastChange(list: "actions" | "phases" | "endings" | "outages"): number {
    return this.#playback.record?.lastChange(list, this.end) ?? -1;
  }

  #point(position: number): Point {
    const { record, timeMap } = this.#playback;
    return {
      position,
      at_us: record?.frame(position)?.at_us ?? 0,
      display_ms: timeMap?.at(position) ?? 0,
    };
  }
}
