<!-- The watches of all clients, and the clients that each recent change notified. -->
<script lang="ts">
  import { hostName } from "../../../engine/model/hosts";
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import Meter from "./Meter.svelte";
  import TimeLink from "./TimeLink.svelte";
  import { firedWatchesAt, watchRows } from "./watches";

  let { lab }: { lab: LabWith<"player" | "select"> } = $props();

  const position = $derived(lab.cursor.position);
  const clients = $derived(lab.picture?.clients ?? []);
  const rows = $derived(watchRows(clients));
  const fired = $derived(firedWatchesAt(lab, position));

  const namesOf = (hosts: string[]): string[] =>
    hosts.map((host) => hostName(host, { clients, servers: [] }));
</script>

{#if rows.length === 0}
  <p class="muted">{t("inspector.watches.none")}</p>
{:else}
  <dl class="inspector-pairs">
    {#each rows as { path, kind, hosts } (`${kind} ${path}`)}
      <dt><span class="inspector-code">{path}</span> {t(`inspector.watch.${kind}`)}</dt>
      <dd>{namesOf(hosts).join(", ")}</dd>
    {/each}
  </dl>
{/if}
{#each fired as { path, type, position, hosts } (`${position} ${type} ${path}`)}
  <div class="inspector-card">
    <div class="inspector-line">
      <span class="inspector-code"><b>{type}</b> {path}</span><TimeLink {lab} {position} />
    </div>
    <Meter share={hosts.length / clients.length} />
    <p class="inspector-note">
      {t("inspector.watches.notified", { count: hosts.length, names: namesOf(hosts) })}
    </p>
  </div>
{/each}
