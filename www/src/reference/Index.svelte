<!-- Packets, states, files and fields, each with a link to its moment. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import { addressOf, ENTRIES, GROUPS, INDEX, wordsOfEntry } from "./entries";
  import Search from "./Search.svelte";
  import { matches } from "./texts";

  let sought = $state("");
  const found = $derived(ENTRIES.filter((entry) => matches(sought, entry.key, ...Object.values(wordsOfEntry(entry)))));
</script>

<Search bind:sought found={found.length} all={ENTRIES.length} />
{#each GROUPS as group (group)}
  {@const own = INDEX[group].filter((entry) => found.includes(entry))}
  {#if own.length > 0}
    <section class="ref-card" style:--ref-first="18rem">
      <h2>{t(`index.${group}`)}</h2>
      <dl>
        {#each own as entry (entry.key)}
          {@const { name, means } = wordsOfEntry(entry)}
          <div class="ref-row"><dt><a href={addressOf(entry)}>{name}</a></dt><dd>{means}</dd></div>
        {/each}
      </dl>
    </section>
  {/if}
{/each}
