<!-- Packets, states, files and fields, each linked to a step that shows it. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import { addressOf, ENTRIES, GROUPS, INDEX, describeEntry } from "./entries";
  import Search from "./Search.svelte";
  import { matches } from "./texts";

  let query = $state("");
  const found = $derived(
    ENTRIES.filter((entry) => matches(query, entry.key, ...Object.values(describeEntry(entry)))),
  );
</script>

<Search bind:query found={found.length} all={ENTRIES.length} />
{#each GROUPS as group (group)}
  {@const entries = INDEX[group].filter((entry) => found.includes(entry))}
  {#if entries.length > 0}
    <section class="ref-card" style:--ref-first="18rem">
      <h2>{t(`index.${group}`)}</h2>
      <dl>
        {#each entries as entry (entry.key)}
          {@const { name, definition } = describeEntry(entry)}
          <div class="ref-row">
            <dt><a href={addressOf(entry)}>{name}</a></dt>
            <dd>{definition}</dd>
          </div>
        {/each}
      </dl>
    </section>
  {/if}
{/each}
