import type { Host, MessageCategory, MessageFrame } from "../../engine/types";
import { currentLanguage } from "../../i18n/t.svelte";
import type { LabView } from "../../engine/model/api";
import { type Event, eventAt, eventsOf } from "../../engine/model/diagram/diagram-events";
import { searchableText } from "./event-rows";

export type HostFilter = "all" | `only ${Host}` | `not ${Host}`;

/** Filters the diagram's events by category and host, and searches their text. */
export class EventSearch {
  readonly #lab: LabView;
  query = $state("");
  category = $state<MessageCategory | "all">("all");
  hosts = $state<HostFilter>("all");

  constructor(lab: LabView) {
    this.#lab = lab;
  }

  /** The text of each event, computed when it is first searched in a language. */
  readonly #texts = $derived.by(() => {
    currentLanguage();
    return new WeakMap<Event, string>();
  });

  readonly #unfiltered = $derived.by(() => {
    const record = this.#lab.recording?.record;
    return record ? eventsOf(record, this.#lab.showHeartbeats) : [];
  });

  readonly events: Event[] = $derived.by(() => {
    if (this.category === "all" && this.hosts === "all") return this.#unfiltered;
    return this.#unfiltered.filter(({ life, host }) =>
      life ? this.shows(life.flight) : this.category === "all" && this.#includes(host),
    );
  });

  /** The number of events that the user has seen. */
  readonly seenCount: number = $derived.by(
    () => eventAt(this.events, this.#lab.lanes.find(({ current }) => current)?.seen ?? 0) + 1,
  );

  /** The indexes of the events that contain all words of the query. */
  readonly matches: number[] = $derived.by(() => {
    const words = this.query.toLowerCase().split(/\s+/).filter(Boolean);
    if (words.length === 0) return [];
    return this.events.slice(0, this.seenCount).flatMap((event, index) => {
      const text = this.#texts.get(event) ?? searchableText(this.#lab, event).toLowerCase();
      this.#texts.set(event, text);
      return words.every((word) => text.includes(word)) ? [index] : [];
    });
  });

  shows({ family, from, to }: MessageFrame): boolean {
    if (this.category !== "all" && family !== this.category) return false;
    return this.hosts.startsWith("not")
      ? this.#includes(from) && this.#includes(to)
      : this.#includes(from) || this.#includes(to);
  }

  hasLane(host: Host): boolean {
    return this.hosts !== `not ${host}`;
  }

  /** Returns the match after or before the event at index `from`, wrapping around. */
  next(from: number, direction: 1 | -1): number | null {
    const { matches } = this;
    if (direction === 1) return matches.find((index) => index > from) ?? matches[0] ?? null;
    return matches.findLast((index) => index < from) ?? matches.at(-1) ?? null;
  }

  reset(): void {
    this.query = "";
    this.category = "all";
    this.hosts = "all";
  }

  #includes(host: Host | null): boolean {
    if (this.hosts === "all") return true;
    return this.hosts.startsWith("not")
      ? this.hosts !== `not ${host}`
      : this.hosts === `only ${host}`;
  }
}
