<!-- Marks the time in which a harm lasted that is not an outage, such as two holders of one lock. -->
<script lang="ts">
  import type { HarmSpan } from "../../engine/model/playback/timeline-range.svelte";
  import { isKey, t } from "../../i18n/t.svelte";
  import { type Measure, placeBands } from "./label-layout";
  import { formatDuration } from "./phase-and-outage-labels";
  import type { TrackScale } from "./track-scale";

  type Props = { harms: readonly HarmSpan[]; scale: TrackScale; measure: Measure; slim: boolean };
  let { harms, scale, measure, slim }: Props = $props();

  const PADDING_PX = 8;

  const bands = $derived(
    harms.flatMap(({ kind, from, to }) => {
      const key = `timeline.harm.${kind}` as const;
      if (!isKey(key)) return [];
      const title = `${t(key)} · ${formatDuration(to.at_us - from.at_us)}`;
      const labels = slim ? [] : [title, t(key)];
      return {
        left: scale.xOf(from.display_ms),
        right: scale.xOf(to.display_ms),
        labels,
        data: title,
      };
    }),
  );
</script>

{#each placeBands(bands, measure, PADDING_PX) as { left, right, label, data }, index (index)}
  <div
    class="text-alert"
    data-harm
    title={data}
    style:left="{left}px"
    style:width="{right - left}px"
  >
    {label}
  </div>
{/each}

<style>
  div {
    position: absolute;
    top: var(--band-top);
    display: grid;
    place-content: center;
    height: var(--band-height);
    border: 0.125rem solid;
    border-radius: var(--band-radius);
    background: var(--danger-bg);
  }
</style>
