<!-- Votes: what the selected server has counted and heard, or what each server has, side by side. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import Notifications from "./Notifications.svelte";
  import "./panes.css";
  import Role from "./Role.svelte";
  import ServerPick from "./ServerPick.svelte";
  import TrayCount from "./TrayCount.svelte";
  import TraySlots from "./TraySlots.svelte";
  import VoteGrid from "./VoteGrid.svelte";
  import { ledgersAt } from "./votes";
  import Waiting from "./Waiting.svelte";
  import { serverName, wideText } from "./words";

  let { lab }: { lab: LabApi } = $props();
  const servers = $derived(lab.picture?.servers ?? []);
  /** A look at one of its messages does not lead away from a server. */
  let kept = $state<number | null>(null);
  const sid = $derived(lab.selection?.kind === "server" ? lab.selection.sid : lab.selection?.kind === "flight" ? kept : null);
  $effect(() => {
    if (lab.selection?.kind === "server") kept = lab.selection.sid;
  });
  const server = $derived(servers.find((one) => one.sid === sid) ?? null);
  const up = $derived(server?.up ?? null);
  const position = $derived(lab.cursor.position);
  const ledgers = $derived(ledgersAt(lab, position));

  const showAll = (): void => {
    kept = null;
    lab.select(null);
  };
</script>

{#snippet waiting(sid: number)}
  {@const wait = ledgers[sid]?.wait}
  {#if wait}<Waiting server={serverName(sid)} {wait} now={lab.picture?.at_us ?? 0} />{/if}
{/snippet}

<section class="pane-body" aria-label={t("pane.votes")}>
  <div class="pane-row">
    <ServerPick {lab} />
    <button type="button" class="button" aria-pressed={server === null} onclick={showAll}>
      {t("pane.votes.all")}
    </button>
  </div>
  {#if servers.length === 0}
    <p class="pane-empty">{t("pane.votes.nothing")}</p>
  {:else if server === null}
    <h2>{t("pane.votes.allTitle")}</h2>
    {#each servers as one (one.sid)}
      <div class="pane-section">
        <h3>
          {serverName(one.sid)} <Role role={one.up?.role ?? "Down"} />
          {#if one.up}<small>{t("pane.votes.round", { round: wideText(one.up.round) })}</small>{/if}
        </h3>
        {#if one.up && one.up.tally.length > 0}
          <VoteGrid owner={one.sid} up={one.up} {servers} small />
        {/if}
        {#if one.up?.tray?.of === "votes"}<TrayCount tray={one.up.tray} />{/if}
        {@render waiting(one.sid)}
        {#if one.up && one.up.tally.length === 0}<p class="muted">{t("pane.votes.notVoting")}</p>{/if}
      </div>
    {/each}
  {:else}
    <h2>{up ? t("pane.votes.title", { server: serverName(server.sid), round: wideText(up.round) }) : serverName(server.sid)}</h2>
    {#if !up}
      <p class="pane-empty">{t("pane.votes.down", { server: serverName(server.sid) })}</p>
    {:else if up.tally.length === 0}
      <p><Role role={up.role} /></p>
      {#if !up.tray}
        <p class="pane-empty">{t(up.role === "Standalone" ? "pane.votes.alone" : "pane.votes.over", { server: serverName(server.sid) })}</p>
      {/if}
    {:else}
      <VoteGrid owner={server.sid} {up} {servers} cast={ledgers[server.sid]?.cast} />
    {/if}
    {#if up?.tray}
      {#if up.tray.of === "votes"}<TrayCount tray={up.tray} />{:else}<TraySlots tray={up.tray} />{/if}
    {/if}
    {@render waiting(server.sid)}
    {#if up}<Notifications {lab} sid={server.sid} />{/if}
  {/if}
</section>
