<!-- Plots the answer over the values: how often the harm occurs, or how long it lasts. -->
<script lang="ts">
  import type { Sweep } from "../../engine/model/reruns/sweep.svelte";
  import type { SweepResult } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import { textWidth } from "../../stage/pieces/text";
  import { measure, rem, UNMEASURED } from "../../ui/measure";
  import OutcomeShape from "./OutcomeShape.svelte";
  import { fillOf, labeledPoints, nearestPoint, timeTicks, valueAxis } from "./plot-layout";
  import { handleSliderKey } from "./slider-keys";
  import {
    bandAt,
    formatExactly,
    isMeasured,
    microsOf,
    valueText,
    type WordedBand,
  } from "./wording";

  type Props = {
    sweep: Sweep;
    result: SweepResult;
    bands: readonly WordedBand[];
    /** The name of the varied number. */
    axisName: string;
    /** True to plot the share of the start times that have the harm, instead of times. */
    isShare: boolean;
    /** The selected run, for screen readers. */
    description: string;
  };
  let { sweep, result, bands, axisName, isShare, description }: Props = $props();

  const MARGIN = { left: 80, right: 32, top: 52, bottom: 38 };
  /** How far the grid lines extend beyond the outer points. */
  const OVERHANG = 18;
  const PERCENTS = [0, 50, 100];
  /** The runs in which the measured time is not over have a row above the scale. */
  const NEVER_HEIGHT = 40;
  const LABEL_FONT = { size: 13, weight: 700 };

  let plot: HTMLElement;
  let size = $state.raw(UNMEASURED);

  const axis = $derived(
    valueAxis(
      result.points.map(({ value }) => value),
      Math.max(0, size.width - MARGIN.left - MARGIN.right),
    ),
  );
  const hasWaits = $derived(result.has_waits && !isShare);
  const runs = $derived(
    result.points.flatMap((tried, point) => {
      const band = bandAt(bands, point);
      if (!band || !isMeasured(band)) return [];
      const time = tried.measure.is === "nothing" ? undefined : microsOf(tried.measure);
      const height = isShare ? (100 * tried.harmed) / tried.start_times : time;
      const wait = !hasWaits || tried.wait.is === "nothing" ? undefined : microsOf(tried.wait);
      return { point, band, fill: fillOf(tried), height, wait };
    }),
  );
  const heights = $derived(runs.flatMap(({ height, wait }) => [height, wait]));
  const hasNever = $derived(heights.includes(null));
  const ticks = $derived(
    isShare ? PERCENTS : timeTicks(Math.max(...heights.map((height) => height ?? 0))),
  );
  const shownTicks = $derived.by(() => {
    if (heights.every((height) => height === undefined)) return [];
    return hasNever ? [...ticks, null] : ticks;
  });
  /** With other start times, the edge of the run's own one is no limit. */
  const edges = $derived.by(() => {
    if (result.has_start_times) return result.limit ? [result.limit.point] : [];
    return [...result.points.keys()].filter((point) => result.points[point]?.is_edge);
  });
  const labeledEdges = $derived.by(() => {
    const widths = edges.map((point) => textWidth(`${edgeText(point)}  `, LABEL_FONT));
    return labeledPoints(edges.map(xOf), Math.max(...widths), 0).flatMap((at) => edges[at] ?? []);
  });
  const isFlat = $derived(sweep.status === "done" && ticks.length === 1 && !hasNever);
  const baseline = $derived(isFlat ? size.height / 2 : size.height - MARGIN.bottom);
  const labeled = $derived.by(() => {
    const widths = result.points.map((_, point) =>
      textWidth(`${valueText(result, point)}  `, LABEL_FONT),
    );
    return labeledPoints(axis.positions, Math.max(...widths), sweep.selected, labeledEdges);
  });

  /** Joins only neighboring values that both have a measurement. */
  function lineOf(time: "height" | "wait"): string {
    const measured = runs.filter((run) => typeof run[time] === "number");
    const segments = measured.map((run, index) => {
      const command = measured[index - 1]?.point === run.point - 1 ? "L" : "M";
      return `${command}${xOf(run.point)} ${yOf(run[time])}`;
    });
    return segments.join("");
  }

  function edgeText(point: number): string {
    const value = valueText(result, point);
    const isHighest = result.limit?.is_lowest === false;
    return t(isHighest ? "whatIf.values.upTo" : "whatIf.values.from", { value });
  }

  function tickText(tick: number | null): string {
    if (tick === null) return t("whatIf.notYet.axis");
    if (isShare) return `${tick}%`;
    return tick === 0 ? "0" : formatExactly(tick);
  }

  function xOf(point: number): number {
    return MARGIN.left + (axis.positions[point] ?? 0);
  }

  /** Null is a time that is not over, and undefined one that does not exist. */
  function yOf(amount: number | null | undefined): number {
    if (amount === null) return MARGIN.top;
    if (!amount) return baseline;
    const height = baseline - MARGIN.top - (hasNever ? NEVER_HEIGHT : 0);
    return baseline - (amount / (ticks.at(-1) ?? 1)) * height;
  }

  function onpointerdown(event: PointerEvent): void {
    if (event.button !== 0) return;
    plot.setPointerCapture(event.pointerId);
    onpointermove(event);
  }

  function onpointermove({ pointerId, clientX }: PointerEvent): void {
    if (!plot.hasPointerCapture(pointerId)) return;
    const x = (clientX - plot.getBoundingClientRect().x) / size.pixelsPerUnit;
    sweep.select(nearestPoint(axis.positions, x - MARGIN.left));
  }
</script>

<div
  bind:this={plot}
  class="plot"
  role="slider"
  tabindex="0"
  aria-label={axisName}
  aria-valuemin={1}
  aria-valuemax={result.points.length}
  aria-valuenow={sweep.selected + 1}
  aria-valuetext={description}
  {onpointerdown}
  {onpointermove}
  onkeydown={(event) => handleSliderKey(event, sweep)}
  {@attach measure((measured) => (size = measured))}
>
  <svg class="cover" viewBox="0 0 {size.width} {size.height}" aria-hidden="true">
    {#each shownTicks as tick (tick)}
      <path
        class={["grid", { never: tick === null }]}
        d="M{MARGIN.left - OVERHANG} {yOf(tick)}H{size.width - MARGIN.right + OVERHANG}"
      />
      <text x={MARGIN.left - OVERHANG - 6} y={yOf(tick) + 4} text-anchor="end">
        {tickText(tick)}
      </text>
    {/each}
    <path class="cursor" d="M{xOf(sweep.selected)} {MARGIN.top}V{baseline + 16}" />
    {#each edges as point (point)}
      <path class="edge" d="M{xOf(point)} {MARGIN.top - 30}V{baseline + 8}" />
    {/each}
    {#each labeledEdges as point (point)}
      <text
        class="selected"
        data-edge
        x={xOf(point)}
        y={MARGIN.top - 35}
        text-anchor={xOf(point) > size.width - MARGIN.left ? "end" : "middle"}
      >
        {edgeText(point)}
      </text>
    {/each}
    <path class="line" d={lineOf("height")} />
    {#if hasWaits}
      <path class="line wait" d={lineOf("wait")} />
      {#each runs.filter(({ wait }) => wait !== undefined) as { point, wait } (point)}
        <circle cx={xOf(point)} cy={yOf(wait)} r="3.5" />
      {/each}
    {/if}
    {#each labeled as point (point)}
      <text
        class={{ selected: point === sweep.selected }}
        x={xOf(point)}
        y={baseline + 31}
        text-anchor="middle"
      >
        {valueText(result, point)}
      </text>
    {/each}
  </svg>
  {#each runs as { point, band, fill, height } (point)}
    <div
      class={["point", { selected: point === sweep.selected }]}
      data-point
      aria-hidden="true"
      style:left={rem(xOf(point))}
      style:top={rem(yOf(height))}
    >
      <OutcomeShape {fill} isBroken={band.tone === "broken"} />
      {#if point === result.own}<b>{t("whatIf.own")}</b>{/if}
    </div>
  {/each}
</div>
<p>{axis.isToScale ? axisName : t("whatIf.axis.uneven", { name: axisName })}</p>

<style>
  .plot {
    position: relative;
    flex: 1;
    min-height: 12rem;
    outline: none;
    cursor: pointer;
    touch-action: pan-y pinch-zoom;
    -webkit-user-select: none;
    user-select: none;
  }

  path {
    fill: none;
    stroke: var(--line);
  }

  .grid:not(.never) {
    stroke: var(--hair);
  }

  .never,
  .cursor {
    stroke-dasharray: 3 4;
  }

  .line,
  .edge {
    stroke-width: 2;
  }

  .edge {
    stroke: var(--text);
  }

  .wait {
    stroke: var(--m-client);
    stroke-dasharray: 6 4;
  }

  circle {
    fill: var(--m-client);
  }

  text {
    fill: var(--text);
    font-size: 13px;
  }

  text.selected {
    font-weight: 800;
  }

  .point {
    position: absolute;
    padding: 0.3125rem;
    border-radius: 50%;
    translate: -50% -50%;
  }

  .point.selected {
    outline: 0.125rem solid var(--text);
  }

  .plot:focus-visible .point.selected {
    outline: 0.1875rem solid var(--ring);
  }

  .plot:focus-visible .cursor {
    stroke: var(--ring);
    stroke-width: 2;
  }

  b {
    position: absolute;
    bottom: calc(100% + 0.1875rem);
    left: 50%;
    border-radius: 0.25rem;
    background: var(--board);
    font-size: var(--t-13);
    line-height: 1.25;
    white-space: nowrap;
    translate: -50%;
  }

  p {
    padding: 0 var(--inset) 0.5rem;
    font-size: var(--t-14);
    font-weight: 600;
    text-align: center;
  }
</style>
