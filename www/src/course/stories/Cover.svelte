<!-- The picture of a card. The card's title names it, so assistive technology skips it. -->
<script lang="ts">
  import { currentLanguage } from "../../i18n/t.svelte";
  import Marks from "../../stage/pieces/Marks.svelte";
  import { COVER } from "./cards";
  import { loadCovers } from "./load-covers";

  /** `index` chooses among the scenario's cover screens. */
  let { scenario, index = 0 }: { scenario: string; index?: number } = $props();
</script>

<svg viewBox="0 0 {COVER.width} {COVER.height}" aria-hidden="true">
  <!-- If the download fails, the card still works without its picture. -->
  {#await loadCovers(scenario).catch(() => undefined) then covers}
    <Marks marks={covers?.[currentLanguage()][index] ?? []} />
  {/await}
</svg>

<style>
  svg {
    width: 100%;
    background: var(--board);
  }
</style>
