<!-- The sessions, timers, zxids and configuration of a running server. -->
<script lang="ts">
  import type { ServerFrame, ServerState } from "../../../engine/types";
  import { formatZxid } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import type { LabView } from "../../../engine/model/api";
  import { formatDuration, serverName } from "../names";
  import Section from "../Section.svelte";
  import ZxidValue from "./ZxidValue.svelte";

  let { lab, server, up }: { lab: LabView; server: ServerFrame; up: ServerState } = $props();

  const clients = $derived(lab.picture?.clients ?? []);
  const timers = $derived([...up.timers].sort(([, a], [, b]) => a - b));
  const zxids = $derived([
    [t("inspector.server.lastLogged"), up.last_logged],
    [t("inspector.server.lastDurable"), up.last_durable],
    [t("inspector.server.lastApplied"), up.last_applied],
    [t("inspector.server.lastProcessed"), up.last_processed],
    ["minCommittedLog", up.min_committed_log],
    ["maxCommittedLog", up.max_committed_log],
  ] as const);

  function timeLeft(due_us: number): string {
    const left = due_us - (lab.picture?.at_us ?? 0);
    return left < 0
      ? t("inspector.timer.overdue")
      : t("inspector.timeLeft", { time: formatDuration(left) });
  }
</script>

<Section
  id="server.sessions"
  title={t("inspector.sessions")}
  summary={String(up.sessions.length)}
  openByDefault={up.sessions.length > 0 && up.sessions.length <= 3}
>
  {#each up.sessions as { id, timeout_ms, ephemerals } (id)}
    {const client = $derived(clients.find(({ session }) => session === id))}
    <div>
      <div class="inspector-line">
        <span class="muted">{client?.name.toUpperCase() ?? ""}</span>
        <span class="inspector-code">{id}</span>
      </div>
      <p class="inspector-note session">
        {t("inspector.server.session", {
          time: formatDuration(timeout_ms * 1000),
          count: ephemerals,
        })}
      </p>
    </div>
  {/each}
  <dl class="inspector-pairs">
    <dt>{t("inspector.server.watches")}</dt>
    <dd>{up.watches}</dd>
  </dl>
</Section>

{#if timers.length > 0}
  <Section id="server.timers" title={t("inspector.timers")}>
    {#each timers as [kind, due_us], index (index)}
      <div class="inspector-line">
        <span class="muted">{t(`inspector.timer.${kind}`)}</span>
        <span class="time">{timeLeft(due_us)}</span>
      </div>
    {/each}
  </Section>
{/if}

<Section
  id="server.storage"
  title={t("inspector.server.storage")}
  summary={t(`inspector.disk.${server.disk}`)}
  openByDefault={false}
>
  <dl class="inspector-pairs">
    {#each zxids as [label, zxid], index (index)}
      <dt>{label}</dt>
      <dd><ZxidValue {zxid} /></dd>
    {/each}
    <dt>{t("inspector.tab.znodes")}</dt>
    <dd>{up.nodes}</dd>
  </dl>
</Section>

{#if up.members}
  {const { version, voters, observers } = $derived(up.members)}
  <Section
    id="server.config"
    title={t("inspector.server.config")}
    summary={t("inspector.server.configVersion", { zxid: formatZxid(version) })}
  >
    <dl class="inspector-pairs">
      <dt>{t("inspector.server.voters")}</dt>
      <dd>{voters.map(serverName).join(", ")}</dd>
      <dt>{t("inspector.server.observers")}</dt>
      <dd>{observers.map(serverName).join(", ") || t("inspector.none")}</dd>
    </dl>
  </Section>
{/if}

<style>
  .session {
    text-align: end;
  }

  .time {
    flex: none;
  }
</style>
