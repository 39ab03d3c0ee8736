<!-- The caption of the present: the pending action, or else a summary of the status. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import CodeText from "../../ui/CodeText.svelte";
  import type { LiveEnsemble } from "./live-ensemble.svelte";
  import { CLIENTS_SHOWN } from "./stage/picture";
  import { verdictOf } from "./watch/wording";

  let { live }: { live: LiveEnsemble } = $props();

  const text = $derived.by(() => {
    const { status, watched, connection, pendingActions } = live;
    const [action] = pendingActions;
    if (action !== undefined) return t("live.caption.pending", { action });
    if (watched && connection === "open") return verdictOf(watched);
    if (!status || connection !== "open") return t("live.caption.outdated");
    const { id, state, stale } = status.servers.find(({ id }) => id === status.leader) ?? {};
    if (!state) return t("live.caption.noLeader");
    const args = { server: `S${id}`, epoch: String(state.currentEpoch) };
    if (stale) return t("live.caption.silent", args);
    return t(state.role === "Standalone" ? "live.caption.standalone" : "live.caption.leader", args);
  });
  const isPartitioned = $derived(live.connection === "open" && !!live.status?.blocked.length);
  const shown = $derived(live.lab.picture?.clients.length ?? 0);
  const total = $derived(live.status?.sessions.total ?? 0);
</script>

<p>
  <span role="status"><CodeText {text} /></span>
  {#if isPartitioned}<span role="status">{t("live.caption.partition")}</span>{/if}
  {#if shown >= CLIENTS_SHOWN && total > shown}
    <span class="note muted">{t("live.caption.clients", { shown, total })}</span>
  {/if}
</p>

<style>
  p {
    overflow-wrap: anywhere;
  }

  .note {
    display: inline-block;
    font-size: max(0.75rem, 0.68em);
    font-weight: 500;
  }
</style>
