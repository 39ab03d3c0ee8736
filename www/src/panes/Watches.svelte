<!-- The table of watches, and how many clients each change woke. -->
<script lang="ts">
  import type { Host } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import Bell from "./Bell.svelte";
  import { wakesAt, watchTable } from "./watches";
  import When from "./When.svelte";
  import { nameIn } from "./words";

  let { lab }: { lab: LabApi } = $props();
  const clients = $derived(lab.picture?.clients ?? []);
  const position = $derived(lab.cursor.position);
  const rows = $derived(watchTable(clients));
  const wakes = $derived(wakesAt(lab, position));
  const names = (hosts: Host[]): string => hosts.map((host) => nameIn({ clients, servers: [] }, host)).join(" ");
</script>

<div class="pane-section">
  <h3 id="pane-watches">{t("watches.title")}</h3>
  {#if rows.length === 0}
    <p class="muted">{t("watches.none")}</p>
  {:else}
    <table class="pane-table" aria-labelledby="pane-watches">
      <thead><tr><th scope="col">{t("stored.znode")}</th><th scope="col">{t("tab.clients")}</th></tr></thead>
      <tbody>
        {#each rows as { path, kind, hosts } (`${kind} ${path}`)}
          <tr><td><Bell /> <b>{path}</b> <small>{t(`stage.watch.${kind}`)}</small></td><td>{names(hosts)}</td></tr>
        {/each}
      </tbody>
    </table>
  {/if}
</div>
{#if wakes.length > 0}
  <div class="pane-section">
    <h3 id="pane-wakes">{t("watches.wakes")}<small>{t("pane.client.newest")}</small></h3>
    <ul class="pane-list" aria-labelledby="pane-wakes">
      {#each wakes as { path, change, position, hosts } (`${position} ${change} ${path}`)}
        <li>
          <div class="pane-line"><span><Bell fired /> <b>{path}</b> {t(`watches.${change}`)}</span><When {lab} {position} /></div>
          <div class="pane-bar"><i style:width="{(100 * hosts.length) / clients.length}%"></i></div>
          <small>{t("watches.woke", { count: hosts.length, names: names(hosts) })}</small>
        </li>
      {/each}
    </ul>
  </div>
{/if}

<style>
  th:first-child { width: 62%; }
  td small, li small { color: var(--muted); font-size: var(--t-12); }
  td small { white-space: nowrap; }
</style>
