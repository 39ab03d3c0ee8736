<!-- The logs of all servers aligned by zxid, the picked entry, and how each learner was synchronized. -->
<script lang="ts">
  import { formatZxid } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import type { LabApi } from "../../model/api";
  import LogTile from "../../pieces/LogTile.svelte";
  import { serverName } from "../names";
  import EntrySummary from "./EntrySummary.svelte";
  import LogGrid, { type Cell } from "./LogGrid.svelte";
  import { corruptAction, logTable, syncsAt } from "./logs";
  import SyncReason from "./SyncReason.svelte";
  import { truncatedAt } from "./truncated";
  import UncommittedNote from "./UncommittedNote.svelte";

  let { lab }: { lab: LabApi } = $props();

  const STATES = [
    "memory",
    "disk",
    "acked",
    "committed",
    "applied",
    "snapshot",
    "truncated",
    "torn",
  ] as const;
  const EXAMPLE = { epoch: 1, counter: 2 };

  let picked = $state.raw<Cell | null>(null);
  let showLegend = $state(false);

  const position = $derived(lab.cursor.position);
  const servers = $derived(lab.picture?.servers ?? []);
  const table = $derived(logTable(servers, truncatedAt(lab, position)));
  const syncs = $derived(syncsAt(lab, position));
  const row = $derived(table.rows.find(({ server }) => server.sid === picked?.sid));
  const entry = $derived(picked && row?.entries[table.columns.indexOf(picked.column)]);
</script>

{#if table.columns.length === 0}
  <p class="muted">{t("inspector.log.allEmpty")}</p>
{:else}
  <LogGrid {lab} {table} bind:picked />
  <ul class="key inspector-note">
    {#if table.committed !== -1}
      <li>
        <i class="committed"></i>{t("inspector.log.committed", {
          zxid: table.columns[table.committed] ?? "",
        })}
      </li>
    {/if}
    {#if table.committedLog}
      {@const { sid, from, to } = table.committedLog}
      <li>
        <i class="bracket"></i>{t("inspector.log.committedLog", {
          server: serverName(sid),
          from,
          to,
        })}
      </li>
    {/if}
  </ul>
  {#if row && entry}
    {@const action = corruptAction(row.server, entry)}
    {@const server = serverName(row.server.sid)}
    <div class="inspector-card" data-entry>
      <b>{t("inspector.log.entryOn", { zxid: formatZxid(entry.zxid), server })}</b>
      <EntrySummary server={row.server} {entry} />
      {#if "line" in action}
        <div>
          <button type="button" class="button" onclick={() => lab.act(action.line)}>
            {t("inspector.corrupt")}
          </button>
        </div>
      {/if}
      <p class="inspector-note" aria-live="polite">
        {t(`inspector.corrupt.${"reason" in action ? action.reason : "hint"}`, { server })}
      </p>
    </div>
  {/if}
  {#each syncs as sync (sync.learner)}<SyncReason {lab} {sync} />{/each}
  <UncommittedNote {servers} />
  <button
    type="button"
    class="inspector-link"
    aria-expanded={showLegend}
    onclick={() => (showLegend = !showLegend)}
  >
    {t("inspector.log.legend")}
  </button>
  {#if showLegend}
    <p class="inspector-note">{t("inspector.log.pick")}</p>
    <ul class="legend inspector-note">
      {#each STATES as state (state)}
        <li><LogTile zxid={EXAMPLE} {state} />{t(`inspector.entry.${state}`)}</li>
      {/each}
    </ul>
  {/if}
{/if}

<style>
  ul {
    display: grid;
    gap: 0.25rem 0.625rem;
    padding: 0;
    list-style: none;
  }

  li {
    display: flex;
    align-items: center;
    gap: 0.5rem;
  }

  .legend {
    grid-template-columns: repeat(auto-fill, minmax(8.25rem, 1fr));
  }

  i {
    flex: none;
    width: 1rem;
  }

  .committed {
    height: 0.875rem;
    border-inline-start: 0.125rem dotted var(--ok);
    translate: 0.4375rem;
  }

  .bracket {
    height: 0.375rem;
    border: 0.125rem solid var(--leading);
    border-bottom: 0;
  }
</style>
