<!-- The votes that one server knows, by candidate, and its wait for a better vote. -->
<script lang="ts">
  import type { ServerState, Sid } from "../../../engine/types";
  import { t } from "../../../i18n/t.svelte";
  import type { LabView } from "../../../engine/model/api";
  import { formatDuration, serverName } from "../names";
  import Meter from "./Meter.svelte";
  import Slots from "./Slots.svelte";
  import { roundsAt, tallyRows } from "./votes";

  let { lab, sid, up }: { lab: LabView; sid: Sid; up: ServerState } = $props();

  const position = $derived(lab.cursor.position);
  const servers = $derived(lab.picture?.servers ?? []);
  const round = $derived(roundsAt(lab, position)[sid]);
  const rows = $derived(tallyRows(up, servers, round?.cast));
</script>

<div
  class="tally"
  role="group"
  aria-label={t("inspector.votes.tally", { server: serverName(sid) })}
>
  {#each rows as { candidate, slots, isOwn } (candidate)}
    <span class={["muted", { counted: isOwn }]}>
      {t("inspector.votes.for", { server: serverName(candidate) })}
    </span>
    <div class="flex-row">
      <Slots {slots} family="election" />
      {#if isOwn && up.tray}
        <b>
          {t("inspector.quorum.count", { have: up.tray.have, need: up.tray.need })}
        </b>
      {/if}
    </div>
  {/each}
</div>
{#if round?.wait && !servers.some((server) => server.sid === sid && server.paused)}
  {const { since_us, due_us } = $derived(round.wait)}
  {const left = $derived(due_us - (lab.picture?.at_us ?? 0))}
  <div class="inspector-card" data-finalize-wait>
    <p>
      <b>{t("inspector.votes.quorum")}</b>
      {t("inspector.votes.wait", {
        server: serverName(sid),
        time: formatDuration(due_us - since_us),
      })}
    </p>
    <Meter share={left / (due_us - since_us)} color="m-election" />
    <p class="inspector-note">{t("inspector.timeLeft", { time: formatDuration(left) })}</p>
  </div>
{/if}

<style>
  .tally {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0.375rem 0.5rem;
  }

  span {
    line-height: 1.5rem;
    white-space: nowrap;
  }

  .counted {
    color: var(--text);
    font-weight: 700;
  }

  .tally > div {
    gap: 0.125rem 0.5rem;
  }

  .tally b {
    font-size: var(--t-12);
  }
</style>
