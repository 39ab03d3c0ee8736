<!-- Draws the messages. Each is its own element, so that moving it repaints nothing else. -->
<script lang="ts">
  import { untrack } from "svelte";

  import type { FlightNow } from "../../engine/model/picture/picture";
  import Marks from "../pieces/Marks.svelte";
  import type { Point } from "../pieces/marks";
  import { type Glide, glide } from "../../ui/glide";
  import { isEqual } from "../../ui/cache";
  import { grown, outline } from "./geometry";
  import { type Journey, placeAt, progressIn } from "./message-journeys";

  type Props = {
    messages: readonly Journey[];
    /** The current progress of the messages. */
    flights: readonly FlightNow[];
    /** Pixels per layout unit. */
    scale: number;
    selected: string | null;
    /** True during playback. */
    isMoving: boolean;
    /** Whether to avoid animation. */
    reduced: boolean;
  };
  let { messages, flights, scale, selected, isMoving, reduced }: Props = $props();

  /** A slide adds to any earlier one. It leaves `transform` to the changing position. */
  const SLIDE = { easing: "ease-out", composite: "add" } as const;
  const SLIDE_MIN_MS = 120;
  /** A long slide takes longer, or it would look like a jump. */
  const SLIDE_MS_PER_PIXEL = 2.5;
  /** A message that is placed further from its last position than this many pixels slides there. */
  const JUMP_MAX = 6;
  /** The number of straight parts that approximate a journey. */
  const PATH_PARTS = 20;
  const FALL = { translate: ["0 0", "0 0", "0 1.5rem"], opacity: [1, 1, 0] };
  const FALL_MS = 600;
  const GROWTH = { scale: [0.2, 1] };
  const GROWTH_MS = 200;

  /** Text on a layer between two pixels is blurred. */
  const snapped = (length: number): number =>
    Math.round(length * scale * devicePixelRatio) / devicePixelRatio;

  /** The part of a journey before or after its start, in pixels, at equal intervals of the progress. */
  function pathOf(journey: Journey, [from, to]: Range): Point[] {
    return Array.from({ length: PATH_PARTS + 1 }, (_, index) => {
      const place = placeAt(journey, from + ((to - from) * index) / PATH_PARTS);
      return { x: snapped(place.x), y: snapped(place.y), scale: place.scale };
    });
  }

  function transformAt(journey: Journey, progress: number): string {
    const { x, y } = placeAt(journey, progress);
    return `translate(${snapped(x)}px, ${snapped(y)}px)`;
  }

  /** Moving an element in the document is expensive, so only `z-index` follows the order of drawing. */
  const ordered = $derived([...messages].sort((a, b) => (a.message.id < b.message.id ? -1 : 1)));

  type Range = readonly [from: number, to: number];
  type Motion = Glide & { path: Point[]; range: Range };
  /** `progress` is that at which a message was last drawn. It has no motion at its journey's start. */
  type Drawn = { journey: Journey; progress: number; isLost: boolean; motion: Motion | null };
  let drawn: ReadonlyMap<Element, Drawn> = new Map();
  let remains: HTMLElement | undefined;

  /** Eases a change of place, such as to where a message has room when it stops. */
  function slide(element: Element, before: Drawn, { journey, progress }: Drawn): void {
    // A message that moves would have left its last position anyway.
    const isPlacedAnew = progress === journey.start.progress || journey.isBlocked;
    const from = placeAt(before.journey, isPlacedAnew ? before.progress : progress);
    const to = placeAt(journey, progress);
    const [x, y] = [(from.x - to.x) * scale, (from.y - to.y) * scale];
    const translate = [`${x}px ${y}px`, "0 0"];
    const length = Math.hypot(x, y);
    const duration = Math.max(SLIDE_MIN_MS, length * SLIDE_MS_PER_PIXEL);
    if (length > JUMP_MAX) element.animate({ translate }, { ...SLIDE, duration });
  }

  /** A lost message is in the picture too briefly to be seen, so a copy of it falls and fades. */
  function fall(element: Element, { journey, progress }: Drawn): void {
    const copy = element.cloneNode(true) as HTMLElement;
    copy.removeAttribute("data-message");
    copy.style.transform = transformAt(journey, progress);
    // eslint-disable-next-line svelte/no-dom-manipulating -- Svelte renders nothing into this layer.
    remains?.append(copy);
    copy.animate(FALL, FALL_MS).onfinish = () => copy.remove();
  }

  /** An animation is kept for as long as its path stays the same. */
  function move(element: Element, one: Drawn, isReplanned: boolean): void {
    const { journey, progress, motion } = one;
    const start = journey.start.progress;
    if (progress === start) {
      motion?.cancel();
      one.motion = null;
      return;
    }

    const [from, to]: Range = progress < start ? [0, start] : [start, 1];
    const hasRange = motion?.range[0] === from && motion.range[1] === to;
    if (isReplanned || !hasRange) {
      const path = pathOf(journey, [from, to]);
      if (!hasRange || !isEqual(motion.path, path)) {
        motion?.cancel();
        one.motion = { path, range: [from, to], ...glide(element, path) };
      }
    }
    one.motion?.seek((progress - from) / (to - from));
  }

  function draw(element: Element, journey: Journey, before: Drawn | undefined): Drawn {
    const now = flights.find(({ flight }) => flight.id === journey.message.id);
    const after = {
      journey,
      progress: now?.progress ?? 1,
      isLost: now?.lost ?? false,
      motion: before?.motion ?? null,
    };
    move(element, after, true);
    if (!before || reduced) return after;

    slide(element, before, after);
    const hasGrown = before.journey.form === "dot" && journey.form === "token";
    if (hasGrown) element.firstElementChild?.animate(GROWTH, GROWTH_MS);
    return after;
  }

  function redraw(children: HTMLCollection, journeys: readonly Journey[]): void {
    const previous = drawn;
    drawn = new Map(
      journeys.map((journey, index) => {
        const element = children[index] as Element;
        return [element, draw(element, journey, previous.get(element))];
      }),
    );
    for (const [element, before] of previous) {
      if (drawn.has(element)) continue;
      before.motion?.cancel();
      if (isMoving && before.isLost && !reduced) fall(element, before);
    }
  }

  function follow({ children }: Element): void {
    const journeys = ordered;
    void scale;
    untrack(() => redraw(children, journeys));

    $effect(() => {
      const now = flights;
      for (const [element, one] of drawn) {
        one.progress = progressIn(now, one.journey);
        untrack(() => move(element, one, false));
      }
    });
  }
</script>

<div class="layer remains" data-export="skip" bind:this={remains}></div>
<div class="layer" {@attach follow}>
  {#each ordered as journey (journey.message.id)}
    {const { message, piece, form, rank, start } = $derived(journey)}
    {const { x, y, width, height } = $derived(piece.box)}
    {const origin = $derived(`${-x * scale}px ${-y * scale}px`)}
    <div
      class="message"
      data-message={message.id}
      data-kind={message.kind}
      data-form={form}
      style:z-index={form === "dot" ? 0 : rank}
      style:left="{snapped(x)}px"
      style:top="{snapped(y)}px"
      style:width="{width * scale}px"
      style:height="{height * scale}px"
      style:transform={transformAt(journey, start.progress)}
      style:transform-origin={origin}
    >
      <!-- With an inherited origin, its style would be computed again in every frame. -->
      <svg viewBox="{x} {y} {width} {height}" aria-hidden="true" style:transform-origin={origin}>
        {#if message.id === selected}
          <path data-export="skip" d={outline(grown(piece.box, 4), 10)} />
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

  /* The stage's hit test gives a dot this much more room. */
  [data-form="dot"]::before {
    content: "";
    position: absolute;
    inset: -0.625rem;
  }

  .remains :global(.message) {
    pointer-events: none;
  }

  svg {
    display: block;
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
