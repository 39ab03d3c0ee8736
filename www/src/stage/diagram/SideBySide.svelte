<!-- Two runs on a common time axis. Both show the same window, and their hosts at the same time. -->
<script lang="ts" module>
  import type { Difference } from "../../engine/model/reruns/comparison";
  import type { Track } from "./layout";

  /** The first side is the lab's current branch. */
  export type Side = {
    name: string;
    track: Track;
    /** The step that is in effect at the cursor. */
    position: number;
    difference: Difference | null;
  };
</script>

<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { Fold, LabView } from "../../engine/model/api";
  import type { Selection } from "../../engine/model/picture/picture";
  import { type Arrow, nearestSending } from "../../engine/model/diagram/diagram-span";
  import { measure, type Size, UNMEASURED } from "../../ui/measure";
  import LaneHeads from "./LaneHeads.svelte";
  import Lanes from "./Lanes.svelte";
  import { AXIS_HEIGHT, hostsOf, layoutLanes, NARROW_WIDTH } from "./layout";
  import { formatTime } from "./names";
  import type { Zoom } from "./zoom.svelte";

  type Props = {
    lab: LabView;
    sides: readonly Side[];
    /** The cursor, and the end of what is drawn, on the common axis. */
    now: number;
    seen: number;
    folds: readonly Fold[];
    room: Pick<Size, "width" | "height">;
    zoom: Zoom;
    onselect: (selection: Selection) => void;
    /** A click on a message of the current branch. */
    onmessage: (arrow: Arrow) => void;
    onseek: (time: number) => void;
    ongo: (side: number, position: number) => void;
  };
  let { lab, sides, now, seen, folds, room, zoom, onselect, onmessage, onseek, ongo }: Props =
    $props();

  /** The position of the cursor, as a share of the width. */
  const CURSOR_SHARE = 0.72;
  /** The sides are stacked if each has this height for its header and for every lane. */
  const STACKED = { header: 26, lane: 40 };
  const TWO_COLUMNS_WIDTH = 700;

  const hosts = $derived([...new Set(sides.flatMap(({ track }) => hostsOf(track.record)))]);
  const isStacked = $derived(
    room.width < TWO_COLUMNS_WIDTH ||
      room.height / 2 >= STACKED.header + hosts.length * STACKED.lane + AXIS_HEIGHT,
  );
  let header = $state.raw(UNMEASURED);
  const lanesHeight = $derived(Math.floor(room.height / (isStacked ? 2 : 1)) - header.height - 2);
  /** A string, so that the lanes are not laid out again at every step. */
  const hostList = $derived(hosts.join(" "));
  const layout = $derived(layoutLanes(hostList.split(" "), lanesHeight));
  const narrow = $derived(room.width / (isStacked ? 1 : 2) < NARROW_WIDTH);

  let width = $state(0);
  const cursorOffset = $derived(Math.round(width * CURSOR_SHARE) / zoom.scale);
  const left = $derived(now - cursorOffset);
  /** For each side without messages in the window, the step that sends the closest one. */
  const elsewhere = $derived(
    sides.map(({ track: { record, times } }) => {
      const right = Math.min(seen, left + width / zoom.scale);
      return nearestSending(record, times, { from: left, to: right, seen }, lab.showHeartbeats);
    }),
  );
</script>

<div class={["sides", { stacked: isStacked }]}>
  {#each sides as { name, track, position, difference }, index (index)}
    {const sending = $derived(elsewhere[index] ?? null)}
    <div class="side" role="group" aria-label={name}>
      <header {@attach measure((size) => (header = size))}>
        <bdi>{name}</bdi>
        {#if sending !== null}
          <button data-export="skip" onclick={() => ongo(index, sending)}>
            {t("diagram.compare.nearest", {
              time: formatTime(track.record.frame(sending)?.at_us ?? 0),
            })}
          </button>
        {/if}
      </header>
      <div class="drawing">
        <LaneHeads {lab} {track} {position} {layout} {narrow} {onselect} />
        <Lanes
          {lab}
          {track}
          {layout}
          scale={zoom.scale}
          {left}
          bind:width
          {seen}
          {now}
          still={!lab.playing}
          {folds}
          selected={index === 0 && lab.selection?.kind === "flight" ? lab.selection.id : null}
          marked={
            difference && {
              display_ms: track.times.at(difference.position),
              at_us: difference.at_us,
            }
          }
          {onseek}
          onzoom={(event) => zoom.handleWheel(event)}
          onpick={(arrow, time) => {
            if (!arrow) onseek(time);
            else if (index === 0) onmessage(arrow);
            else ongo(index, arrow.sent);
          }}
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
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 0.5rem;
    height: 1.625rem;
    padding: 0 0.875rem;
    font-size: var(--t-13);
    white-space: nowrap;
  }

  bdi {
    overflow: hidden;
    font-weight: 700;
    text-overflow: ellipsis;
  }

  button {
    height: 100%;
    padding: 0;
    border: 0;
    background: none;
    color: var(--link);
    font-size: var(--t-12);
    text-decoration: underline;
    text-underline-offset: 0.1875rem;
    cursor: pointer;
  }

  .drawing {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    background: var(--board);
    box-shadow: 0 -1px 0 var(--hair);
  }

  @media (pointer: coarse) {
    header {
      height: 2.75rem;
    }
  }
</style>
