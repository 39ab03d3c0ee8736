<!-- Draws the messages. Each is its own element, so that moving it repaints nothing else. -->
<script lang="ts">
  import { untrack } from "svelte";

  import type { FlightNow } from "../../engine/model/picture/picture";
  import Marks from "../pieces/Marks.svelte";
  import type { Point } from "../pieces/marks";
  import { type Glide, glide } from "../../ui/glide";
  import { isEqual } from "../../ui/cache";
  import { grown, outline } from "./geometry";
  import { isJourney, placeAt, progressIn, type ShownMessage } from "./message-journeys";

  type Props = {
    messages: readonly ShownMessage[];
    /** The current progress of the messages. */
    flights: readonly FlightNow[];
    /** Pixels per layout unit. */
    scale: number;
    selected: string | null;
    /** Whether to avoid animation. */
    reduced: boolean;
  };
  let { messages, flights, scale, selected, reduced }: Props = $props();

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

  /** Text on a layer between two pixels is blurred. */
  const snapped = (length: number): number =>
    Math.round(length * scale * devicePixelRatio) / devicePixelRatio;

  /** A journey in pixels, at equal intervals of the progress. */
  function pathOf(shown: ShownMessage): Point[] {
    return Array.from({ length: PATH_PARTS + 1 }, (_, index) => {
      const place = placeAt(shown, index / PATH_PARTS);
      return { x: snapped(place.x), y: snapped(place.y), scale: place.scale };
    });
  }

  /** A message on a journey needs no position of its own. */
  function transformOf(shown: ShownMessage): string | undefined {
    if (isJourney(shown)) return undefined;
    return `translate(${snapped(shown.point.x)}px, ${snapped(shown.point.y)}px)`;
  }

  /** Moving an element in the document is expensive, so only `z-index` follows the order of drawing. */
  const ordered = $derived([...messages].sort((a, b) => (a.message.id < b.message.id ? -1 : 1)));

  /** `progress` is that at which a message was last drawn. */
  type Drawn = { shown: ShownMessage; progress: number; isLost: boolean; motion: Motion | null };
  type Motion = Glide & { path: Point[] };
  let drawn: ReadonlyMap<Element, Drawn> = new Map();
  let drawnScale = 0;
  let remains: HTMLElement | undefined;

  /** Eases a change of place, such as to where a message has room when playback stops. */
  function slide(element: Element, before: Drawn, after: Drawn): void {
    // A message that moves would have left its last position anyway.
    const from = placeAt(before.shown, after.motion ? after.progress : before.progress);
    const isDeparting = !before.motion && after.motion;
    const to = placeAt(after.shown, isDeparting ? before.progress : after.progress);
    const [x, y] = [(from.x - to.x) * scale, (from.y - to.y) * scale];
    const translate = [`${x}px ${y}px`, "0 0"];
    const length = Math.hypot(x, y);
    const duration = Math.max(SLIDE_MIN_MS, length * SLIDE_MS_PER_PIXEL);
    if (length > JUMP_MAX) element.animate({ translate }, { ...SLIDE, duration });
  }

  /** A lost message is in the picture too briefly to be seen, so a copy of it falls and fades. */
  function fall(element: Element, { shown, progress }: Drawn): void {
    const copy = element.cloneNode(true) as HTMLElement;
    const { x, y } = placeAt(shown, progress);
    copy.removeAttribute("data-message");
    copy.style.transform = `translate(${snapped(x)}px, ${snapped(y)}px)`;
    // eslint-disable-next-line svelte/no-dom-manipulating -- Svelte renders nothing into this layer.
    remains?.append(copy);
    copy.animate(FALL, FALL_MS).onfinish = () => copy.remove();
  }

  function draw(element: Element, shown: ShownMessage, before: Drawn | undefined): Drawn {
    const now = flights.find(({ flight }) => flight.id === shown.message.id);
    const state = { shown, progress: now?.progress ?? 1, isLost: now?.lost ?? false };
    if (!isJourney(shown)) return { ...state, motion: null };

    if (before?.shown === shown && drawnScale === scale) return { ...state, motion: before.motion };

    const path = pathOf(shown);
    const isKept = before?.motion && isEqual(before.motion.path, path);
    return { ...state, motion: isKept ? before.motion : { path, ...glide(element, path) } };
  }

  function redraw(children: HTMLCollection, shown: readonly ShownMessage[]): void {
    const previous = drawn;
    drawn = new Map(
      shown.map((one, index) => {
        const element = children[index] as Element;
        const before = previous.get(element);
        const after = draw(element, one, before);
        if (before && before.shown !== one && !reduced) slide(element, before, after);
        return [element, after];
      }),
    );
    drawnScale = scale;
    for (const [element, before] of previous) {
      if (before.motion !== drawn.get(element)?.motion) before.motion?.cancel();
      if (before.motion && before.isLost && !drawn.has(element)) fall(element, before);
    }
  }

  function follow({ children }: Element): void {
    const shown = ordered;
    void scale;
    untrack(() => redraw(children, shown));

    if (!shown.some(isJourney)) return;
    $effect(() => {
      const now = flights;
      for (const one of drawn.values()) {
        one.progress = progressIn(now, one.shown);
        one.motion?.seek(one.progress);
      }
    });
  }
</script>

<div class="layer remains" data-export="skip" bind:this={remains}></div>
<div class="layer" {@attach follow}>
  {#each ordered as shown (shown.message.id)}
    {@const { message, piece, form, priority } = shown}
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
      style:transform={transformOf(shown)}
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

  .remains :global(.message) {
    pointer-events: none;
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
