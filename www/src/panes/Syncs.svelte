<!-- How each learner was last brought up to date, and why; and while that goes on, the packets on their way to it. -->
<script lang="ts">
  import type { SyncFrame } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { serverHost } from "../model/hosts";
  import { zxidWords } from "../pieces/epoch";
  import Piece from "../pieces/Piece.svelte";
  import { isSyncing, syncsAt } from "./logs";
  import { messageToken } from "./messages";
  import When from "./When.svelte";
  import { serverName, zxidText } from "./words";

  let { lab }: { lab: LabApi } = $props();
  const PACKETS_MAX = 12;
  const position = $derived(lab.cursor.position);
  const syncs = $derived(syncsAt(lab, position));

  function packets({ leader, learner }: SyncFrame) {
    if (!lab.picture?.servers.some((one) => one.sid === learner && isSyncing(one))) return [];
    return lab.picture.flights.filter(({ flight: { from, to, family }, lost }) =>
      !lost && family !== "election" && from === serverHost(leader) && to === serverHost(learner));
  }
</script>

{#if syncs.length > 0}
  <ul class="pane-list syncs" aria-label={t("sync.title")}>
    {#each syncs as sync (sync.learner)}
      {@const names = { leader: serverName(sync.leader), learner: serverName(sync.learner) }}
      {@const coming = packets(sync)}
      <li class="pane-card" data-sync={sync.learner}>
        <div class="pane-line">
          <b>{t("sync.why", { ...names, mode: sync.why.replace(/\..*/, "").toUpperCase() })}</b>
          <When {lab} position={sync.position} />
        </div>
        <p>{t(`sync.${sync.why}`, { ...names, last: zxidWords(sync.last), oldest: zxidWords(sync.oldest), to: zxidWords(sync.to), count: sync.entries })}</p>
        {#if coming.length > 0}
          <small>{t("sync.coming", names)}</small>
          <ol>
            {#each coming.slice(0, PACKETS_MAX) as now (now.flight.id)}
              <li><Piece piece={messageToken(now, 12)} box={{ x: -19, y: -18, width: 38, height: 38 }} label={now.flight.kind} />{zxidText(now.flight.zxid)}</li>
            {/each}
            {#if coming.length > PACKETS_MAX}<li>+{coming.length - PACKETS_MAX}</li>{/if}
          </ol>
        {/if}
      </li>
    {/each}
  </ul>
{/if}

<style>
  .syncs { grid-template-columns: repeat(auto-fit, minmax(min(18rem, 100%), 1fr)); }
  .pane-card { gap: 2px; }
  small { margin-top: 4px; color: var(--muted); font-size: var(--t-12); }
  ol { display: flex; flex-wrap: wrap; align-items: start; gap: 4px 6px; margin: 0; padding: 0; list-style: none; }
  ol li { display: grid; justify-items: center; font-size: var(--t-12); font-weight: 650; }
</style>
