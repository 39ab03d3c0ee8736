<!-- The sessions, connections and watches of the ensemble, of one server, or of one session. -->
<script lang="ts">
  import type { Hex, Sid } from "../../../engine/types";
  import { t } from "../../../i18n/t.svelte";
  import type { LiveEnsemble } from "../live-ensemble.svelte";
  import type { Status } from "../status-types";
  import BoundedList from "./BoundedList.svelte";

  type Props = {
    live: LiveEnsemble;
    status: Status;
    server: Sid | undefined;
    session: Hex | undefined;
  };
  let { live, status, server, session }: Props = $props();

  const filter = $derived.by(() => {
    if (server === undefined && session === undefined) return undefined;
    return (item: { server: Sid; session: Hex }): boolean =>
      item.server === server || item.session === session;
  });

  const watches = $derived.by(() => {
    const { items: all, total } = status.watches;
    const items = all.filter((one) => !live.servers.browserReads.ownsWatch(one.session, one.path));
    return { items, total: total - (all.length - items.length) };
  });
</script>

{#snippet client(id: Hex)}
  {const host = $derived(live.servers.clientNames.get(id))}
  {#if host}
    <button
      type="button"
      class="inspector-link"
      onclick={() => live.lab.select({ kind: "client", host })}
    >
      {host.toUpperCase()}
    </button>
  {:else}
    <span class="inspector-code">{id}</span>
  {/if}
{/snippet}

{#if !filter}
  <BoundedList id="sessions" title={t("live.details.sessions")} list={status.sessions}>
    {#snippet row({ id, server, ephemerals })}
      <div class="inspector-line">
        <span>
          {@render client(id)}
          {#if id === live.ownSession}<b>{t("live.client.own")}</b>{/if}
        </span>
        <span class="inspector-code">{id}</span>
      </div>
      <p class="inspector-note">
        {server === null ? t("live.client.disconnected") : `S${server}`} ·
        {t("live.ephemerals", { count: ephemerals })}
      </p>
    {/snippet}
  </BoundedList>
{/if}

<BoundedList
  id="live.connections"
  title={t("live.details.connections")}
  list={status.connections}
  {filter}
>
  {#snippet row({ server, session, remote })}
    <div class="inspector-line">
      <span>{@render client(session)} → S{server}</span>
      <span class="inspector-code">{remote}</span>
    </div>
  {/snippet}
</BoundedList>

<BoundedList id="watches" title={t("live.details.watches")} list={watches} {filter}>
  {#snippet row({ session, path, kind })}
    <div class="inspector-line">
      <span>{@render client(session)} <bdi class="inspector-code">{path}</bdi></span>
      <span class="muted" style:flex="none">{t(`live.watch.${kind}`)}</span>
    </div>
  {/snippet}
</BoundedList>
