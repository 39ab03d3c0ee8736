<!-- The logs of all servers: columns of equal zxids, bands of epochs, the leader's window above and a rule behind what
     is committed. Scrolls sideways by itself and keeps its newest column in sight. -->
<script lang="ts">
  import type { ServerFrame, LogEntry } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { epochLook } from "../pieces/epoch";
  import Piece from "../pieces/Piece.svelte";
  import { server as serverPiece } from "../pieces/server";
  import { damagedTile, tile, type TileSize, tileSize } from "../pieces/tile";
  import { brings, isDamaged, isInSnapshot, isSyncing, type LogTable } from "./logs";
  import Role from "./Role.svelte";
  import { serverName, zxidText } from "./words";

  let { lab, table, size, picked = $bindable() }: {
    lab: LabApi; table: LogTable; size: TileSize;
    /** The record that is chosen. */
    picked: { sid: number; column: string } | null;
  } = $props();
  const FACE = { x: -29, y: -38, width: 62, height: 72 };
  const wide = $derived(size === "wide");
  const box = $derived.by(() => {
    const { width, height } = tileSize(size);
    return { x: -1, y: -1, width: width + 4, height: height + 8 };
  });
  const chosen = $derived(lab.selection?.kind === "server" ? lab.selection.sid : null);
  let region: HTMLElement;
  const newest = $derived(table.columns.at(-1));
  $effect(() => {
    void size;
    if (newest !== undefined) region.scrollLeft = region.scrollWidth;
  });

  function nameOf(server: ServerFrame, one: LogEntry): string {
    const { zxid, op, path, state } = one;
    const args = { zxid: zxidText(zxid) ?? "", op, state: isDamaged(server, one) ? t("record.damaged") : t(`pane.tile.${state}`) };
    return path === null ? t("pane.log.tile", args) : t("pane.log.tilePath", { ...args, path });
  }

  const flights = $derived(lab.picture?.flights.filter(({ lost }) => !lost) ?? []);

  /** Records are no stops for the Tab key: arrows go from one to the next, beginning with the newest. */
  function walk(event: KeyboardEvent): void {
    const [down, right] = { ArrowLeft: [0, -1], ArrowRight: [0, 1], ArrowUp: [-1, 0], ArrowDown: [1, 0] }[event.key] ?? [];
    if (down === undefined || right === undefined || event.shiftKey) return;
    event.preventDefault();
    const rows = [...region.querySelectorAll("tbody tr")].map((row) => [...row.querySelectorAll<HTMLElement>(".record")]).filter((row) => row.length > 0);
    const from = event.target as HTMLElement;
    const at = rows.findIndex((row) => row.includes(from));
    const row = rows[at === -1 ? 0 : at + down] ?? [];
    const to = at !== -1 && right !== 0 ? row[row.indexOf(from) + right] : row.find(({ dataset }) => dataset["column"] === from.dataset["column"]) ?? row.at(-1);
    to?.focus();
    to?.click();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (a region that scrolls must be reachable by keys) -->
<div class="region" class:wide onkeydown={walk} role="region" aria-label={t("pane.log.region")} tabindex="0" bind:this={region}>
  <table>
    <thead>
      <tr class="bands">
        <th scope="col"><span class="aside">{t("pane.log.server")}</span></th>
        {#if table.earlier}<th scope="col" class="earlier"><span class="aside">{t("pane.log.earlier")}</span></th>{/if}
        {#each table.bands as { epoch, span } (epoch)}
          <th scope="colgroup" colspan={span}>
            <span class="band" style:background="var(--{epochLook(epoch).fill})">
              {t(span === 1 && !wide ? "pane.log.epochShort" : "pane.log.epoch", { epoch: String(epoch) })}
            </span>
          </th>
        {/each}
      </tr>
      {#if table.window}
        <tr class="window" aria-hidden="true">
          <td></td>
          {#if table.earlier}<td></td>{/if}
          {#each table.columns as column, i (column)}
            <td>
              {#if i >= table.window.from && i <= table.window.to}
                <i class:first={i === table.window.from} class:last={i === table.window.to}></i>
              {/if}
            </td>
          {/each}
        </tr>
      {/if}
    </thead>
    <tbody>
      {#each table.rows as { server, tiles } (server.sid)}
        {@const role = server.up?.role ?? "Down"}
        <tr class:chosen={chosen === server.sid} class:syncing={isSyncing(server)}>
          <th scope="row">
            <button type="button" aria-pressed={chosen === server.sid} onclick={() => lab.select({ kind: "server", sid: server.sid })}>
              <Piece piece={serverPiece({ sid: server.sid, role, r: 24 })} box={FACE} scale={wide ? 0.8 : 0.66} label={serverName(server.sid)} />
              <small class:aside={!wide}><Role {role} />{#if server.up}<br />{t(`stage.phase.${server.up.phase}`)}{/if}</small>
            </button>
            {#if server.up}<small class="current" title="currentEpoch">{t("pane.log.epoch", { epoch: String(server.up.epochs.current) })}</small>{/if}
          </th>
          {#if table.earlier}
            <td class="earlier">{#if server.earlier > 0}{t("pane.log.earlierCount", { count: server.earlier })}{/if}</td>
          {/if}
          {#each tiles as one, i (table.columns[i])}
            {@const column = table.columns[i] ?? ""}
            <td class:rule={i === table.committed} data-about={one && `tile ${server.sid} ${one.zxid.epoch} ${one.zxid.counter}`}>
              {#if one}
                <button
                  type="button" class="record" tabindex="-1" data-column={column} aria-pressed={picked?.sid === server.sid && picked.column === column}
                  onclick={() => { picked = { sid: server.sid, column }; }}
                ><Piece piece={(isDamaged(server, one) ? damagedTile : tile)(one, size)} {box} label={nameOf(server, one)} /></button>
              {:else if flights.some(({ flight }) => brings(flight, server.sid, column))}
                <span class="coming" style:height="{tileSize(size).height / 16}rem"><b>{column.slice(1)}</b> <span class:aside={!wide}>{t("record.coming")}</span></span>
              {:else if isInSnapshot(tiles, i)}
                <i class="within" title={t("pane.tile.snapshot")}></i><span class="aside">{t("pane.tile.snapshot")}</span>
              {:else}
                <span class="aside">{t("pane.log.noEntry")}</span>
              {/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .region { overflow-x: auto; scroll-padding-inline-start: 48px; padding: 2px 0 10px; border-radius: var(--r-s); }
  table { border-collapse: separate; border-spacing: 0; }
  .bands th { padding: 0 2px 4px; text-align: center; }
  .band {
    display: block; padding: 1px 4px; border-radius: var(--r-s); color: var(--cell-ink); font-size: var(--t-12);
    font-weight: 750; line-height: 1.5; white-space: nowrap;
  }
  .window td { height: 9px; padding: 0; }
  .window i { display: block; height: 7px; border-top: 2.5px solid var(--leading); }
  .window i.first { margin-inline-start: 3px; border-inline-start: 2.5px solid var(--leading); }
  .window i.last { margin-inline-end: 3px; border-inline-end: 2.5px solid var(--leading); }
  tbody th {
    position: sticky; z-index: 1; inset-inline-start: 0; padding: 2px 2px 2px 0; border-top: 1px solid var(--hair);
    background: var(--surface); text-align: start; white-space: nowrap;
  }
  thead tr > :first-child { position: sticky; z-index: 1; inset-inline-start: 0; background: var(--surface); }
  tbody td { position: relative; padding: 4px 1px 1px 3px; border-top: 1px solid var(--hair); line-height: 0; }
  tbody td.rule { border-inline-end: 2.5px dotted var(--ok); }
  .within { position: absolute; inset: 50% 0 auto; height: 0; border-top: 4px dotted var(--line); transform: translateY(-50%); }
  .record { padding: 0; border: 0; border-radius: 9px; background: none; line-height: 0; cursor: pointer; }
  .record[aria-pressed="true"] { outline: 2.5px solid var(--text); outline-offset: -1px; }
  .coming {
    display: grid; place-content: center; margin: 0 3px 6px 1px; border: 1.5px dashed var(--line); border-radius: 7px; color: var(--muted);
    font-size: var(--t-12); line-height: 1.4; text-align: center;
  }
  .wide { scroll-padding-inline-start: 11rem; }
  .wide tbody td { padding: 8px 3px 3px 5px; }
  .syncing > * { background: var(--spot); }
  .chosen > * { background: var(--sel); }
  th button {
    display: flex; align-items: center; padding: 0; border: 1.5px solid transparent; border-radius: var(--r-s); background: none;
    text-align: start; cursor: pointer;
  }
  th button:hover { border-color: var(--line); background: var(--raised); }
  th button[aria-pressed="true"] { border-color: var(--text); }
  th small { margin-inline: 6px; color: var(--muted); font-weight: 400; font-size: var(--t-12); }
  td.earlier { padding-inline-end: 8px; color: var(--muted); font-size: var(--t-12); line-height: 1.3; white-space: nowrap; }
  @media (pointer: coarse) { th button { min-width: 44px; min-height: 44px; } }
  .current { display: block; color: var(--muted); font-size: var(--t-12); font-weight: 500; line-height: 1.2; text-align: start; white-space: nowrap; }
</style>
