<!-- Why a leader chose DIFF, TRUNC or SNAP for a learner, and the packets that are still in flight. -->
<script lang="ts">
  import { formatZxid } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import { serverHost } from "../../../engine/model/hosts";
  import { messageTitle, serverName } from "../names";
  import { isSyncing, type Sync } from "./logs";
  import TimeLink from "./TimeLink.svelte";

  let { lab, sync }: { lab: LabWith<"player" | "select">; sync: Sync } = $props();

  const MAX_PACKETS = 12;

  const names = $derived({ leader: serverName(sync.leader), learner: serverName(sync.learner) });
  const servers = $derived(lab.picture?.servers ?? []);
  const ongoing = $derived(
    servers.some((server) => server.sid === sync.learner && isSyncing(server)),
  );
  const packets = $derived(
    (ongoing ? (lab.picture?.flights ?? []) : []).filter(
      ({ flight: { from, to, family }, lost }) =>
        !lost &&
        family !== "election" &&
        from === serverHost(sync.leader) &&
        to === serverHost(sync.learner),
    ),
  );
</script>

<div class="inspector-card" data-sync={sync.learner}>
  <div class="inspector-line">
    <b>{t("inspector.sync.why", { ...names, mode: sync.mode })}</b>
    <TimeLink {lab} position={sync.position} />
  </div>
  <p>
    {t(`inspector.sync.${sync.why}`, {
      ...names,
      last: formatZxid(sync.last),
      oldest: formatZxid(sync.oldest),
      to: formatZxid(sync.to),
      count: sync.entries,
    })}
  </p>
  {#if packets.length > 0}
    <p class="inspector-note">{t("inspector.sync.inFlight", names)}</p>
    <ol class="plain-list">
      {#each packets.slice(0, MAX_PACKETS) as { flight } (flight.id)}
        <li>
          {messageTitle(flight)}
        </li>
      {/each}
      {#if packets.length > MAX_PACKETS}<li>+{packets.length - MAX_PACKETS}</li>{/if}
    </ol>
  {/if}
</div>

<style>
  .inspector-card {
    gap: 0.125rem;
  }

  ol {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem;
  }

  li {
    padding: 0 0.375rem;
    border: 1px solid var(--peg);
    border-radius: 0.625rem;
    background: var(--surface);
    font-size: var(--t-12);
    font-weight: 700;
  }
</style>
