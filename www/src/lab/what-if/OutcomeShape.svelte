<!-- A value's symbol: full if every start time has the harm, half if some have, and else empty. -->
<script lang="ts">
  import type { Fill } from "./plot-layout";

  let { fill, isBroken = false }: { fill: Fill; isBroken?: boolean } = $props();
</script>

<svg viewBox="-9 -9 18 18" aria-hidden="true" data-fill={fill} class={{ "text-danger": isBroken }}>
  <circle r="7" />
  {#if fill === "some"}<path d="M-7 0A7 7 0 0 0 7 0Z" />{/if}
</svg>

<style>
  svg {
    flex: none;
    width: 1.125em;
    height: 1.125em;
    fill: currentcolor;
  }

  circle {
    stroke: currentcolor;
    stroke-width: 2;
  }

  svg:not([data-fill="all"]) circle {
    fill: var(--surface);
  }
</style>
