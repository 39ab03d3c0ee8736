<!-- In the overview, bars on each lane show how many messages the host sends. -->
<script lang="ts">
  import type { Host, MessageFrame } from "../../engine/types";
  import { densityOf } from "../../engine/model/diagram/diagram-density";
  import type { Track } from "./layout";

  type Props = {
    track: Track;
    lanes: ReadonlyMap<Host, number>;
    from: number;
    to: number;
    scale: number;
    filter: (message: MessageFrame) => boolean;
  };
  let { track, lanes, from, to, scale, filter }: Props = $props();

  const BAR_SPACING = 6;

  const counts = $derived.by(() => {
    const count = Math.ceil(((to - from) * scale) / BAR_SPACING);
    return densityOf(track.record, track.times, { from, step: BAR_SPACING / scale, count }, filter);
  });

  function bar(count: number, index: number): string {
    const half = Math.min(12, 2 + 2 * Math.log2(1 + count));
    return count === 0 ? "" : `M${(index + 0.5) * BAR_SPACING} ${-half}V${half}`;
  }
</script>

{#each lanes as [host, y] (host)}
  <path transform="translate(0 {y})" d={(counts.get(host) ?? []).map(bar).join("")} />
{/each}

<style>
  path {
    stroke: var(--muted);
    stroke-width: 4;
  }
</style>
