<!-- Partitions and blocked links, for as long as they last. `Lanes` writes their names on the bar. -->
<script lang="ts">
  import { enclosures } from "./partition-shapes";
  import { CUT_BAR_HEIGHT, type LaneLayout } from "./layout";
  import type { Plot } from "./plot";

  let { cuts, layout }: { cuts: Plot["cuts"]; layout: LaneLayout } = $props();
</script>

{#each cuts as period, index (index)}
  {const { left, right } = $derived(period)}
  <g data-cut>
    <rect class="bar" x={left} width={Math.max(1, right - left - 1)} height={CUT_BAR_HEIGHT} />
    {#each enclosures(period, layout) as { top, bottom } (top)}
      <rect class="side" x={left} y={top} width={right - left} height={bottom - top} />
      <path class="wall" d="M{left} {top}H{right}M{left} {bottom}H{right}" />
    {/each}
  </g>
{/each}

<style>
  .bar {
    fill: var(--groove);
  }

  .side {
    fill: var(--text);
    fill-opacity: 0.07;
  }

  .wall {
    fill: none;
    stroke: var(--text);
  }
</style>
