<!-- Draws the messages. Each is its own element, so that moving it repaints nothing else. -->
<script lang="ts">
  import type { FlightNow } from "../../engine/model/picture/picture";
  import Marks from "../pieces/Marks.svelte";
  import type { Point } from "../pieces/marks";
  import { type Glide, glide } from "../../ui/glide";
  import { grown, outline } from "./geometry";
  import { boxAt, traveledBy } from "./message-glide";
  import type { PlacedMessage } from "./message-positions";

  type Props = {
    messages: readonly PlacedMessage[];
    /** The current progress of the messages. */
    flights: readonly FlightNow[];
    /** Pixels per layout unit. */
    scale: number;
    selected: string | null;
    /** Whether the messages follow their progress, instead of staying where they were placed. */
    moving: boolean;
    /** Whether to avoid animation. */
    reduced: boolean;
  };
  let { messages, flights, scale, selected, moving, reduced }: Props = $props();

  /** The duration of the transition in the style sheet. */
  const EASE_MS = 120;

  /** Text on a layer between two pixels is blurred. */
  const snapped = (length: number): number =>
    Math.round(length * scale * devicePixelRatio) / devicePixelRatio;

  /** A message's keyframes in pixels. */
  const pathOf = (placed: PlacedMessage): Point[] =>
    placed.keyframes.map((_, index, { length }) => {
      const { x, y } = boxAt(placed, index / (length - 1));
      return { x: snapped(x), y: snapped(y) };
    });

  /** Moving an element in the document is expensive, so only `z-index` follows the order of drawing. */
  const ordered = $derived(
    messages
      .map((placed, layer) => ({ placed, layer }))
      .sort((a, b) => (a.placed.message.id < b.placed.message.id ? -1 : 1)),
  );

  let glides: (Glide & { placed: PlacedMessage; element: HTMLElement })[] = [];

  function follow({ children }: Element): void {
    for (const { element, cancel } of glides) {
      // A transition would start where the message was placed, and not where it has stopped.
      if (!moving && element.isConnected) {
        const transform = [getComputedStyle(element).transform, element.style.transform];
        element.animate({ transform }, { duration: EASE_MS, easing: "ease-out" });
      }
      cancel();
    }
    glides = (moving && !reduced ? ordered : []).map(({ placed }, index) => {
      const element = children[index] as HTMLElement;
      return { placed, element, ...glide(element, pathOf(placed)) };
    });
    $effect(() => {
      const now = flights;
      for (const { placed, seek } of glides) seek(traveledBy(placed, now));
    });
  }
</script>

<div class="layer" class:eased={!moving && !reduced} {@attach follow}>
  {#each ordered as { placed, layer } (placed.message.id)}
    {@const { message, piece, form, box } = placed}
    {@const { x, y, width, height } = piece.box}
    <div
      class="message"
      data-message={message.id}
      data-kind={message.kind}
      data-form={form}
      style:z-index={layer}
      style:width="{width * scale}px"
      style:height="{height * scale}px"
      style:transform="translate({snapped(box.x)}px, {snapped(box.y)}px)"
    >
      <svg viewBox="{x} {y} {width} {height}" aria-hidden="true">
        {#if message.id === selected}
          <path data-export="skip" d={outline(grown(piece.box, 5), height)} />
        {/if}
        <Marks marks={piece.marks} />
      </svg>
    </div>
  {/each}
</div>

<style>
  /* A new message does not make the browser lay out the page. */
  .layer {
    position: absolute;
    inset: 0;
    contain: strict;
    pointer-events: none;
  }

  .message {
    position: absolute;
    top: 0;
    left: 0;
    cursor: pointer;
    pointer-events: auto;
    will-change: transform;
  }

  .eased > .message {
    transition: transform 120ms ease-out;
  }

  svg {
    width: 100%;
    height: 100%;
    overflow: visible;
  }

  path {
    fill: none;
    stroke: var(--ring);
    stroke-width: 3;
  }
</style>
