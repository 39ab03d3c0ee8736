<!-- One line for each client that has met an outage or lost its connection. Harms come first. -->
<script lang="ts">
  import { harmsOf, type Picture } from "../../../engine/model/picture/picture";
  import { differenceOf } from "../../../i18n/differences";
  import { passageText } from "../../../i18n/ending";
  import { t } from "../../../i18n/t.svelte";
  import DifferenceLink from "../../../ui/DifferenceLink.svelte";

  let { scene }: { scene: Picture } = $props();

  const fates = $derived(scene.situation?.client_fates ?? []);
  const hasHarms = $derived(harmsOf(scene).length > 0);
</script>

{#if fates.length > 0}
  <details class="inspector-fold" open={!hasHarms}>
    <summary>{t("why.clients")}</summary>
    <ul class="plain-list">
      {#each fates as { host, statements } (host)}
        <li data-fate={host}>
          {passageText(scene, statements.slice(0, 1))}
          <span class="muted">{passageText(scene, statements.slice(1))}</span>
          <DifferenceLink difference={differenceOf(statements)} />
        </li>
      {/each}
    </ul>
  </details>
{/if}

<style>
  details {
    margin-top: 0.5rem;
  }

  li {
    padding-block: 0.1875rem;
  }
</style>
