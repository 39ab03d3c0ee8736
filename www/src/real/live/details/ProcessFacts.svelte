<!-- The process of a real server, and the state that it last reported. -->
<script lang="ts">
  import { formatZxid } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import Section from "../../../lab/inspector/Section.svelte";
  import { processNote } from "../stage/footer";
  import { parseZxid, type ServerStatus } from "../status-types";

  let { server, withState }: { server: ServerStatus; withState: boolean } = $props();

  const { state } = $derived(server);
</script>

{#snippet pair(name: string, value: string | number)}
  <dt>{name}</dt>
  <dd class="inspector-code">{value}</dd>
{/snippet}

{#if withState && state}
  <Section
    id="live.state"
    title={t(server.stale ? "live.details.lastState" : "live.details.state")}
  >
    <dl class="inspector-pairs">
      {@render pair(t("live.details.role"), state.role.toUpperCase())}
      {@render pair("currentEpoch", state.currentEpoch)}
      {@render pair("acceptedEpoch", state.acceptedEpoch)}
      {#each ["lastLogged", "lastCommitted"] as const as field (field)}
        {const zxid = $derived(formatZxid(parseZxid(state[field])))}
        {@render pair(t(`live.details.${field}`), `${zxid} = ${state[field]}`)}
      {/each}
      {@render pair(t("live.details.znodes"), state.znodes)}
      {@render pair(t("live.details.ephemerals"), state.ephemerals)}
    </dl>
  </Section>
{/if}

<Section
  id="live.process"
  title={t("live.details.process")}
  summary={processNote(server) ?? undefined}
>
  <dl class="inspector-pairs">
    {#if server.pid !== null}{@render pair("pid", server.pid)}{/if}
    {#if server.exit !== null}{@render pair(t("live.details.exit"), server.exit)}{/if}
    {@render pair(t("live.details.address"), server.address)}
    {@render pair(t("live.details.log"), server.log)}
  </dl>
</Section>
