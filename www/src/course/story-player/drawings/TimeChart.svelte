<!-- Lanes on one time axis, from the start of the run to the picture's time. -->
<script lang="ts">
  import type { Picture } from "../../../engine/model/picture/picture";
  import type { BranchRecord } from "../../../engine/model/record/branch-record";
  import { formatSeconds } from "../../../i18n/format";
  import { cssInk } from "../../../stage/pieces/marks";
  import { textWidth } from "../../../stage/pieces/text";
  import Icon from "../../../ui/Icon.svelte";
  import { measure } from "../../../ui/measure";
  import type { ChartDrawing } from "../../stories/drawing-declaration";
  import { type Lane, lanesOf, type Level } from "./lanes";

  type Props = { drawing: ChartDrawing; picture: Picture; record: BranchRecord; isLarge: boolean };
  let { drawing, picture, record, isLarge }: Props = $props();

  const TICK_SECONDS = [1, 2, 5, 10, 20, 30, 60, 300, 1200];
  const TICKS_MAX = 5;
  /** A later tick has no room for its label. */
  const TICKED_SHARE = 0.85;
  /** The room for a result's sign, and around a text. */
  const SIGN = 20;

  let width = $state(0);

  const lanes = $derived(lanesOf(drawing, record, picture));
  const length_us = $derived(Math.max(drawing.length_us, picture.at_us));
  const ticks = $derived.by(() => {
    const step_us = 1e6 * (TICK_SECONDS.find((one) => length_us < TICKS_MAX * 1e6 * one) ?? 1200);
    return Array.from(
      { length: Math.ceil((TICKED_SHARE * length_us) / step_us) },
      (_, index) => index * step_us,
    );
  });

  const percentAt = (at_us: number): number => (100 * at_us) / length_us;
  const pointsOf = (levels: readonly Level[]): string =>
    levels.map(({ at_us, share }) => `${percentAt(at_us)},${100 * (1 - share)}`).join(" ");

  function areaOf(curve: readonly Level[]): string {
    const feet = [curve.at(-1), curve[0]].flatMap((level) => (level ? { ...level, share: 0 } : []));
    return pointsOf([...curve, ...feet]);
  }

  function fits(text: string, room_us: number): boolean {
    const needed = textWidth(text, { size: isLarge ? 16 : 12, weight: 700 }) + SIGN;
    return needed <= (width * room_us) / length_us;
  }

  /** A result's text stands on the side that has room for it, or else only its sign is drawn. */
  function sideOf({ results = [], bands = [] }: Lane, index: number): "left" | "right" | null {
    const { text = "", at_us = 0 } = results[index] ?? {};
    const starts = bands.map(({ from_us }) => from_us).filter((from_us) => from_us >= at_us);
    const next_us = Math.min(results[index + 1]?.at_us ?? length_us, ...starts);
    if (fits(text, next_us - at_us)) return "right";
    // The previous result may have taken the half on its side.
    const previous_us = results[index - 1]?.at_us;
    return fits(text, previous_us === undefined ? at_us : (at_us - previous_us) / 2)
      ? "left"
      : null;
  }

  /** The text of the result at a band's end may stand in the band. */
  function fitsBesideResult(lane: Lane, text: string, from_us: number, to_us: number): boolean {
    const result = lane.results?.find(
      ({ at_us }, index) => at_us === to_us && sideOf(lane, index) === "left",
    );
    return fits(result ? `${text} ${result.text}` : text, to_us - from_us);
  }
</script>

<div class={["chart", { large: isLarge }]}>
  {#each lanes as lane, row (row)}
    {const { title, note, ink, dots, bands, curves, forecasts, results } = $derived(lane)}
    <p>
      <b>{title}</b>
      {#if note}<span class="muted">{note}</span>{/if}
    </p>
    <div class={["plot", { tall: curves }]} style:--ink={cssInk(ink)}>
      {#if curves}
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          {#each curves as curve, index (index)}
            <polygon points={areaOf(curve)} />
            <polyline points={pointsOf(curve)} />
          {/each}
          {#each forecasts ?? [] as forecast, index (index)}
            <polyline class="forecast" points={pointsOf(forecast)} />
          {/each}
        </svg>
      {/if}
      {#each dots ?? [] as at_us, index (index)}<i style:left="{percentAt(at_us)}%"></i>{/each}
      {#each bands ?? [] as { from_us, to_us, text }, index (index)}
        <span
          class="band"
          style:left="{percentAt(from_us)}%"
          style:width="{percentAt(to_us - from_us)}%"
        >
          {#if !results || fitsBesideResult(lane, text, from_us, to_us)}<b>{text}</b>{/if}
        </span>
      {/each}
      {#each results ?? [] as { at_us, share, text, isHarm }, index (index)}
        {const side = $derived(sideOf(lane, index))}
        <span
          class="result {isHarm ? 'text-danger' : 'text-ok'}"
          style:left="{percentAt(at_us)}%"
          style:--share={share}
        >
          <Icon name={isHarm ? "close" : "check"} size={12} />
          {#if side}<b class={side}>{text}</b>{/if}
        </span>
      {/each}
    </div>
  {/each}
  <div class="axis muted" aria-hidden="true" {@attach measure((size) => (width = size.width))}>
    {#each ticks as at_us (at_us)}
      <span style:left="{percentAt(at_us)}%">{formatSeconds(at_us, 0)}</span>
    {/each}
  </div>
</div>

<style>
  .chart {
    display: grid;
    grid-template-columns: minmax(0, 11.5em) minmax(50%, 1fr);
    align-items: center;
    gap: 0.1875rem 0.5rem;
    padding-right: 0.5rem;
  }

  p span {
    display: block;
  }

  .plot,
  .axis {
    position: relative;
    height: 1.35em;
  }

  .plot {
    border-radius: 0.1875rem;
    background: var(--raised);
  }

  .tall {
    height: 2.5em;
    border-bottom: 1px solid var(--line);
    border-radius: 0;
  }

  .plot > *,
  .axis span,
  .result b {
    position: absolute;
    white-space: nowrap;
  }

  svg {
    width: 100%;
    height: 100%;
  }

  polygon {
    fill: var(--ink);
    fill-opacity: 0.2;
  }

  polyline {
    fill: none;
    stroke: var(--ink);
    stroke-width: 2;
    stroke-linejoin: round;
    vector-effect: non-scaling-stroke;
  }

  .forecast {
    stroke-width: 1;
    stroke-dasharray: 3 3;
  }

  i {
    top: 50%;
    width: 0.4em;
    height: 0.4em;
    margin: -0.2em;
    border-radius: 50%;
    background: var(--ink);
    forced-color-adjust: none;
  }

  .band {
    display: flex;
    align-items: center;
    height: 100%;
    border: 1px solid var(--ink);
    border-radius: 0.1875rem;
    background: var(--ice);
    text-indent: 0.625rem;
  }

  .result {
    bottom: calc(var(--share) * (100% - 1rem));
    display: flex;
    align-items: center;
    justify-content: center;
    width: 1rem;
    height: 1rem;
    margin-left: -0.5rem;
    border: 1.5px solid;
    border-radius: 50%;
    background: var(--surface);
  }

  .right {
    left: 1rem;
  }

  .left {
    right: 1rem;
  }

  .axis {
    grid-column: -2;
  }

  .axis span {
    padding-left: 0.25em;
    border-left: 1px solid var(--line);
  }

  .large {
    grid-template-columns: minmax(0, 1fr);
    gap: 0.1875rem;
  }

  .large p:not(:first-child) {
    margin-top: 0.5rem;
  }

  .large p span {
    display: inline;
    margin-left: 0.25em;
  }

  .large .tall {
    height: 4em;
  }
</style>
