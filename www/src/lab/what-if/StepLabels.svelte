<!-- The labels under the track of a sweep. -->
<script lang="ts">
  import { rem } from "../../ui/measure";
  import type { PlacedStepLabel } from "./moment-layout";

  let { labels }: { labels: readonly PlacedStepLabel[] } = $props();

  const ROW_HEIGHT = 18;

  const rowCount = $derived(labels.some(({ row }) => row > 0) ? 2 : 1);
</script>

<div class="labels" style:height={rem(rowCount * ROW_HEIGHT)}>
  {#each labels as { x, left, width, row, text, isBorder, isWrapped }, index (index)}
    <span
      class={{ border: isBorder, leftward: left < x, wrapped: isWrapped }}
      style:left={rem(left)}
      style:width={rem(width)}
      style:height="calc({rem((row + 1) * ROW_HEIGHT)} + var(--clearance))"
    >
      {text}
    </span>
  {/each}
</div>

<style>
  /* The labels begin below the handle. */
  .labels {
    --clearance: 0.5625rem;
    position: relative;
    padding-top: var(--clearance);
    font-size: var(--t-13);
    white-space: nowrap;
    box-sizing: content-box;
  }

  span {
    position: absolute;
    top: 0;
    display: flex;
    align-items: end;
    padding-inline: 0.3125rem;
    border-left: 1px solid var(--line);
    line-height: 1.125rem;
  }

  .border {
    border-left: 0.125rem solid var(--text);
    font-weight: 700;
    translate: -0.0625rem;
  }

  .wrapped {
    padding-right: 0;
    white-space: normal;
  }

  .leftward {
    justify-content: end;
    border-right: 0.125rem solid var(--text);
    border-left: 0;
    translate: 0.0625rem;
  }
</style>
