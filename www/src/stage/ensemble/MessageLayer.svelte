<!-- Draws the messages. Each is its own element, so that moving it repaints nothing else. -->
<script lang="ts">
  import { untrack } from "svelte";

  import type { FlightNow } from "../../engine/model/picture/picture";
  import Marks from "../pieces/Marks.svelte";
  import type { Point } from "../pieces/marks";
  import { type Glide, glide } from "../../ui/glide";
  import { isEqual } from "../../ui/cache";
  import { centerOf, grown, outline } from "./geometry";
  import { pointAt } from "./link-routes";
  import { boxAt, shareAt, traveledBy } from "./message-glide";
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

  /** A slide adds to any earlier one. It leaves `transform` to the changing position. */
  const SLIDE = { easing: "ease-out", composite: "add" } as const;
  const SLIDE_MIN_MS = 120;
  /** A long slide takes longer, or it would look like a jump. */
  const SLIDE_MS_PER_PIXEL = 2.5;
  /** A message that is placed further from its last position than this many pixels slides there. */
  const JUMP_MAX = 6;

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

  /** `traveled` is the part of its animation at which a message was last drawn. */
  type Drawn = { placed: PlacedMessage; traveled: number; motion: Motion | null };
  type Motion = Glide & { path: Point[] };
  let drawn: ReadonlyMap<Element, Drawn> = new Map();

  /** Eases a change of place, such as past the obstacle at which a message has waited. */
  function slide(element: Element, before: Drawn, after: Drawn): void {
    // A message that keeps moving would have left its last position anyway.
    const keepsMoving = before.motion && after.motion;
    const traveled = keepsMoving ? traveledBy(before.placed, flights) : before.traveled;
    const from = centerOf(boxAt(before.placed, traveled));
    const to = centerOf(boxAt(after.placed, after.traveled));
    const [x, y] = [(from.x - to.x) * scale, (from.y - to.y) * scale];
    const translate = [`${x}px ${y}px`, "0 0"];
    const length = Math.hypot(x, y);
    const duration = Math.max(SLIDE_MIN_MS, length * SLIDE_MS_PER_PIXEL);
    if (length > JUMP_MAX) element.animate({ translate }, { ...SLIDE, duration });
  }

  function draw(element: Element, placed: PlacedMessage, before: Drawn | undefined): Drawn {
    if (!isGliding) return { placed, traveled: 0, motion: null };
    const path = pathOf(placed);
    const isKept = before?.motion && isEqual(before.motion.path, path);
    const motion = isKept ? before.motion : { path, ...glide(element, path) };
    return { placed, traveled: untrack(() => traveledBy(placed, flights)), motion };
  }

  function follow({ children }: Element): void {
    const previous = drawn;
    drawn = new Map(
      ordered.map((placed, index) => {
        const element = children[index] as Element;
        const before = previous.get(element);
        const after = draw(element, placed, before);
        if (before && !reduced) untrack(() => slide(element, before, after));
        return [element, after];
      }),
    );
    for (const [element, { motion }] of previous) {
      if (motion !== drawn.get(element)?.motion) motion?.cancel();
    }

    if (!isGliding) return;
    $effect(() => {
      const now = flights;
      for (const one of drawn.values()) {
        one.traveled = traveledBy(one.placed, now);
        one.motion?.seek(shareAt(one.placed, one.traveled));
      }
    });
  }
</script>

<div class="layer" {@attach follow}>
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
