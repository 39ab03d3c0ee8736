// The lines of a branch's transcript, as the simulator joins them: one for each action and each phase.
import type { LineFrame } from "../../types";
import { Track, TrackMap } from "./track";

/** A line as far as it is known at `position`, which is the last step that has added to it. */
export type Line = LineFrame & { position: number };

export class LineHistory {
  /** The `since` of each line, from the step at which it first appears. */
  #starts = new Track<number>();
  /** The forms of each line. It has none if its beat has turned out to belong to another. */
  #forms = new TrackMap<number, Line | null>();
  /** The `since` of the line that has changed last. */
  #changes = new Track<number>();

  /** `replaced` is the line of the beat that this step replaces, with the first step of that beat. */
  add(position: number, line: LineFrame | undefined, replaced: Line | undefined): void {
    if (replaced && replaced.since !== line?.since) {
      const forms = this.#forms.of(replaced.since);
      forms.push(position, forms.at(replaced.position - 1) ?? null);
    }
    if (!line) return;
    const forms = this.#forms.of(line.since);
    if (forms.changed(position) < 0) this.#starts.push(position, line.since);
    forms.push(position, { ...line, position });
    this.#changes.push(position, line.since);
  }

  /** A line as it is known at a position. */
  at(since: number, position: number): Line | undefined {
    return this.#forms.get(since)?.at(position) ?? undefined;
  }

  /** The line that has changed last. */
  latest(position: number): Line | undefined {
    const since = this.#changes.at(position);
    return since === undefined ? undefined : this.at(since, position);
  }

  /** The last lines up to a position, in order. */
  upTo(position: number, limit = Infinity): Line[] {
    const lines = this.#starts
      .newest(position, limit)
      .flatMap((one) => this.at(one, position) ?? []);
    return lines.sort((a, b) => a.at - b.at);
  }

  /** The number of lines up to a position. */
  count(position: number): number {
    return this.#starts.count(position);
  }

  truncate(position: number): void {
    for (const part of [this.#starts, this.#forms, this.#changes]) part.truncate(position);
  }

  fork(position: number): LineHistory {
    const copy = new LineHistory();
    copy.#starts = this.#starts.fork(position);
    copy.#forms = this.#forms.fork(position);
    copy.#changes = this.#changes.fork(position);
    return copy;
  }
}
