<!-- The labels under a scenario's track, each joined to its steps by a line. -->
<script lang="ts">
  import FaultGrip from "./FaultGrip.svelte";
  import type { LabeledPoint, PlacedLabel } from "./scenario-layout";

  type Point = LabeledPoint & {
    time: string;
    violation: boolean;
    position?: number;
    faultAt?: number | undefined;
  };
  type Props = {
    labels: readonly PlacedLabel<Point>[];
    /** The current step. The labels of later steps are paler. */
    position: number;
    /** True if the faults can be dragged. */
    hasGrips: boolean;
  };
  let { labels, position, hasGrips }: Props = $props();

  const isUpcoming = (point: Point): boolean => (point.position ?? 0) > position;
</script>

{#each labels as { points, text, left, room }, index (index)}
  {const upcoming = $derived(points.every(isUpcoming))}
  {const faultAt = $derived(points.find((point) => point.faultAt !== undefined)?.faultAt)}
  {#each points as point, index (index)}
    {const { x, required, violation } = $derived(point)}
    <i class={{ required, violation, upcoming: isUpcoming(point) }} style:left="{x}px"></i>
  {/each}
  {#if points.length > 1}
    {const first = $derived(points[0]?.x ?? 0)}
    {const last = $derived(points.at(-1)?.x ?? 0)}
    <i
      class={["bracket required", { upcoming }]}
      style:left="{first}px"
      style:width="{last - first}px"
    ></i>
  {/if}
  <span
    class={{
      required: points.some(({ required }) => required),
      violation: points.every(({ violation }) => violation),
      upcoming,
    }}
    title={points.map(({ time, label }) => `${time} ${label}`.trim()).join("\n")}
    style:left="{left}px"
    style:width="{room}px"
  >
    {#if hasGrips && faultAt !== undefined}<FaultGrip position={faultAt} {text} />{:else}{text}{/if}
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

  .upcoming {
    border-color: var(--line);
    color: var(--muted);
    font-weight: 400;
  }

  i.upcoming {
    opacity: 0.5;
  }
</style>
