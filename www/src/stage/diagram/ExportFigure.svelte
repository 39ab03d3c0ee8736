<!-- The diagram from a step to the cursor, at the size that this range needs. It is for exports. -->
<script lang="ts">
  import type { LabView } from "../../engine/model/api";
  import { rem } from "../../ui/measure";
  import LaneHeads from "./LaneHeads.svelte";
  import Lanes from "./Lanes.svelte";
  import { figureLayout, hostsOf } from "./layout";
  import Legend from "./Legend.svelte";

  let { lab, from }: { lab: LabView; from: number } = $props();

  const track = $derived(
    lab.recording && { record: lab.recording.record, times: lab.recording.timeMap },
  );
</script>

{#if track}
  {const now = $derived(lab.displayNow)}
  {const { layout, scale, left, width } = $derived(
    figureLayout(hostsOf(track.record), track.times.at(from), now),
  )}
  <div class="figure" data-export="content" style:grid-template-columns="auto {rem(width)}">
    <LaneHeads {lab} {track} position={lab.position} {layout} narrow={false} />
    <Lanes
      {lab}
      {track}
      {layout}
      {scale}
      {left}
      seen={now}
      seenPosition={lab.position}
      {now}
      still
      folds={lab.recording?.timeMap.folds(now) ?? []}
    />
    <div class="footer"><Legend {lab} /></div>
  </div>
{/if}

<style>
  .figure {
    display: grid;
    width: max-content;
    background: var(--board);
  }

  .footer {
    grid-column: 1 / -1;
    padding: 0.375rem 1.375rem;
    border-top: 1px solid var(--hair);
  }
</style>
