<!-- The labels under a scenario's track, each joined to its steps by a line. -->
<script lang="ts">
  import type { Measure } from "./label-layout";
  import { type LabeledPoint, placeLabels } from "./scenario-layout";

  type Props = {
    points: readonly (LabeledPoint & { time: string; violation: boolean })[];
    width: number;
    measure: Measure;
    padding: number;
  };
  let { points, width, measure, padding }: Props = $props();

  const labels = $derived(placeLabels(points, { width, measure, padding }));
</script>

{#each labels as { points, text, left, room }, index (index)}
  {#each points as { x, required, violation }, index (index)}
    <i class:required class:violation style:left="{x}px"></i>
  {/each}
  {#if points.length > 1}
    {@const first = points[0]?.x ?? 0}
    {@const last = points.at(-1)?.x ?? 0}
    <i class="bracket required" style:left="{first}px" style:width="{last - first}px"></i>
  {/if}
  <span
    class:required={points.some(({ required }) => required)}
    class:violation={points.every(({ violation }) => violation)}
    title={points.map(({ time, label }) => `${time} ${label}`.trim()).join("\n")}
    style:left="{left}px"
    style:width="{room}px"
  >
    {text}
  </span>
{/each}

<style>
  i,
  span {
    position: absolute;
    color: var(--muted);
  }

  i {
    top: calc(var(--band-top) + var(--band-height));
    bottom: 0.9375rem;
    border-left: 1px solid var(--line);
  }

  .bracket {
    border-bottom: 1px solid;
    border-left: 0;
  }

  span {
    bottom: 0;
    overflow: hidden;
    font-weight: 500;
    text-align: center;
    text-overflow: ellipsis;
  }

  .required {
    border-color: currentcolor;
    color: var(--text);
    font-weight: 700;
  }

  .violation {
    color: var(--danger);
  }
</style>
