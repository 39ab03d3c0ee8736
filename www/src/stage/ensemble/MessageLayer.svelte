<!-- Draws the messages. Each is its own element, so that moving it repaints nothing else. -->
<script lang="ts">
  import type { FlightNow } from "../../engine/model/picture/picture";
  import Marks from "../pieces/Marks.svelte";
  import type { Point } from "../pieces/marks";
  import { type Glide, glide } from "../../ui/glide";
  import { isEqual } from "../../ui/cache";
  import { grown, outline } from "./geometry";
  import { pointAt } from "./link-routes";
  import { shareAt, traveledBy } from "./message-glide";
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

  /** The whole track in pixels, shifted as far as the message is from it. Few steps change that. */
  function pathOf({ track, share, point }: PlacedMessage): Point[] {
    const onTrack = pointAt(track, share);
    return track.points.map(({ x, y }) => ({
      x: snapped(x + point.x - onTrack.x),
      y: snapped(y + point.y - onTrack.y),
    }));
  }

  /** A moving message needs no position of its own, which would change at every step. */
  const transformOf = ({ x, y }: Point): string | undefined =>
    isGliding ? undefined : `translate(${snapped(x)}px, ${snapped(y)}px)`;

  const isGliding = $derived(moving && !reduced);
  /** Moving an element in the document is expensive, so only `z-index` follows the order of drawing. */
  const ordered = $derived([...messages].sort((a, b) => (a.message.id < b.message.id ? -1 : 1)));

  type Gliding = Glide & { placed: PlacedMessage; element: HTMLElement; path: Point[] };
  let glides: Gliding[] = [];

  function stop({ element, cancel }: Gliding): void {
    // A transition would not start where the message has stopped.
    if (!moving && element.isConnected) {
      const transform = [getComputedStyle(element).transform, element.style.transform];
      element.animate({ transform }, { duration: EASE_MS, easing: "ease-out" });
    }
    cancel();
  }

  function follow({ children }: Element): void {
    const previous = glides;
    glides = (isGliding ? ordered : []).map((placed, index) => {
      const element = children[index] as HTMLElement;
      const path = pathOf(placed);
      const kept = previous.find((one) => one.element === element && isEqual(one.path, path));
      return Object.assign(kept ?? { element, path, ...glide(element, path) }, { placed });
    });
    for (const one of previous) if (!glides.includes(one)) stop(one);

    $effect(() => {
      const now = flights;
      for (const { placed, seek } of glides) seek(shareAt(placed, traveledBy(placed, now)));
    });
  }
</script>

<div class="layer" class:eased={!moving && !reduced} {@attach follow}>
  {#each ordered as { message, piece, form, point, priority } (message.id)}
    {@const { x, y, width, height } = piece.box}
    <div
      class="message"
      data-message={message.id}
      data-kind={message.kind}
      data-form={form}
      style:z-index={priority}
      style:left="{snapped(x)}px"
      style:top="{snapped(y)}px"
      style:width="{width * scale}px"
      style:height="{height * scale}px"
      style:transform={transformOf(point)}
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
