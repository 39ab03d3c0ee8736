<!-- From far away: a bar on each host's line for what it sends. -->
<script lang="ts">
  import type { MessageFrame, Host } from "../core/types";
  import type { Times } from "../model/compare";
  import { densityOf } from "../model/density";
  import type { BranchRecord } from "../model/record";

  let { course, rows, from, to, scale, shows }: {
    course: { record: BranchRecord; times: Times };
    rows: ReadonlyMap<Host, number>;
    /** Story times, and pixels of a story millisecond. */
    from: number;
    to: number;
    scale: number;
    shows: (flight: MessageFrame) => boolean;
  } = $props();

  /** Pixels of a bar with its air. */
  const BAR = 6;

  const stretches = $derived({ from, step: BAR / scale, count: Math.ceil(((to - from) * scale) / BAR) });
  const sent = $derived(densityOf(course.record, course.times, stretches, shows));
  /** Twice as much is one step higher. */
  const heightOf = (count: number): number => Math.min(12, 2 + 2 * Math.log2(1 + count));
  const bars = (counts: readonly number[]): string =>
    counts.map((count, index) => (count === 0 ? "" : `M${(index + 0.5) * BAR} ${-heightOf(count)}V${heightOf(count)}`)).join("");
</script>

{#each rows as [host, y] (host)}
  <path class="bars" transform="translate(0 {y})" d={bars(sent.get(host) ?? [])} />
{/each}
<style>
  .bars { stroke: var(--muted); stroke-width: 4; }
</style>
