<!-- A harm's measurement in a rerun, and whether a rule of Zablab's own has acted in that. -->
<script lang="ts">
  import type { Comparison } from "../../../engine/types";
  import type { Scene } from "../../../i18n/caption";
  import { differenceOf } from "../../../i18n/differences";
  import { phraseText } from "../../../i18n/phrase";
  import DifferenceLink from "../../../ui/DifferenceLink.svelte";

  let { scene, comparison }: { scene: Scene; comparison: Comparison | null } = $props();
</script>

{#if comparison}
  <p data-comparison>
    {phraseText(scene, comparison.text)}
    <DifferenceLink difference={differenceOf([], comparison.departures)} />
  </p>
{/if}
