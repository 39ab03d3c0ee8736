<!-- Says that the track labels only some actions: a short tick for each of the others, and their number. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { viewport } from "../../ui/breakpoints.svelte";

  type Props = { points: readonly { x: number; time: string; label: string }[]; count: number };
  let { points, count }: Props = $props();

  const LISTED_MAX = 12;

  const ticks = $derived(points.map(({ x }) => `M${x.toFixed(1)} 0v5`).join(""));
  const list = $derived.by(() => {
    const lines = points.slice(-LISTED_MAX).map(({ time, label }) => `${time} ${label}`);
    return [...(count > lines.length ? ["…"] : []), ...lines].join("\n");
  });
</script>

<svg><path d={ticks} /></svg>
<p class="muted" data-omitted title={list}>
  {viewport.phone ? `+${count}` : t("timeline.omitted", { count })}
</p>

<style>
  svg {
    position: absolute;
    top: calc(var(--band-top) + var(--band-height));
    left: 0;
    width: 100%;
    height: 5px;
    overflow: visible;
    stroke: var(--line);
  }

  p {
    position: absolute;
    bottom: 0;
    left: calc(100% + 0.5rem);
    font-weight: 500;
  }
</style>
