<!-- The Details tab of a watched ensemble: its servers and timeouts, or the answer of one server. -->
<script lang="ts">
  import type { LabWith } from "../../../engine/model/api";
  import { formatZxid } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import DetailsFrame from "../../../lab/inspector/details/DetailsFrame.svelte";
  import Heading from "../../../lab/inspector/details/Heading.svelte";
  import Section from "../../../lab/inspector/Section.svelte";
  import CodeText from "../../../ui/CodeText.svelte";
  import { parseZxid } from "../status-types";
  import { serverWith, sidOf } from "./picture";
  import type { Watched } from "./watched-types";
  import { explainState, nameOf, stateName, verdictOf } from "./wording";

  let { lab, watched }: { lab: LabWith<"select">; watched: Watched } = $props();

  const { selection } = $derived(lab);
  const server = $derived(selection?.kind === "server" && serverWith(selection.sid, watched));
  const { timeouts, members, loginError } = $derived(watched);
</script>

{#snippet pair(name: string, value: string | number | null)}
  {#if value !== null}
    <dt>{name}</dt>
    <dd class="inspector-code">{value}</dd>
  {/if}
{/snippet}

<DetailsFrame {lab} back={server ? t("inspector.ensemble") : null}>
  {#if server}
    {const { state, zxid, problem } = $derived(server)}
    <Heading title={nameOf(server)} facts={[stateName(state)]} />
    <p>{explainState(state)}</p>
    {#if problem}<p class="inspector-note" lang="en">({problem})</p>{/if}
    <dl class="inspector-pairs">
      {@render pair(t("live.details.address"), server.address)}
      {@render pair("epoch", server.epoch)}
      {@render pair("zxid", zxid && `${formatZxid(parseZxid(zxid))} = ${zxid}`)}
      {@render pair(t("watch.details.lag"), server.lag)}
      {@render pair(t("live.details.znodes"), server.znodes)}
      {@render pair(t("live.details.connections"), server.connections)}
      {@render pair(t("watch.details.outstanding"), server.outstanding)}
      {@render pair(t("watch.details.version"), server.version)}
    </dl>
  {:else}
    <Heading title={t("inspector.ensemble")} facts={[verdictOf(watched)]} />
    {#if loginError}
      <p class="text-danger">{t("gateway.loginFailed", { message: loginError })}</p>
    {/if}
    <Section id="watch.servers" title={t("view.servers")}>
      <ul class="inspector-list">
        {#each watched.servers as one (one.address)}
          <li class="inspector-line">
            <span>
              <button
                type="button"
                class="inspector-link"
                onclick={() => lab.select({ kind: "server", sid: sidOf(one, watched) })}
              >
                S{one.id ?? "?"}
              </button>
              <span class="inspector-code">{one.address}</span>
            </span>
            <span class="muted">{stateName(one.state)}</span>
          </li>
        {/each}
        {#each members?.filter(({ listed }) => !listed) ?? [] as { id, host } (id)}
          <li class="muted">{t("watch.details.unlisted", { server: `S${id}`, host })}</li>
        {/each}
      </ul>
    </Section>
    <Section id="watch.timeouts" title={t("watch.details.timeouts")}>
      {#if timeouts}
        <dl class="inspector-pairs">
          {@render pair("tickTime", `${timeouts.tickMs} ms`)}
          {@render pair("initLimit", timeouts.initLimit)}
          {@render pair("syncLimit", timeouts.syncLimit)}
          {@render pair("minSessionTimeout", `${timeouts.minSessionTimeoutMs} ms`)}
          {@render pair("maxSessionTimeout", `${timeouts.maxSessionTimeoutMs} ms`)}
        </dl>
      {:else}
        <p class="muted"><CodeText text={t("watch.details.noTimeouts")} /></p>
      {/if}
    </Section>
  {/if}
</DetailsFrame>
