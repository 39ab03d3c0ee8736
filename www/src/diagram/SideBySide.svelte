<!-- Two branches or runs on a common time axis: equal simulated times have equal x coordinates. -->
<script lang="ts" module>
  import type { Difference as FirstDifference } from "../model/compare";
  import type { Track } from "./layout";

  export type Side = {
    name: string;
    /** True for the side that the lab is on. */
    isCurrent: boolean;
    track: Track;
    /** The time up to which this side is drawn. */
    seen: number;
    difference: FirstDifference | null;
  };
</script>

<script lang="ts" generics="S extends Side">
  import { type Snippet, untrack } from "svelte";

  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { placeOn } from "../model/compare";
  import type { Selection } from "../model/picture";
  import type { Arrow } from "../model/span";
  import { measure, rem, type Size } from "../ui/measure";
  import Difference from "./Difference.svelte";
  import LaneHeads from "./LaneHeads.svelte";
  import Lanes from "./Lanes.svelte";
  import { AXIS_HEIGHT, hostsOf, layoutLanes, NARROW_WIDTH } from "./layout";
  import type { Zoom } from "./zoom.svelte";

  type Props = {
    lab: LabApi;
    sides: readonly S[];
    /** The time at which the sides diverge, or null if they have not yet. */
    fork: number | null;
    room: Size;
    zoom: Zoom;
    title: Snippet<[S]>;
    onselect: (selection: Selection) => void;
    /** A click on a message of a side, or on one of its steps if `arrow` is null. */
    onpick: (side: S, arrow: Arrow | null, position: number) => void;
  };
  let { lab, sides, fork, room, zoom, title, onselect, onpick }: Props = $props();

  /** The initial position of the fork and the limit for the cursor, as shares of the width. */
  const FORK_SHARE = 0.3;
  const CURSOR_SHARE = 0.85;
  /** The sides are stacked if each has this height for its header and for every lane. */
  const STACKED = { header: 56, lane: 40 };
  const TWO_COLUMNS_WIDTH = 700;

  const hosts = $derived([...new Set(sides.flatMap(({ track }) => hostsOf(track.record)))]);
  const isStacked = $derived(
    room.width < TWO_COLUMNS_WIDTH ||
      room.height / 2 >= STACKED.header + hosts.length * STACKED.lane + AXIS_HEIGHT,
  );
  const headerHeights = $state([0, 0]);
  const headerHeight = $derived(Math.max(...headerHeights) + 1);
  const layout = $derived(
    layoutLanes(hosts, Math.floor(room.height / (isStacked ? 2 : 1)) - headerHeight - 1),
  );
  const narrow = $derived(room.width / (isStacked ? 1 : 2) < NARROW_WIDTH);

  const now = $derived.by(() => {
    const times = sides.find(({ isCurrent }) => isCurrent)?.track.times;
    return times && lab.recording ? placeOn(times, lab.recording.story, lab.cursor) : 0;
  });
  let width = $state(0);
  let pannedTo = $state.raw<number | null>(null);
  const duration = $derived(width / zoom.scale);
  const left = $derived(
    pannedTo ?? (fork === null ? now - duration * CURSOR_SHARE : fork - duration * FORK_SHARE),
  );

  function reveal(time: number): void {
    if (time > left + duration * CURSOR_SHARE) pannedTo = time - duration * CURSOR_SHARE;
    else if (time < left) pannedTo = time - duration * FORK_SHARE;
  }

  // The comparison opens at the fork, and follows the cursor once that moves.
  const initialCursor = untrack(() => lab.cursor);
  $effect(() => {
    if (lab.cursor !== initialCursor) untrack(() => reveal(now));
  });
</script>

<div class="sides" class:stacked={isStacked}>
  {#each sides as side, index (index)}
    {@const { name, isCurrent, track, seen, difference } = side}
    <div class="side" role="group" aria-label={name}>
      <div style:height={isStacked ? undefined : rem(headerHeight)}>
        <header {@attach measure(({ height }) => (headerHeights[index] = height))}>
          <div class="title">
            {@render title(side)}
            {#if isCurrent}<span class="chip">{t("diagram.current")}</span>{/if}
          </div>
          <Difference
            {lab}
            {difference}
            ongo={(position) => {
              onpick(side, null, position);
              reveal(track.times.at(position));
            }}
          />
        </header>
      </div>
      <div class="drawing">
        <LaneHeads
          {lab}
          {track}
          position={isCurrent
            ? lab.cursor.position
            : track.times.place(Math.min(now, seen)).position}
          {layout}
          {narrow}
          {onselect}
        />
        <Lanes
          {track}
          {layout}
          {zoom}
          {left}
          bind:width
          {seen}
          {now}
          mirrored={!isCurrent}
          heartbeats={lab.showHeartbeats}
          selected={isCurrent && lab.selection?.kind === "flight" ? lab.selection.id : null}
          marked={difference && {
            story: track.times.at(difference.position),
            at_us: difference.at_us,
          }}
          {fork}
          onpan={(time) => (pannedTo = time)}
          onpick={(arrow, time) => onpick(side, arrow, track.times.place(time).position)}
        />
      </div>
    </div>
  {/each}
</div>

<style>
  .sides {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 1px;
    background: var(--line);
  }

  .stacked {
    grid-template-columns: minmax(0, 1fr);
  }

  .side {
    background: var(--board);
  }

  header {
    display: grid;
    justify-items: start;
    padding: 0.25rem 0.875rem;
  }

  .title {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.125rem 0.5rem;
    max-width: 100%;
    font-size: 0.875rem;
    overflow-wrap: anywhere;
  }

  .title .chip {
    padding-block: 0;
  }

  .drawing {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    background: var(--board);
    box-shadow: 0 -1px 0 var(--hair);
  }
</style>
