<!-- Packets, states, files and fields, each linked to a step that shows it. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import { addressOf, describeEntry, GROUPS, INDEX } from "./index-entries";
</script>

{#each GROUPS as group (group)}
  <section class="ref-card" style:--ref-first="18rem">
    <h2>{t(`index.${group}`)}</h2>
    <dl>
      {#each INDEX[group] as entry (entry.key)}
        {const { name, definition } = $derived(describeEntry(entry))}
        <div class="ref-row">
          <dt><a href={addressOf(entry)}>{name}</a></dt>
          <dd>{definition}</dd>
        </div>
      {/each}
    </dl>
  </section>
{/each}
