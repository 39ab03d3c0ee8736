<!-- The aligned logs. The grid scrolls sideways and keeps the newest column in view. -->
<script lang="ts" module>
  export type Cell = { sid: number; column: string };
</script>

<script lang="ts">
  import type { LogEntry, ServerFrame, Zxid } from "../../core/types";
  import { formatZxid } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import type { LabApi } from "../../model/api";
  import Piece from "../../pieces/Piece.svelte";
  import ServerPiece from "../../pieces/ServerPiece.svelte";
  import { logTile, type TileState, tileWidth } from "../../pieces/tile";
  import { remInPixels } from "../../ui/viewport.svelte";
  import { formatOperation, isDamaged } from "../../logs/entries";
  import { serverName } from "../names";
  import { hasModifier } from "../navigation";
  import { cellKey, cellOf, isInSnapshot, isSyncing, type LogTable } from "./logs";

  let {
    lab,
    table,
    picked = $bindable(),
  }: { lab: LabApi; table: LogTable; picked: Cell | null } = $props();

  /** The widths of a row header and a column at full size, in rem. */
  const HEADER_WIDTH = 3.5;
  const COLUMN_WIDTH = 3.4;

  let region: HTMLElement;
  let width = $state(0);
  const compact = $derived(
    width > 0 && width / remInPixels() < HEADER_WIDTH + COLUMN_WIDTH * table.columns.length,
  );
  const selectedSid = $derived(lab.selection?.kind === "server" ? lab.selection.sid : null);
  const newest = $derived(table.columns.at(-1));
  // A string changes only with its content, whereas `flights` is new in every animation frame.
  const arrivingKeys = $derived(
    lab.picture?.flights
      .flatMap(({ flight, lost }) => (lost ? [] : (cellOf(flight) ?? [])))
      .join() ?? "",
  );
  const arriving = $derived(new Set(arrivingKeys.split(",")));

  $effect(() => {
    void compact;
    if (newest !== undefined) region.scrollLeft = region.scrollWidth;
  });

  function tileOf(zxid: Zxid, state: TileState): ReturnType<typeof logTile> {
    const options = compact
      ? { size: 12, height: 26, width: Math.max(37, tileWidth(zxid, 12)) }
      : {};
    return logTile(zxid, state, options);
  }

  function labelOf(server: ServerFrame, entry: LogEntry): string {
    const state = t(`inspector.entry.${isDamaged(server, entry) ? "damaged" : entry.state}`);
    return `${formatZxid(entry.zxid)} ${formatOperation(entry)}: ${state}`;
  }

  /** The grid is one tab stop. The arrow keys pick an entry, starting with the newest. */
  function onkeydown(event: KeyboardEvent): void {
    const [down, right] =
      { ArrowLeft: [0, -1], ArrowRight: [0, 1], ArrowUp: [-1, 0], ArrowDown: [1, 0] }[event.key] ??
      [];
    if (down === undefined || right === undefined || hasModifier(event)) return;
    event.preventDefault();
    event.stopPropagation();
    const rows = [...region.querySelectorAll("tbody tr")]
      .map((row) => [...row.querySelectorAll<HTMLElement>("[data-column]")])
      .filter((row) => row.length > 0);
    const from = event.target as HTMLElement;
    const index = rows.findIndex((row) => row.includes(from));
    const row = rows[index === -1 ? 0 : index + down] ?? [];
    const sameColumn = row.find(({ dataset }) => dataset["column"] === from.dataset["column"]);
    const to =
      index !== -1 && right !== 0 ? row[row.indexOf(from) + right] : (sameColumn ?? row.at(-1));
    to?.focus();
    to?.click();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (it scrolls, and handles the keys of its entries) -->
<div
  class="region"
  class:compact
  bind:clientWidth={width}
  role="region"
  aria-label={t("inspector.log.grid")}
  tabindex="0"
  {onkeydown}
  bind:this={region}
>
  <table>
    {#if table.committedLog}
      {@const { firstColumn, lastColumn } = table.committedLog}
      <thead aria-hidden="true">
        <tr>
          <td class="corner"></td>
          {#if table.hasEarlier}<td></td>{/if}
          {#if firstColumn > 0}<td colspan={firstColumn}></td>{/if}
          <td colspan={lastColumn - firstColumn + 1}><i class="bracket"></i></td>
        </tr>
      </thead>
    {/if}
    <tbody>
      {#each table.rows as { server, entries } (server.sid)}
        {@const { sid } = server}
        <tr class:selected={selectedSid === sid} class:syncing={isSyncing(server)}>
          <th scope="row">
            <button
              type="button"
              class="server"
              onclick={() => lab.select({ kind: "server", sid })}
            >
              <ServerPiece {server} scale={0.6} />
              <span class="visually-hidden">
                {serverName(sid)}
                {server.up?.role.toUpperCase() ?? t("inspector.slot.down")}
              </span>
              {#if server.current_epoch !== undefined}<small class:visually-hidden={compact}>
                  {t("inspector.epoch", { epoch: String(server.current_epoch) })}
                </small>{/if}
            </button>
          </th>
          {#if table.hasEarlier}
            <td class="earlier">
              {#if server.earlier > 0}{t("inspector.log.earlier", { count: server.earlier })}{/if}
            </td>
          {/if}
          {#each table.columns as column, index (column)}
            {@const entry = entries[index]}
            <td class:committed={index === table.committed}>
              {#if entry}
                <!-- Each step brings new entry objects. Deriving from their values redraws only changed tiles. -->
                {@const epoch = entry.zxid.epoch}
                {@const counter = entry.zxid.counter}
                {@const state = isDamaged(server, entry) ? "damaged" : entry.state}
                <button
                  type="button"
                  class="entry"
                  tabindex="-1"
                  data-column={column}
                  aria-label={labelOf(server, entry)}
                  aria-pressed={picked?.sid === sid && picked.column === column}
                  onclick={() => (picked = { sid, column })}
                >
                  <Piece piece={tileOf({ epoch, counter }, state)} />
                </button>
              {:else if arriving.has(cellKey(sid, column))}
                <span class="arriving" title={t("inspector.message.inFlight")}>
                  →{column}<span class="visually-hidden">{t("inspector.message.inFlight")}</span>
                </span>
              {:else if isInSnapshot(entries, index)}
                <i class="snapshot" title={t("inspector.entry.snapshot")}></i>
                <span class="visually-hidden">{t("inspector.entry.snapshot")}</span>
              {:else}
                <span class="visually-hidden">{t("inspector.log.noEntry")}</span>
              {/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .region {
    position: relative;
    overflow-x: auto;
    scrollbar-width: thin;
    scroll-padding-inline-start: 4rem;
  }

  table {
    border-collapse: separate;
    border-spacing: 0;
    white-space: nowrap;
  }

  th,
  .corner {
    position: sticky;
    z-index: 1;
    inset-inline-start: 0;
    padding: 0;
    background: var(--surface);
  }

  tbody tr > * {
    border-top: 1px solid var(--hair);
  }

  tbody td {
    position: relative;
    padding: 0.25rem 0.125rem;
  }

  .compact tbody td {
    padding-inline: 0.0625rem;
  }

  .compact .server {
    min-width: 2rem;
    padding-inline: 0;
  }

  .syncing > * {
    background: var(--spot);
  }

  .selected > * {
    background: var(--sel);
  }

  button {
    display: grid;
    place-items: center;
    padding: 0;
    border: 0;
    border-radius: 0.5rem;
    background: none;
    outline-offset: -0.125rem;
    cursor: pointer;
  }

  .server {
    min-width: 3.5rem;
    padding: 0.4375rem 0.375rem 0.1875rem 0.125rem;
  }

  small,
  .earlier,
  .arriving {
    color: var(--muted);
    font-size: var(--t-12);
    font-weight: 500;
    line-height: 1.2;
  }

  .entry[aria-pressed="true"] {
    outline: 0.125rem solid var(--ring);
    outline-offset: 0;
  }

  .committed {
    border-inline-end: 0.125rem dotted var(--ok);
  }

  .bracket {
    display: block;
    height: 0.375rem;
    margin: 0 0.125rem 0.125rem;
    border: 0.125rem solid var(--leading);
    border-bottom: 0;
  }

  .snapshot {
    position: absolute;
    inset: 50% 0 auto;
    border-top: 0.1875rem dotted var(--line);
  }

  .arriving {
    display: grid;
    place-items: center;
    height: 1.75rem;
  }

  @media (pointer: coarse) {
    button {
      min-height: var(--control);
    }
  }
</style>
