<!-- A row of servers, two sets of them, and their overlap. With `onmove`, the sets can be dragged. -->
<script lang="ts">
  import type { Size } from "../pieces/marks";
  import Marks from "../pieces/Marks.svelte";
  import Piece from "../pieces/Piece.svelte";
  import { textWidth } from "../pieces/text";
  import { rem } from "../../ui/measure";
  import { type Band, type Figure, layoutFigure, type Member } from "./figure-layout";
  import { arrow, crown, holdingTile } from "./shapes";

  type Props = {
    figure: Figure;
    room: Size & { pixelsPerUnit: number };
    /** Describes the members of each set to a screen reader. */
    descriptions: readonly [string, string];
    /** True if changes are not animated. */
    calm: boolean;
    /** The keys of the members to highlight. */
    focus?: ReadonlySet<Member["key"]> | undefined;
    /** If the figure's value is among these, its stored copies are highlighted. */
    zxids?: readonly string[] | undefined;
    onmove?: (band: number, start: number) => void;
  };
  let { figure, room, descriptions, calm, focus, zxids = [], onmove }: Props = $props();

  const STEPS: Record<string, number> = {
    ArrowLeft: -1,
    ArrowDown: -1,
    ArrowRight: 1,
    ArrowUp: 1,
    Home: -Infinity,
    End: Infinity,
  };

  let drag = $state.raw<{ band: number; x: number; from: number; start: number } | null>(null);

  const { members, value, source } = $derived(figure);
  const isSmall = $derived(room.width < 480);
  const geometry = $derived(layoutFigure(members.length, room, onmove ? 44 : isSmall ? 26 : 38));
  const { left, pitch, coin, coinY, tile, tileY, tops, bottoms, handle } = $derived(geometry);
  const fontSize = $derived(isSmall ? 13 : 17);
  const bands = $derived(
    figure.bands.map((band, index) =>
      drag?.band === index ? { ...band, start: drag.start } : band,
    ),
  );
  const overlap = $derived({
    from: Math.max(...bands.map(({ start }) => start)),
    to: Math.min(...bands.map(({ start, count }) => start + count)),
  });
  const arrows = $derived(
    members.flatMap(({ holding }, index) =>
      holding === "arriving" && source !== undefined ? arrow(source, index, geometry) : [],
    ),
  );

  const xOf = (index: number): number => left + index * pitch;
  /** The second set is narrower, so that both outlines show when the sets are equal. */
  const insetOf = (index: number): number => (isSmall ? 1 : 2) * (index + 1);
  const lastStart = ({ count }: Band): number => members.length - count;
  const within = (band: Band, start: number): number =>
    Math.max(0, Math.min(lastStart(band), start));

  /** Centers a label on its set, but keeps it inside the figure. */
  function labelX({ start, count, label }: Band): number {
    const half = textWidth(label, { size: fontSize, weight: 700 }) / 2 + (onmove ? 32 : 16);
    return Math.max(half, Math.min(room.width - half, xOf(start + count / 2)));
  }

  function dragging(index: number, band: Band): Record<string, (event: PointerEvent) => void> {
    if (!onmove) return {};
    return {
      onpointerdown({ button, clientX, currentTarget, pointerId }) {
        if (button !== 0 || !(currentTarget instanceof Element)) return;
        currentTarget.setPointerCapture(pointerId);
        drag = { band: index, x: clientX, from: band.start, start: band.start };
      },
      onpointermove({ clientX }) {
        if (drag?.band !== index) return;
        const start = within(band, drag.from + (clientX - drag.x) / room.pixelsPerUnit / pitch);
        drag = { ...drag, start };
        onmove(index, Math.round(start));
      },
      onlostpointercapture: () => (drag = null),
    };
  }

  function onkeydown(event: KeyboardEvent, index: number, band: Band): void {
    const step = STEPS[event.key];
    if (step === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    onmove?.(index, within(band, Math.round(band.start) + step));
  }
</script>

<div
  class={["figure", { calm, movable: onmove, dragging: drag }]}
  style:width={rem(geometry.width)}
  style:height={rem(geometry.height)}
  style:--corner={rem(Math.min(40, pitch * 0.3))}
  style:--outline={rem(isSmall ? 2.5 : 4)}
>
  {#if onmove}
    {#each
      [xOf(0) - (isSmall ? 7 : 16), xOf(members.length) + (isSmall ? 3 : 8)] as x, index (index)
    }
      <i
        class="stop"
        style:left={rem(x)}
        style:top={rem(tops[1] - 8)}
        style:width={rem(isSmall ? 4 : 8)}
        style:height={rem(bottoms[0] - tops[1] + 16)}
      ></i>
    {/each}
  {/if}
  {#each ["fill", "outline"] as layer (layer)}
    {#each bands as band, index (index)}
      <div
        class={["set", layer, { second: index === 1 }]}
        style:left={rem(xOf(band.start) + insetOf(index))}
        style:width={rem(band.count * pitch - 2 * insetOf(index))}
        style:top={rem(tops[index] ?? 0)}
        style:height={rem((bottoms[index] ?? 0) - (tops[index] ?? 0))}
        {...layer === "fill" ? dragging(index, band) : {}}
      ></div>
    {/each}
    {#if layer === "fill"}
      <!-- The part of the second set that lies within the first. -->
      {const [first, second] = $derived(bands)}
      {#if first && second}
        <div
          class={[
            "overlap",
            {
              rightward: second.start >= first.start,
              leftward: second.start + second.count <= first.start + first.count,
            },
          ]}
          style:left={rem(xOf(overlap.from) + insetOf(1))}
          style:width={rem(Math.max(0, (overlap.to - overlap.from) * pitch - 2 * insetOf(1)))}
          style:top={rem(tops[1])}
          style:height={rem(bottoms[0] - tops[1])}
        ></div>
      {/if}
    {/if}
  {/each}
  {#each members as { key, draw, holding, text }, index (key)}
    {const x = $derived(rem(xOf(index + 0.5)))}
    {const isNamed = $derived(holding === "stored" && zxids.includes(value.text))}
    {#if focus?.has(key)}
      <div
        class="centered halo named"
        style:left={x}
        style:top={rem(coinY)}
        style:padding={rem(coin * 0.62)}
      ></div>
    {/if}
    <div class="centered" data-item={key} style:left={x} style:top={rem(coinY)}>
      <Piece piece={draw(coin)} />
    </div>
    <div
      class={["centered groove", { named: isNamed }]}
      data-topic={isNamed ? `named ${value.text}` : undefined}
      style:left={x}
      style:top={rem(tileY)}
      style:padding={rem(pitch < 60 ? 1 : 5)}
    >
      {#key holding}
        <div class={holding}>
          <Piece piece={holdingTile(holding, { ...value, text: text ?? value.text }, tile)} />
        </div>
      {/key}
    </div>
  {/each}
  {#if figure.crown !== undefined}
    <div class="centered crown" style:left={rem(xOf(figure.crown + 0.5))} style:top={rem(coinY)}>
      <Piece piece={crown(coin)} />
    </div>
  {/if}
  {#key source}
    <svg class="arriving" viewBox="0 0 {geometry.width} {geometry.height}" aria-hidden="true">
      <Marks marks={arrows} />
    </svg>
  {/key}
  {#each bands as band, index (index)}
    {const slider = $derived({
      role: "slider",
      tabindex: 0,
      "aria-label": band.label,
      "aria-valuemin": 0,
      "aria-valuemax": lastStart(band),
      "aria-valuenow": Math.round(band.start),
      "aria-valuetext": descriptions[index],
      onkeydown: (event: KeyboardEvent) => onkeydown(event, index, band),
    })}
    <div
      class={["centered label", { second: index === 1 }]}
      style:left={rem(labelX(band))}
      style:top={rem(index === 0 ? tops[0] : bottoms[1])}
      style:height={rem(handle)}
      style:font-size={rem(fontSize)}
      {...onmove ? slider : {}}
      {...dragging(index, band)}
    >
      {#if onmove}<i class="grip"></i>{/if}
      {band.label}
      {#if !onmove}<span class="visually-hidden">{descriptions[index]}</span>{/if}
    </div>
  {/each}
</div>

<style>
  .figure {
    position: relative;
    flex: none;
    user-select: none;
  }

  .figure > * {
    --fill: var(--m-broadcast);
    --tint: var(--tint-m-broadcast);
    --ink: var(--i-broadcast);
    --lip: var(--lip-m-broadcast);
    position: absolute;
    pointer-events: none;
  }

  .figure > .second {
    --fill: var(--m-election);
    --tint: var(--tint-m-election);
    --ink: var(--i-election);
    --lip: var(--lip-m-election);
  }

  .set {
    border-radius: var(--corner);
  }

  .fill {
    background: var(--tint);
  }

  .outline {
    border: var(--outline) solid var(--fill);
  }

  .overlap {
    background: var(--overlap);
  }

  .rightward {
    border-top-left-radius: var(--corner);
  }

  .leftward {
    border-top-right-radius: var(--corner);
  }

  .overlap:not(.rightward),
  .rightward.leftward {
    border-bottom-left-radius: var(--corner);
  }

  .overlap:not(.leftward),
  .rightward.leftward {
    border-bottom-right-radius: var(--corner);
  }

  .stop {
    border-radius: 0.25rem;
    background: var(--stone);
  }

  .centered {
    display: flex;
    translate: -50% -50%;
  }

  .groove {
    border-radius: 0.75rem;
    background: var(--groove);
    outline: 1px solid var(--peg);
  }

  .halo {
    border-radius: 50%;
  }

  /* It has an outline, because tiles and the overlap can be yellow too. */
  .named {
    background: var(--spot);
    outline: 0.125rem solid var(--ring);
  }

  .groove > div {
    display: flex;
  }

  svg {
    width: 100%;
    height: 100%;
  }

  .label {
    align-items: center;
    gap: 0.625rem;
    padding: 0 0.9em;
    border: 1px solid var(--edge);
    border-radius: 1.5rem;
    background: var(--fill);
    color: var(--ink);
    font-weight: 700;
    white-space: nowrap;
  }

  .movable > .label {
    box-shadow: 0 0.1875rem 0 var(--lip);
  }

  .movable > :is(.label, .fill) {
    cursor: grab;
    pointer-events: auto;
    touch-action: pan-y;
  }

  .dragging > :is(.label, .fill) {
    cursor: grabbing;
  }

  .grip {
    width: 0.75rem;
    height: 1.125rem;
    background: radial-gradient(circle, currentColor 0.1rem, transparent 0.125rem) 0 0 / 0.375rem
      0.375rem;
  }

  .movable:not(.calm, .dragging) > :is(.set, .overlap, .label) {
    transition:
      left 150ms,
      width 150ms;
  }

  .movable:not(.calm) > .crown {
    transition: left 400ms;
  }

  .movable:not(.calm) :is(.arriving, .missing) {
    animation: appear 400ms 300ms backwards;
  }

  .movable:not(.calm) .struck {
    animation: tip 700ms;
  }

  @keyframes appear {
    from {
      opacity: 0;
    }
  }

  @keyframes tip {
    from {
      rotate: -7deg;
      translate: 0 -0.375rem;
    }
  }
</style>
