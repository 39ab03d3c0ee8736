<!-- The logs of all servers side by side, and what each kind of tile means. -->
<script lang="ts">
  import type { LogEntry } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import Piece from "../pieces/Piece.svelte";
  import { tile, tileSize } from "../pieces/tile";
  import { cutOff } from "./cut-off";
  import { logTable } from "./logs";
  import LogRecord from "./LogRecord.svelte";
  import LogTable from "./LogTable.svelte";
  import "./panes.css";
  import Syncs from "./Syncs.svelte";
  import Uncommitted from "./Uncommitted.svelte";

  let { lab }: { lab: LabApi } = $props();
  /** From this width on the tiles are large. */
  const WIDE = 620;
  const STATES: LogEntry["state"][] = ["memory", "disk", "acked", "committed", "applied", "snapshot", "truncated", "torn"];
  const EXAMPLE = { epoch: 1, counter: 2 };
  let width = $state(0);
  const size = $derived(width >= WIDE ? "wide" as const : "standard" as const);
  /** As high as most tiles are, so that their words stand beside their middle. */
  const box = { x: -1, y: -3, width: tileSize("standard").width + 6, height: tileSize("standard").height + 8 };
  const servers = $derived(lab.picture?.servers ?? []);
  const position = $derived(lab.cursor.position);
  const table = $derived(logTable(servers, cutOff(lab, position)));
  let widened = $state(false);
  let picked = $state.raw<{ sid: number; column: string } | null>(null);
  const row = $derived(table.rows.find(({ server }) => server.sid === picked?.sid));
  const record = $derived(picked && row?.tiles[table.columns.indexOf(picked.column)]);
</script>

<section class="pane-body" aria-label={t("pane.log")} data-widened={widened ? "" : undefined} bind:clientWidth={width}>
  <div class="pane-line">
    <h2>{t("pane.log.title")}</h2>
    <button type="button" class="button widen" onclick={() => { widened = !widened; }}>{t(widened ? "inspector.narrow" : "inspector.widen")}</button>
  </div>
  {#if servers.length === 0}
    <p class="pane-empty">{t("pane.log.nothing")}</p>
  {:else if table.columns.length === 0}
    <p class="pane-empty">{t("pane.log.empty")}</p>
  {:else}
    <LogTable {lab} {table} {size} bind:picked />
    <ul class="lines">
      {#if table.committed !== -1}
        <li><i class="rule"></i>{t("pane.log.committed", { zxid: table.columns[table.committed] ?? "" })}</li>
      {/if}
      {#if table.window}
        <li><i class="window"></i>{t("pane.log.window", { server: table.window.server, ...table.window.words })}</li>
      {/if}
    </ul>
    {#if row && record}<LogRecord {lab} server={row.server} tile={record} />{:else}<p class="muted">{t("record.pick")}</p>{/if}
    <Syncs {lab} />
    <Uncommitted {servers} />
  {/if}
  <div class="pane-section">
    <h3>{t("pane.log.legend")}</h3>
    <ul class="legend">
      {#each STATES as state (state)}
        <li><Piece piece={tile({ zxid: EXAMPLE, op: "set", state })} {box} /> {t(`pane.tile.${state}`)}</li>
      {/each}
    </ul>
  </div>
</section>

<style>
  ul { margin: 0; padding: 0; list-style: none; font-size: var(--t-12); line-height: 1.4; }
  .lines { display: flex; flex-wrap: wrap; gap: 6px 24px; font-weight: 650; }
  .lines li { display: flex; align-items: center; gap: 10px; }
  .lines i { flex: none; width: 20px; }
  .rule { height: 16px; border-inline-start: 2.5px dotted var(--ok); margin-inline-start: 9px; margin-inline-end: -9px; }
  .window { height: 7px; border: 2.5px solid var(--leading); border-bottom: 0; }
  .legend { display: grid; grid-template-columns: repeat(auto-fill, minmax(136px, 1fr)); gap: 4px 10px; }
  .legend li { display: flex; align-items: center; gap: 6px; }
  /* Only beside a wide stage is there room to take. */
  @media (width < 80em) { .widen { display: none; } }
</style>
