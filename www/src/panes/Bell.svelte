<!-- The sign of a watch: filled while it waits, swung and hollow once it has fired. -->
<script lang="ts">
  import { BELL } from "../pieces/outlines";

  let { fired = false }: { fired?: boolean } = $props();
</script>

<svg viewBox="-9 -8 18 16" class:fired aria-hidden="true">
  <g transform={fired ? "rotate(18)" : undefined}><path d={BELL} /><circle cy="5" r="1.5" /></g>
  {#if fired}<path d="M-6 -6q-2 2 -2 4M7 -4q1.400 2 1 4" />{/if}
</svg>

<style>
  svg { display: inline-block; flex: none; width: 1.125rem; height: 1rem; fill: var(--m-client); vertical-align: -0.2em; }
  .fired { fill: none; stroke: var(--m-client); stroke-width: 1.3; stroke-linecap: round; }
</style>
