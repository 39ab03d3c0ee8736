<!-- One server's transaction log, newest first, including the entries that it last truncated. -->
<script lang="ts">
  import type { ServerFrame } from "../../core/types";
  import { formatZxid } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import type { LabApi } from "../../model/api";
  import EntrySummary from "./EntrySummary.svelte";
  import { logTable } from "./logs";
  import { truncatedAt } from "./truncated";
  import UncommittedNote from "./UncommittedNote.svelte";

  let { lab, server }: { lab: LabApi; server: ServerFrame } = $props();

  const NEWEST = 5;
  let showAll = $state(false);

  const position = $derived(lab.cursor.position);
  const row = $derived(logTable([server], truncatedAt(lab, position)).rows[0]);
  const entries = $derived(row?.entries.filter((entry) => entry !== null).reverse() ?? []);
  const shown = $derived(showAll ? entries : entries.slice(0, NEWEST));
</script>

{#if entries.length === 0}
  <p class="muted">{t("inspector.log.empty")}</p>
{:else}
  <ol>
    {#each shown as entry (formatZxid(entry.zxid))}
      <li><EntrySummary {server} {entry} /></li>
    {/each}
  </ol>
{/if}
{#if shown.length === entries.length && server.earlier > 0}
  <p class="inspector-note">{t("inspector.log.omitted", { count: server.earlier })}</p>
{/if}
{#if entries.length > NEWEST}
  <button type="button" class="inspector-link" onclick={() => (showAll = !showAll)}>
    {showAll
      ? t("inspector.showFewer")
      : t("inspector.showMore", { count: entries.length - NEWEST })}
  </button>
{/if}
<UncommittedNote servers={[server]} />

<style>
  ol {
    padding: 0;
    list-style: none;
  }

  li {
    padding-block: 0.4375rem;
    border-top: 1px solid var(--hair);
  }

  li:last-child {
    padding-bottom: 0;
  }
</style>
