<!-- A list of stories as small cards. It leaves out the scenarios that are not stories. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { storyCardOf } from "./story-cards";
  import StoryCard from "./StoryCard.svelte";

  let { ids }: { ids: readonly string[] } = $props();

  const cards = $derived(ids.flatMap((id) => storyCardOf(id) ?? []));
</script>

{#if cards.length > 0}
  <ul class="plain-list" aria-label={t("nav.stories")}>
    {#each cards as card (card)}
      <li><StoryCard {card} small /></li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(19rem, 100%), 1fr));
    gap: 0.5rem;
  }
</style>
