<!-- Icons on the lanes for crashes, halts and violations. -->
<script lang="ts">
  import type { TimelineMark } from "../../engine/types";
  import { ICONS } from "../../ui/icons";
  import { MILESTONE_RADIUS, type Plot } from "./plot";

  type Props = { milestones: Plot["milestones"]; seen: number; seenPosition: number };
  let { milestones, seen, seenPosition }: Props = $props();

  const PATHS: Partial<Record<TimelineMark, string>> = {
    broken: ICONS.warning,
    halted: ICONS.error,
    crashed: ICONS.crash,
  };
</script>

{#each milestones as { mark, host, position, display_ms, center } (`${host} ${display_ms} ${mark}`)}
  {#if display_ms <= seen && position <= seenPosition}
    <g data-time={display_ms} transform="translate({center.x} {center.y})">
      <circle r={MILESTONE_RADIUS} />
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
    stroke: var(--danger);
  }

  path {
    fill: none;
    stroke: var(--danger);
    stroke-width: 2.4;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
