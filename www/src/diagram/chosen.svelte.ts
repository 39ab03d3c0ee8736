// What is chosen in the diagram: a message, and perhaps another one whose order to it is asked for.
import type { MessageId } from "../core/types";
import type { LabApi } from "../model/api";
import { causesOf, orderOf, type Order, type Point, sendingOf } from "../model/causality";
import type { Life } from "../model/record";

export class Chosen {
  readonly #lab: LabApi;
  #other = $state.raw<{ first: MessageId; id: MessageId } | null>(null);
  /** True while the next message that is chosen is to be the other one. */
  asks = $state(false);

  constructor(lab: LabApi) {
    this.#lab = lab;
  }

  readonly first = $derived.by(() => {
    const { selection } = this.#lab;
    return selection?.kind === "flight" ? this.#life(selection.id) : null;
  });

  /** Only as long as the first one stays. */
  readonly other = $derived.by(() => (this.#other?.first === this.first?.flight.id && this.#other ? this.#life(this.#other.id) : null));

  readonly order = $derived.by((): { order: Order; way: Life[]; ends: [Point, Point] } | null => {
    const { first, other } = this;
    const record = this.#lab.course?.record;
    if (!first || !other || !record) return null;
    const ends: [Point, Point] = [sendingOf(first), sendingOf(other)];
    const found = orderOf(record, ...ends);
    return { ...found, ends: found.order === "after" ? [ends[1], ends[0]] : ends };
  });

  /** What led to the first one. */
  readonly causes = $derived.by(() => {
    const record = this.#lab.course?.record;
    return record && this.first ? causesOf(record, sendingOf(this.first)) : null;
  });

  /** The messages that stay clear; all, if it is null. */
  readonly clear = $derived.by((): ReadonlySet<MessageId> | null => {
    if (!this.order || !this.other) return this.causes;
    return new Set([this.other, ...this.order.way].map(({ flight }) => flight.id));
  });

  /** Takes it as the other one, if that is wanted and there is a first. */
  take(id: MessageId, wanted: boolean): boolean {
    const { first } = this;
    if (!first || !(wanted || this.asks) || first.flight.id === id) return false;
    this.#other = { first: first.flight.id, id };
    this.asks = false;
    return true;
  }

  drop(): void {
    this.#other = null;
    this.asks = false;
  }

  #life(id: MessageId): Life | null {
    return this.#lab.course?.record.lives.find(({ flight }) => flight.id === id) ?? null;
  }
}
