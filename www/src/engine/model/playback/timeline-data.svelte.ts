// The timeline's data. It covers only what the user has seen, although the simulator runs ahead.
// The exception is the track of a run with an outline, which covers the whole script.
import type { Lane } from "../record/branches";
import { outlineUntil, type RunOutline } from "../record/outline";
import type { PhaseSpan } from "../record/phases-and-outages";
import type { Playback } from "./playback.svelte";
import type { SimulatorSession } from "../commands/simulator-session.svelte";
import type { Marker } from "../record/record-tracks";
import type { Fold, Place } from "../record/time-map";
import { TimelineRange } from "./timeline-range.svelte";

export class TimelineData {
  readonly seen: TimelineRange;

  readonly #outlined: TimelineRange;
  readonly #session: SimulatorSession;
  readonly #playback: Playback;

  /** The furthest place that the cursor has reached on the current branch. */
  readonly end: Place = $derived.by(() =>
    this.#session.run.branches.seen(this.#playback.cursor.branch),
  );
  /** The position of `end`, which only a step can change. */
  readonly seenPosition: number = $derived.by(() => {
    void this.#playback.position;
    return this.#session.run.branches.seen(this.#playback.branch).position;
  });
  // Most steps add no marker, and the list takes long to build in a long run.
  readonly #lastMark = $derived.by(
    () => this.#playback.record?.lastChange("marks", this.seenPosition) ?? -1,
  );
  readonly #display_ms = $derived.by(() => this.#playback.timeMap?.of(this.end) ?? 0);

  readonly duration: number = $derived.by(() => Math.max(this.#display_ms, this.#playback.now));
  readonly folds: Fold[] = $derived.by(() => this.#playback.timeMap?.folds(this.#display_ms) ?? []);

  readonly lanes: Lane[] = $derived.by(() => {
    // The current lane includes the seen position.
    void this.seenPosition;
    return this.#session.run.branches.lanes(this.#playback.branch, this.#playback.heartbeats);
  });

  readonly marks: readonly Marker[] = $derived.by(
    () => this.#playback.record?.marks(this.#lastMark) ?? [],
  );

  /** The part of the run's outline that the current branch shares and has loaded. */
  readonly outline: RunOutline | null = $derived.by(() => {
    const { scriptOutline: outline, branches } = this.#session.run;
    const { branch, record } = this.#playback;
    if (!outline || !record) return null;
    return outlineUntil(outline, Math.min(branches.shared(0, branch), record.length - 1));
  });
  readonly #scriptEnd = $derived(this.outline?.scriptEnd ?? 0);
  readonly #script_ms = $derived.by(() => this.#playback.timeMap?.at(this.#scriptEnd) ?? 0);

  constructor(session: SimulatorSession, playback: Playback) {
    this.#session = session;
    this.#playback = playback;
    this.seen = new TimelineRange(playback, () => this.seenPosition);
    this.#outlined = new TimelineRange(playback, () =>
      Math.max(this.seenPosition, this.#scriptEnd),
    );
  }

  get phases(): readonly PhaseSpan[] {
    return this.seen.phases;
  }

  get track(): TimelineRange {
    return this.outline ? this.#outlined : this.seen;
  }

  get trackEnd(): Place {
    if (this.end.position >= this.#scriptEnd) return this.end;
    return { position: this.#scriptEnd, fraction: 0 };
  }

  get trackDuration(): number {
    return Math.max(this.duration, this.#script_ms);
  }
}
