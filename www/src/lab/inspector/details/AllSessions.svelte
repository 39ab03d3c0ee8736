<!-- All sessions, and the clients that have none. -->
<script lang="ts">
  import { hostName } from "../../../engine/model/hosts";
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import { describeBelief } from "./client-belief";
  import { sessionRows } from "./sessions";
  import SessionState from "./SessionState.svelte";

  let { lab }: { lab: LabWith<"player" | "select"> } = $props();

  const servers = $derived(lab.picture?.servers ?? []);
  const clients = $derived(lab.picture?.clients ?? []);
  const sessions = $derived(lab.stepPicture ? sessionRows(lab.stepPicture) : []);
  const sessionless = $derived(
    clients.filter((client) => !sessions.some(({ host }) => host === client.host)),
  );
</script>

{#snippet link(host: string)}
  <button type="button" class="inspector-link" onclick={() => lab.select({ kind: "client", host })}>
    {hostName(host, { servers, clients })}
  </button>
{/snippet}

{#if sessions.length === 0}<p class="muted">{t("inspector.sessions.none")}</p>{/if}
{#each sessions as session (session.id)}
  <div
    class={["inspector-card", { stale: session.client?.expired_unaware }]}
    data-session={session.host}
  >
    {#if session.host}
      <div class="inspector-line">
        {@render link(session.host)}
        {#if session.client?.paused}<b>{t("inspector.paused")}</b>{/if}
      </div>
    {/if}
    <SessionState {lab} {session} />
  </div>
{/each}
{#each sessionless as client (client.host)}
  <div class="inspector-line">
    {@render link(client.host)}<span class="muted">{describeBelief(client)}</span>
  </div>
{/each}
{#if sessions.length > 0}<p class="inspector-note">{t("inspector.sessions.hint")}</p>{/if}

<style>
  .stale {
    border: 1px dashed var(--danger);
    background: var(--danger-bg);
  }
</style>
