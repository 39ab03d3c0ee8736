<!-- The slider over the played part of a branch, or over a whole scenario. Dragging seeks, and
     measures the dragged range. -->
<script lang="ts">
  import { stepBack, stepForward } from "../actions/playback-commands";
  import { formatSeconds } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import { causeSearchOf } from "../../engine/model/reruns/cause-search.svelte";
  import { whatIfOf } from "../../engine/model/reruns/what-if.svelte";
  import { buffered } from "../../ui/buffered.svelte";
  import { glide } from "../../ui/glide";
  import { remInPixels } from "../../ui/breakpoints.svelte";
  import {
    annotationsOf,
    formatDuration,
    outageDescription,
    phaseLabels,
    playedOutage,
  } from "./phase-and-outage-labels";
  import { grabFault } from "./grab-fault";
  import ScreenMarks from "./ScreenMarks.svelte";
  import { spacedDots } from "./spaced-dots";
  import { trackLength, trackScale } from "./track-scale";
  import TrackLabels from "./TrackLabels.svelte";

  /** `slim` draws only the phases' colors. */
  let {
    lab,
    slim,
    violationsFrom,
  }: {
    lab: LabWith<"player" | "edits" | "opener" | "queries">;
    slim: boolean;
    violationsFrom: number;
  } = $props();

  /** A drag snaps to a beat, a phase boundary or an action within this distance. */
  const SNAP_PX = 5;
  const HANDLE_REACH_PX = 10;
  const RANGE_MIN_PX = 6;
  /** Under the moving handle, an outage grows in steps that the handle hides. */
  const GROWTH_PX = 8;
  /** The phases are painted ahead in steps of this size, under a cover that moves without a repaint. */
  const PAINT_PX = 64;

  /** Only the latest beats of a long run are marked. */
  const BEAT_STEPS_MAX = 500;

  type Point = { display_ms: number; at_us: number };
  type Step = { display_ms: number; position: number };

  let track: HTMLElement;
  let width = $state(0);
  /** `length` is frozen during a drag, so that the track does not move under the pointer. */
  let drag = $state.raw<{ from: Point; length: number; byHandle: boolean } | null>(null);
  let range = $state.raw<{ from: Point; to: Point; branch: number } | null>(null);

  const outline = $derived(lab.trackOutline);
  const displayTimeOf = (position: number): number => lab.recording?.timeMap.at(position) ?? 0;
  const setup = $derived(displayTimeOf(outline?.setupEnd ?? 0));
  const isFirstBranch = buffered(() => lab.cursor.branch === 0);
  const scripted = $derived(
    outline && isFirstBranch.current ? displayTimeOf(outline.scriptEnd) : 0,
  );
  const length = buffered(() => drag?.length ?? trackLength(lab.duration, setup, scripted));
  const rem = $derived(width > 0 ? remInPixels() : 16);
  const scale = $derived(trackScale(setup, length.current, width, rem));
  const end = $derived(lab.track.end);
  /** The labels only need the servers' names, which are the same throughout a run. */
  const names = $derived({ servers: lab.frameAt(0)?.servers ?? [] });
  const position = $derived(lab.position);

  const search = $derived(causeSearchOf(lab));
  const screenCount = $derived(lab.outline?.screens.length ?? 0);
  /** A story explains its ending itself. */
  const causes = $derived(screenCount > 1 && isFirstBranch.current ? [] : search.causes);
  const annotations = $derived(annotationsOf(lab, names, violationsFrom, causes));
  /** A scenario marks only its own screens. */
  const lastBeat = $derived(outline ? undefined : lab.recording?.record.beat(end));
  const beats = $derived.by(() => {
    const { record, timeMap } = lab.recording ?? {};
    if (!record || !timeMap || !lastBeat) return [];
    const latest = record.beats(lastBeat.position, BEAT_STEPS_MAX);
    return latest.map(({ position }) => ({ position, display_ms: timeMap.at(position) }));
  });
  const dots = $derived(
    spacedDots(beats.map(({ position, display_ms }) => ({ position, x: scale.xOf(display_ms) }))),
  );
  const screens = $derived(
    (outline?.screens ?? []).map((position) => ({ position, display_ms: displayTimeOf(position) })),
  );
  const currentScreen = $derived(screens.findLastIndex((screen) => screen.position <= position));
  const played = buffered(() => {
    const duration = lab.trackDuration;
    if (!lab.playing || lab.displayNow < duration || width === 0) return duration;
    return scale.displayTimeAt(Math.floor(scale.xOf(duration) / GROWTH_PX) * GROWTH_PX);
  });
  const hasUnseenSteps = buffered(() => lab.duration < scripted);
  const valueText = $derived.by(() => {
    const parts = [formatSeconds(lab.frameAt(position)?.at_us ?? 0)];
    const span = lab.track.phases.findLast(({ from }) => from.position <= position);
    if (outline && position < outline.setupEnd) parts.push(t("timeline.setup"));
    if (span) parts.push(phaseLabels(span)[0] ?? "");
    if (screenCount > 1 && currentScreen >= 0) {
      parts.push(t("timeline.screen", { number: currentScreen + 1, total: screenCount }));
    }
    return parts.join(", ");
  });

  /** The measurement lasts until the cursor moves on. */
  const measured = $derived.by(() => {
    if (!range || range.branch !== lab.cursor.branch) return null;
    if (Math.abs(scale.xOf(range.to.display_ms) - scale.xOf(lab.displayNow)) > 1) return null;
    const { from, to } = range;
    const left = scale.xOf(Math.min(from.display_ms, to.display_ms));
    const span = scale.xOf(Math.max(from.display_ms, to.display_ms)) - left;
    return span < RANGE_MIN_PX
      ? null
      : { left, span, text: formatDuration(Math.abs(to.at_us - from.at_us)) };
  });

  const cursorPoint = (): Point => ({ display_ms: lab.displayNow, at_us: lab.picture?.at_us ?? 0 });
  const offsetOf = ({ clientX }: PointerEvent): number => clientX - track.getBoundingClientRect().x;

  /** Keeps an element at a display time. */
  const follow = (displayTime: () => number) => (element: Element) => {
    const motion = glide(element, [
      { x: 0, y: 0 },
      { x: width, y: 0 },
    ]);
    $effect(() => motion.seek(scale.xOf(displayTime()) / Math.max(1, width)));
    return motion.cancel;
  };

  function seek(x: number): Point {
    const distance = ({ display_ms }: Step): number => Math.abs(scale.xOf(display_ms) - x);
    const nearestOf = (steps: readonly Step[]): Step | undefined =>
      steps
        .filter((step) => distance(step) <= SNAP_PX)
        .sort((a, b) => distance(a) - distance(b))[0];
    const boundaries = lab.track.phases.map(({ from }) => from);
    const nearest = nearestOf(screens) ?? nearestOf([...beats, ...annotations, ...boundaries]);
    if (nearest) lab.player.seekBeat(nearest.position);
    else lab.player.seekDisplayTime(scale.displayTimeAt(x));
    return cursorPoint();
  }

  function onpointerdown(event: PointerEvent): void {
    if (event.button !== 0 || !lab.picture) return;
    if (grabFault(event, whatIfOf(lab))) return;

    lab.player.pause();
    // A screen's mark may have been moved aside, so its own place says nothing.
    const screen =
      event.target instanceof HTMLElement ? event.target.dataset["seeksTo"] : undefined;
    if (screen !== undefined) {
      lab.player.seekBeat(Number(screen));
      return;
    }

    track.setPointerCapture(event.pointerId);
    const x = offsetOf(event);
    const byHandle = Math.abs(x - scale.xOf(lab.displayNow)) <= HANDLE_REACH_PX;
    range = null;
    drag = { length: length.current, byHandle, from: byHandle ? cursorPoint() : seek(x) };
  }

  function onpointermove(event: PointerEvent): void {
    if (drag) range = { from: drag.from, to: seek(offsetOf(event)), branch: lab.cursor.branch };
  }

  function endDrag(event: PointerEvent): void {
    if (drag?.byHandle && !range && event.type === "pointerup") seek(offsetOf(event));
    if (drag?.byHandle) range = null;
    drag = null;
  }

  function onkeydown(event: KeyboardEvent): void {
    const by = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 }[event.key];
    if (!by || event.altKey || event.metaKey || event.ctrlKey) return;
    event.preventDefault();
    void (by > 0 ? stepForward : stepBack)(lab, { chapter: event.shiftKey });
  }
</script>

<div
  bind:this={track}
  bind:clientWidth={width}
  class={["track", { slim, scenario: outline && !slim }]}
  role="slider"
  tabindex="0"
  aria-label={t("timeline.track")}
  aria-valuemin={0}
  aria-valuemax={Math.max(end, position)}
  aria-valuenow={position}
  aria-valuetext={valueText}
  {onpointerdown}
  {onpointermove}
  onpointerup={endDrag}
  onpointercancel={endDrag}
  {onkeydown}
>
  <div class="future"></div>
  <TrackLabels
    {lab}
    {annotations}
    isGrave={search.current?.question.ending.breaks_guarantee ?? false}
    played={played.current}
    paintedX={(Math.floor(scale.xOf(played.current) / PAINT_PX) + 1) * PAINT_PX + GROWTH_PX}
    {scale}
    {width}
    {rem}
    {slim}
    measuring={measured !== null}
  />
  {#each dots as { position, x } (position)}
    <i style:left="{x}px"></i>
  {/each}
  <div class="window">
    {#if hasUnseenSteps.current}
      <span class="unseen" {@attach follow(() => lab.duration)}></span>
    {/if}
    <div style:width="{PAINT_PX + 2 * GROWTH_PX}px" {@attach follow(() => lab.trackDuration)}></div>
  </div>
  {#if outline && !measured}
    <ScreenMarks
      screens={screens.map(({ position, display_ms }) => ({ position, x: scale.xOf(display_ms) }))}
      current={currentScreen}
      total={screenCount}
      {width}
      {rem}
      {slim}
    />
  {/if}

  {#if measured}
    <div class="range" style:left="{measured.left}px" style:width="{measured.span}px">
      <output>{measured.text}</output>
    </div>
  {/if}
  <div class="handle" {@attach follow(() => lab.displayNow)}></div>
</div>
<!-- Screen readers ignore the content of a slider. -->
{#each lab.track.outages as outage, index (index)}
  {const shown = $derived(playedOutage(outage, lab.recording?.timeMap, played.current))}
  <span class="visually-hidden" role="img" aria-label={outageDescription(shown)}></span>
{/each}

<style>
  .track {
    --band-top: 1.5625rem;
    --band-height: 1.625rem;
    --band-radius: 0.375rem;
    position: relative;
    height: 4.5rem;
    outline: none;
    font-size: var(--t-12);
    font-weight: 600;
    line-height: 1.25;
    white-space: nowrap;
    cursor: pointer;
    contain: layout size;
    touch-action: none;
    -webkit-user-select: none;
    user-select: none;
  }

  .slim {
    --band-top: 1.125rem;
    --band-height: 0.5rem;
    --band-radius: 0.25rem;
    --screens-height: 1.375rem;
    height: 2.75rem;
  }

  /* The screens have a row between the phases and the labels. */
  .scenario {
    --band-top: 1.4375rem;
    --band-height: 1.5rem;
    --screens-height: 1.5rem;
    height: 5.375rem;
  }

  @media (width >= 45em) and (height < 32.5em) {
    .scenario {
      --band-height: 1rem;
      --screens-height: 1.125rem;
      height: 4.5rem;
    }
  }

  .unseen {
    position: absolute;
    inset: 0;
    background: var(--surface);
    opacity: 0.36;
    will-change: transform;
  }

  .future,
  .window {
    position: absolute;
    inset: var(--band-top) 0 auto;
    height: var(--band-height);
    border-radius: var(--band-radius);
  }

  i {
    position: absolute;
    top: calc(var(--band-top) - 0.125rem);
    width: 0.375rem;
    height: 0.375rem;
    margin-left: -0.1875rem;
    border-radius: 50%;
    background: var(--ink-btn);
    box-shadow: 0 0 0 1px var(--surface);
  }

  .window {
    clip-path: inset(0 round var(--band-radius));
    pointer-events: none;
  }

  .future,
  .window > div {
    background: var(--groove);
  }

  .window > div {
    height: 100%;
    pointer-events: auto;
    will-change: transform;
  }

  .handle {
    position: absolute;
    top: calc(var(--band-top) - 0.1875rem);
    left: -0.4375rem;
    width: 0.875rem;
    height: calc(var(--band-height) + 0.375rem);
    border-radius: 0.375rem;
    background: linear-gradient(var(--ink-btn-text) 0 0) center / 0.125rem 0.875rem no-repeat
      var(--ink-btn);
    box-shadow: 0 0 0 0.125rem var(--surface);
    cursor: ew-resize;
    forced-color-adjust: none;
    will-change: transform;
  }

  .slim .handle {
    top: 0.625rem;
    left: -0.1875rem;
    width: 0.375rem;
    height: 1.5rem;
    background: var(--ink-btn);
  }

  .track:focus-visible .handle {
    outline: 0.1875rem solid var(--ring);
    outline-offset: 0.125rem;
  }

  .range {
    position: absolute;
    top: calc(var(--band-top) - 0.125rem);
    height: calc(var(--band-height) + 0.25rem);
    border: 0.125rem solid var(--ring);
    border-radius: 0.25rem;
  }

  output {
    position: absolute;
    top: calc(100% + 0.1875rem);
    left: 50%;
    padding: 0.0625rem 0.5rem;
    border-radius: 0.375rem;
    background: var(--ring);
    color: var(--surface);
    font-weight: 700;
    translate: -50%;
  }

  .slim output {
    top: auto;
    bottom: calc(100% + 0.1875rem);
  }
</style>
