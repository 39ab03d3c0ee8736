<!-- The votes that one server knows: rows are candidates, columns are voters. -->
<script lang="ts">
  import type { ServerFrame, ServerState } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import Piece from "../pieces/Piece.svelte";
  import { type Cast, voteCell, voteTable } from "./votes";
  import { serverName } from "./words";

  let { owner, up, servers, cast, small = false }: {
    owner: number; up: ServerState; servers: readonly ServerFrame[]; cast?: readonly Cast[] | undefined; small?: boolean;
  } = $props();
  const table = $derived(voteTable(up, servers, cast));
  let width = $state(0);
  /** What the words at both ends of a row leave, shared by the voters. */
  const size = $derived.by(() => {
    const room = ((width || 312) - 76) / Math.max(1, table.voters.length) - 4;
    return Math.round(Math.max(20, Math.min(small ? 28 : 42, room)));
  });
  const down = $derived(new Set(servers.filter((one) => one.up === null).map(({ sid }) => sid)));
</script>

<div class="grid" bind:clientWidth={width}>
  <table>
    <caption class="aside">{t("pane.votes.caption", { server: serverName(owner) })}</caption>
    <thead>
      <tr>
        <td></td>
        {#each table.voters as voter (voter)}
          <th scope="col" class:down={down.has(voter)}>{serverName(voter)}</th>
        {/each}
        <th scope="col"><span class="aside">{t("pane.votes.counted")}</span></th>
      </tr>
    </thead>
    <tbody>
      {#each table.rows as row (row.candidate)}
        <tr class:spot={row.counted}>
          <th scope="row"><span>{t("pane.votes.for")}</span> {row.candidate}</th>
          {#each row.cells as { voter, state } (voter)}
            <td data-about="slot.{state}"><Piece piece={voteCell(row.candidate, state, size)} label={t(`pane.cell.${state}`)} /></td>
          {/each}
          <td class="count">{#if row.counted && up.tray}{up.tray.have}{/if}</td>
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .grid { overflow-x: auto; }
  table { border-collapse: separate; border-spacing: 0 4px; }
  thead th, thead td { padding: 0 2px; line-height: 1.2; }
  thead th { font-size: var(--t-14); font-weight: 750; text-align: center; }
  thead th.down { color: var(--muted); }
  tbody th { padding: 4px 6px 4px 8px; font-size: var(--t-18); font-weight: 800; text-align: start; white-space: nowrap; }
  tbody th span { color: var(--muted); font-size: var(--t-12); font-weight: 600; }
  tbody td { padding: 4px 2px; line-height: 0; }
  tbody td.count { min-width: 30px; padding: 0 10px 0 6px; font-size: var(--t-18); font-weight: 800; line-height: 1.2; text-align: end; }
  .spot > * { background: var(--spot); }
  .spot > :first-child { border-radius: var(--r-m) 0 0 var(--r-m); }
  .spot > :last-child { border-radius: 0 var(--r-m) var(--r-m) 0; }
</style>
