<!-- Icons on the lanes for elections, crashes and violations, and for commits in the overview. -->
<script lang="ts">
  import type { Host, TimelineMark } from "../core/types";
  import { signsOf } from "../model/density";
  import { ICONS } from "../ui/icons";
  import type { Track } from "./layout";
  import type { Zoom } from "./zoom.svelte";

  type Props = {
    track: Track;
    lanes: ReadonlyMap<Host, number>;
    from: number;
    to: number;
    seen: number;
    zoom: Zoom;
    xOf: (time: number) => number;
  };
  let { track, lanes, from, to, seen, zoom, xOf }: Props = $props();

  const SPACING = 22;
  const PATHS: Partial<Record<TimelineMark, string>> = {
    broken: ICONS.warning,
    halted: ICONS.error,
    crashed: ICONS.crash,
    elected: ICONS.crown,
    committed: ICONS.check,
  };

  /** Outside the overview, an icon makes room for the arrow that starts in the same step. */
  const offset = $derived(zoom.isOverview ? { x: 0, y: 0 } : { x: -16, y: -4 });
  const milestones = $derived(
    signsOf(track.record, track.times, from, to, SPACING / zoom.scale).filter(
      ({ host, mark }) => lanes.has(host) && (zoom.isOverview || mark !== "committed"),
    ),
  );
</script>

{#each milestones as { mark, host, story } (`${host} ${story} ${mark}`)}
  {#if story <= seen}
    <g
      class:danger={mark === "broken" || mark === "crashed" || mark === "halted"}
      data-time={story}
      transform="translate({xOf(story) + offset.x} {(lanes.get(host) ?? 0) + offset.y})"
    >
      <circle r="9.5" />
      <path transform="translate(-7 -7.5) scale(0.7)" d={PATHS[mark]} />
    </g>
  {/if}
{/each}

<style>
  g {
    cursor: pointer;
  }

  circle {
    fill: var(--surface);
    stroke: var(--line);
  }

  path {
    fill: none;
    stroke: var(--text);
    stroke-width: 2.4;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .danger path,
  .danger circle {
    stroke: var(--danger);
  }
</style>
