<!-- A bar for each session that shrinks until its client is heard of again; and below them the watches. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import Bell from "./Bell.svelte";
  import { sessionRows } from "./sessions";
  import Watches from "./Watches.svelte";
  import When from "./When.svelte";
  import { nameIn, serverName, sidText, spanText } from "./words";

  let { lab }: { lab: LabApi } = $props();
  /** So many paths of one session are named. */
  const NAMED = 4;
  const servers = $derived(lab.picture?.servers ?? []);
  const clients = $derived(lab.picture?.clients ?? []);
  const position = $derived(lab.cursor.position);
  const rows = $derived(sessionRows(lab, position, { servers, clients }));
  const now = $derived(lab.picture?.at_us ?? 0);
  const chosen = $derived(lab.selection?.kind === "client" ? lab.selection.host : undefined);
  const some = (paths: string[]): string => paths.slice(0, NAMED).join(" ") + (paths.length > NAMED ? ` +${paths.length - NAMED}` : "");
</script>

<section class="pane-body" aria-label={t("tab.sessions")}>
  <h2>{t("tab.sessions")}</h2>
  {#if rows.length === 0}
    <p class="pane-empty">{t("sessions.none")}</p>
  {:else}
    <ul class="pane-list">
      {#each rows as { id, host, client, state, from, expired, timeout_ms, deadlines, ephemerals } (id)}
        {@const over = state === "expired" || state === "closed"}
        <li class="pane-card" class:over class:chosen={host === chosen} data-session={host}>
          <div class="pane-line">
            <span>
              {#if host}<b>{nameIn({ servers, clients }, host)}</b>{/if}
              {t(`sessions.${state}`, { server: sidText(client?.server ?? null) ?? "", from: sidText(from) ?? "" })}
              {#if client?.paused}· {t("sessions.paused")}{/if}
            </span>
            {#if expired !== null}<When {lab} position={expired} />
            {:else if timeout_ms !== null}<small>{t("sessions.timeout", { time: spanText(timeout_ms * 1000) })}</small>{/if}
          </div>
          {#each deadlines as { sid, since_us, due_us } (sid)}
            {@const left = Math.max(0, due_us - now)}
            <div class="pane-bar"><i style:width="{(100 * left) / Math.max(1, due_us - since_us)}%"></i></div>
            <small>{t("sessions.left", { server: serverName(sid), time: spanText(left) })}</small>
          {:else}
            {#if !over && timeout_ms !== null}<small>{t("sessions.uncounted")}</small>{/if}
          {/each}
          {#if state === "expired" && (client?.state === "Connected" || client?.state === "Disconnected")}<small>{t("sessions.unaware")}</small>{/if}
          {#if ephemerals.length > 0}<p><small>{t("sessions.ephemerals")}</small> {some(ephemerals)}</p>{/if}
          {#if client && client.watches.length > 0}
            <p><small>{t("sessions.watches")}</small> <Bell /> {some([...new Set(client.watches.map(({ path }) => path))])}</p>
          {/if}
          <small class="mono">{id}</small>
        </li>
      {/each}
    </ul>
    <small>{t("sessions.hint")}</small>
  {/if}
  <Watches {lab} />
</section>

<style>
  li { gap: 3px; padding-block: 8px; }
  .over { border-style: dashed; border-color: var(--line); background: none; }
  .chosen { border-color: var(--text); }
  small { color: var(--muted); font-size: var(--t-12); }
  .pane-line small { flex: none; }
</style>
