// Which events the diagram shows, and which of them have the words that are looked for.
import type { MessageCategory, MessageFrame, Host } from "../core/types";
import type { LabApi } from "../model/api";
import { type Event, eventAt, eventsOf } from "../model/events";
import { textOf } from "./rows";

/** Everything of all hosts, only what one host sends and gets, or everything without one host. */
export type Hosts = "all" | `only ${Host}` | `not ${Host}`;

export class Find {
  readonly #lab: LabApi;
  /** Texts are made when they are first searched. */
  #texts = new WeakMap<Event, string>();
  words = $state("");
  family = $state<MessageCategory | "all">("all");
  hosts = $state<Hosts>("all");

  constructor(lab: LabApi) {
    this.#lab = lab;
  }

  readonly #all = $derived.by(() => {
    const record = this.#lab.course?.record;
    return record ? eventsOf(record, this.#lab.showHeartbeats) : [];
  });

  readonly events = $derived.by(() => {
    if (this.family === "all" && this.hosts === "all") return this.#all;
    return this.#all.filter(({ life, host }) => (life ? this.shows(life.flight) : this.family === "all" && this.#has(host)));
  });

  /** How many of them the reader has seen. */
  readonly count = $derived.by(() => eventAt(this.events, this.#lab.lanes.find(({ current }) => current)?.seen ?? 0) + 1);

  /** The places among the events of those that have all the words. */
  readonly matches = $derived.by((): number[] => {
    const words = this.words.toLowerCase().split(/\s+/).filter(Boolean);
    if (words.length === 0) return [];
    return this.events.slice(0, this.count).flatMap((event, index) => {
      const text = this.#textOf(event);
      return words.every((word) => text.includes(word)) ? [index] : [];
    });
  });

  shows({ family, from, to }: MessageFrame): boolean {
    if (this.family !== "all" && family !== this.family) return false;
    return this.hosts.startsWith("not") ? this.#has(from) && this.#has(to) : this.#has(from) || this.#has(to);
  }

  /** Whether a host keeps its line. */
  keeps(host: Host): boolean {
    return this.hosts !== `not ${host}`;
  }

  #has(host: Host | null): boolean {
    return this.hosts === "all" || (this.hosts.startsWith("not") ? this.hosts !== `not ${host}` : this.hosts === `only ${host}`);
  }

  /** The next match after a place among the events, or before it; the search goes round. */
  next(from: number, by: 1 | -1): number | null {
    const { matches } = this;
    if (by === 1) return matches.find((index) => index > from) ?? matches[0] ?? null;
    return matches.findLast((index) => index < from) ?? matches.at(-1) ?? null;
  }

  #textOf(event: Event): string {
    let text = this.#texts.get(event);
    if (text === undefined) {
      text = textOf(this.#lab, event).toLowerCase();
      this.#texts.set(event, text);
    }
    return text;
  }
}
