<!-- A session's state in the ensemble, always together with what its client believes. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import { formatDuration, serverName } from "../names";
  import { describeBelief } from "./client-belief";
  import Meter from "./Meter.svelte";
  import type { SessionRow } from "./sessions";
  import TimeLink from "./TimeLink.svelte";

  let { lab, session }: { lab: LabWith<"player" | "select">; session: SessionRow } = $props();

  const MAX_PATHS = 4;

  const { id, host, client, state, timed_out, timeout_ms, deadlines, ephemerals } =
    $derived(session);
  const unaware = $derived(client?.expired_unaware === true);
</script>

<dl class="inspector-pairs">
  <dt>{t("inspector.session.actual")}</dt>
  <dd data-state={state}>
    {t(`inspector.session.${state}`)}
  </dd>
  <dt>{t("inspector.session.belief")}</dt>
  <dd class={{ stale: unaware }}>
    {#if client}
      {describeBelief(client, session.previous_server)}{#if unaware}
        <br />{t("inspector.session.unaware")}
      {/if}
    {:else}
      {t(host ? "inspector.session.abandoned" : "inspector.session.unclaimed")}
    {/if}
  </dd>
  {#if timed_out !== null}
    <dt>{t("inspector.session.timedOut")}</dt>
    <dd><TimeLink {lab} position={timed_out} /></dd>
  {/if}
  <dt>{t("inspector.session.id")}</dt>
  <dd class="inspector-code">{id}</dd>
  {#if timeout_ms !== null}
    <dt>{t("inspector.session.timeout")}</dt>
    <dd>{formatDuration(timeout_ms * 1000)}</dd>
  {/if}
  {#if ephemerals.length > 0}
    <dt>{t("inspector.session.ephemerals")}</dt>
    <dd>
      {#each ephemerals.slice(0, MAX_PATHS) as path (path)}
        <div class="inspector-code">
          {path}
        </div>
      {/each}
      {#if ephemerals.length > MAX_PATHS}+{ephemerals.length - MAX_PATHS}{/if}
    </dd>
  {/if}
</dl>
{#each deadlines as { sid, due_us } (sid)}
  {const left = $derived(due_us - (lab.picture?.at_us ?? 0))}
  <Meter share={left / 1000 / (timeout_ms ?? Infinity)} />
  <p class="inspector-note">
    {t("inspector.session.deadline", { server: serverName(sid), time: formatDuration(left) })}
  </p>
{:else}
  {#if state === "active" && timeout_ms !== null}
    <p class="inspector-note">
      {t("inspector.session.untracked")}
    </p>
  {/if}
{/each}

<style>
  [data-state="expired"],
  .stale {
    color: var(--danger);
    font-weight: 700;
  }
</style>
