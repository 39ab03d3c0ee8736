<!-- The hosts and transactions that a text names, but that have no place in the tree. -->
<script lang="ts">
  import type { LabView } from "../../engine/model/api";
  import { serverHost } from "../../engine/model/hosts";
  import type { Host, LogEntry } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import { formatOperation } from "../logs/entries";
  import { clientLook } from "../pieces/client";
  import ClientPiece from "../pieces/ClientPiece.svelte";
  import ServerPiece from "../pieces/ServerPiece.svelte";
  import ZxidChip from "../pieces/ZxidChip.svelte";
  import { clientName, clientState } from "./labels";
  import { withoutOwnerIds } from "./paths-and-search";

  type Props = {
    lab: LabView;
    hosts: readonly Host[];
    entries: readonly LogEntry[];
    /** Adds the last zxid that each server has applied. */
    zxids: boolean;
  };
  let { lab, hosts, entries, zxids }: Props = $props();

  const { servers = [], clients = [], running } = $derived({ ...lab.stepPicture });
</script>

<ul class="plain-list muted">
  {#each servers.filter(({ sid }) => hosts.includes(serverHost(sid))) as server (server.sid)}
    <li>
      <ServerPiece {server} scale={0.55} />
      <b>S{server.sid}</b>
      {#if !server.up}
        {t("stage.server.down")}
      {:else if zxids}
        <ZxidChip zxid={server.up.last_applied} />
      {/if}
    </li>
  {/each}
  {#each clients.filter(({ host }) => hosts.includes(host)) as client (client.host)}
    {const isRunning = $derived(running?.get(client.host))}
    <li>
      <ClientPiece name="" {...clientLook(client, isRunning)} scale={0.45} />
      <b>{clientName(client)}</b>
      <span data-spoiler>{clientState(client, isRunning)}</span>
    </li>
  {/each}
  {#each entries as entry, index (index)}
    <li><ZxidChip zxid={entry.zxid} /><bdi>{withoutOwnerIds(formatOperation(entry))}</bdi></li>
  {/each}
</ul>

<style>
  ul,
  li {
    display: flex;
    align-items: center;
    gap: 0.375rem;
  }

  ul {
    flex: none;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0.125rem 1.25rem;
    padding: 0 0.5rem 0.25rem;
    font-size: var(--t-13);
  }

  b {
    color: var(--text);
  }
</style>
