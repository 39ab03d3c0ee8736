import type { MessageId } from "../../engine/types";
import type { LabView } from "../../engine/model/api";
import {
  causesOf,
  type Order,
  orderOf,
  type Point,
  sendingOf,
} from "../../engine/model/diagram/causality";
import type { Life } from "../../engine/model/record/branch-record";

export type MessageOrder = {
  order: Order | "unknown";
  /** The messages through which the later sender can know of the earlier message. */
  chain: Life[];
  /** The same as steps on the lanes. Empty unless one message happened before the other. */
  path: Point[];
};

/** The selected message, its causal past, and its order relative to a second message. */
export class MessageSelection {
  readonly #lab: LabView;
  #pair = $state.raw<{ first: MessageId; second: MessageId } | null>(null);
  /** True while the next picked message becomes the second one. */
  awaitsSecond = $state(false);

  constructor(lab: LabView) {
    this.#lab = lab;
  }

  readonly first: Life | null = $derived.by(() => {
    const { selection } = this.#lab;
    return selection?.kind === "flight" ? this.#find(selection.id) : null;
  });

  readonly second: Life | null = $derived.by(() =>
    this.#pair && this.#pair.first === this.first?.flight.id ? this.#find(this.#pair.second) : null,
  );

  readonly order: MessageOrder | null = $derived.by(() => {
    const { first, second } = this;
    const record = this.#lab.recording?.record;
    if (!first || !second || !record) return null;
    const { order, way: chain } = orderOf(record, sendingOf(first), sendingOf(second));
    // A heartbeat that is not loaded may link the two senders.
    const sent = [first.sent, second.sent];
    if (order === "concurrent" && record.lacksSteps(Math.min(...sent), Math.max(...sent))) {
      return { order: "unknown", chain, path: [] };
    }
    if (order === "concurrent" || order === "together") return { order, chain, path: [] };
    const [earlier, later] = order === "after" ? [second, first] : [first, second];
    const hops = chain.flatMap((life) => [
      sendingOf(life),
      { host: life.flight.to, position: life.end ?? life.sent },
    ]);
    return { order, chain, path: [sendingOf(earlier), ...hops, sendingOf(later)] };
  });

  readonly causalPast: ReadonlySet<MessageId> | null = $derived.by(() => {
    const record = this.#lab.recording?.record;
    return record && this.first ? causesOf(record, sendingOf(this.first)) : null;
  });

  /** The size of the causal past, unless heartbeats that are not loaded may belong to it. */
  readonly causeCount: number | null = $derived.by(() => {
    const isPartial = this.#lab.recording?.record.lacksSteps(0, this.first?.sent ?? 0);
    return isPartial ? null : (this.causalPast?.size ?? 0);
  });

  /** The messages that do not fade, or null if none fades. */
  readonly highlighted: ReadonlySet<MessageId> | null = $derived.by(() => {
    if (!this.order || !this.second) return this.causalPast;
    // eslint-disable-next-line svelte/prefer-svelte-reactivity -- never mutated
    return new Set([this.second, ...this.order.chain].map(({ flight }) => flight.id));
  });

  /** Makes `id` the second message if one is awaited or `force` is set. Returns whether it did. */
  compareWith(id: MessageId, force: boolean): boolean {
    const { first } = this;
    if (!first || !(force || this.awaitsSecond) || first.flight.id === id) return false;
    this.#pair = { first: first.flight.id, second: id };
    this.awaitsSecond = false;
    return true;
  }

  clearSecond(): void {
    this.#pair = null;
    this.awaitsSecond = false;
  }

  #find(id: MessageId): Life | null {
    return this.#lab.recording?.record.lives.find(({ flight }) => flight.id === id) ?? null;
  }
}
