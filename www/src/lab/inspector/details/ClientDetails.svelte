<!-- A client: its session, its locks, its requests and its watches. -->
<script lang="ts">
  import { hostName } from "../../../engine/model/hosts";
  import type { CallFrame, ClaimFrame, ClientFrame } from "../../../engine/types";
  import { smallerDifference } from "../../../i18n/differences";
  import DifferenceLink from "../../../ui/DifferenceLink.svelte";
  import { formatSeconds } from "../../../i18n/format";
  import { t, tOptional } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import ZxidChip from "../../../stage/pieces/ZxidChip.svelte";
  import { formatOperation } from "../../../stage/logs/entries";
  import { isZxid } from "../names";
  import Section from "../Section.svelte";
  import { describeBelief } from "./client-belief";
  import Heading from "./Heading.svelte";
  import Notice from "./Notice.svelte";
  import { sessionRows } from "./sessions";
  import SessionState from "./SessionState.svelte";
  import ZxidValue from "./ZxidValue.svelte";

  let { lab, client }: { lab: LabWith<"player" | "select">; client: ClientFrame } = $props();

  const name = $derived(client.name.toUpperCase());
  const servers = $derived(lab.picture?.servers ?? []);
  const clients = $derived(lab.picture?.clients ?? []);
  const expiredAt = $derived(lab.picture?.expiredAt.get(client.host));
  const session = $derived(
    lab.stepPicture && sessionRows(lab.stepPicture).find(({ host }) => host === client.host),
  );
  const calls = $derived([...client.done, ...client.pending].reverse());

  function claimStatus({ held, lost, waits_for }: ClaimFrame): string {
    if (lost) return t("inspector.claim.lost");
    if (held) return t("inspector.claim.held");
    if (waits_for === undefined) return t("inspector.claim.waiting");
    return t("inspector.claim.waitingFor", { client: hostName(waits_for, { servers, clients }) });
  }

  function resultOf({ result }: CallFrame): string {
    if (!result) return t("inspector.client.pending");
    return tOptional(`error.${result}`, { code: result }) ?? result;
  }
</script>

<Heading
  title={t("inspector.client.title", { name })}
  facts={[
    client.expired_unaware ? t("inspector.client.Expired") : describeBelief(client),
    client.paused && t("inspector.server.paused"),
  ]}
/>
{#if client.expired_unaware}
  <Notice
    stale
    title={
      expiredAt === undefined
        ? t("inspector.session.unaware")
        : t("inspector.client.expiredAt", { time: formatSeconds(expiredAt) })
    }
    text={t("inspector.client.unaware", { client: name })}
  />
  <DifferenceLink difference={smallerDifference("the-labs-clients")} />
{/if}
{#each client.claims.filter(({ lost }) => lost) as { verb, path } (`${verb} ${path}`)}
  <Notice
    stale
    title={t("inspector.claim.believes", { path })}
    text={t("inspector.claim.believes.text", { client: name })}
  />
{/each}
{#if client.paused && !client.expired_unaware}
  <Notice
    title={t("inspector.paused")}
    text={t("inspector.client.paused.text", { client: name })}
  />
{/if}

<Section id="client.session" title={t("inspector.session")}>
  {#if session}
    <SessionState {lab} {session} />
  {:else}
    <p class="muted">
      {t("inspector.client.noSession")}
    </p>
  {/if}
</Section>

{#if client.claims.length > 0}
  <Section id="client.claims" title={t("inspector.claims")}>
    {#each client.claims as claim (`${claim.verb} ${claim.path}`)}
      <dl class="inspector-pairs">
        <dt class="inspector-code">{claim.verb} {claim.path}</dt>
        <dd class={{ good: claim.held && !claim.lost, "text-alert": claim.lost }}>
          {claimStatus(claim)}
        </dd>
        {#if claim.znode}
          <dt>znode</dt>
          <dd class="inspector-code">{claim.znode.slice(claim.znode.lastIndexOf("/") + 1)}</dd>
        {/if}
        {#if claim.token}
          <dt>{t("inspector.claim.token")}</dt>
          <dd><ZxidValue zxid={claim.token} /></dd>
        {/if}
      </dl>
    {/each}
  </Section>
{/if}

<Section id="client.calls" title={t("inspector.client.calls")} summary={t("inspector.newestFirst")}>
  {#if calls.length === 0}
    <p class="muted">{t("inspector.client.noCalls")}</p>
  {:else}
    <ol class="inspector-list">
      {#each calls as call (call.call)}
        <li>
          <div>
            <div class="inspector-code clamped">{formatOperation(call)}</div>
            {#if call.found !== null}
              <b class="inspector-code clamped">{call.found || '""'}</b>
            {:else}
              <span
                class={
                  call.result === null ? "muted" : call.result === "OK" ? "good" : "text-alert"
                }
              >
                {resultOf(call)}
              </span>
            {/if}
          </div>
          {#if isZxid(call.zxid)}<ZxidChip zxid={call.zxid} />{/if}
        </li>
      {/each}
    </ol>
  {/if}
</Section>

<Section
  id="client.watches"
  title={t("inspector.watches")}
  summary={String(client.watches.length)}
  openByDefault={client.watches.length > 0}
>
  {#each client.watches as { path, kind } (`${kind} ${path}`)}
    <div class="inspector-line">
      <span class="inspector-code">{path}</span><span class="muted kind">
        {t(`inspector.watch.${kind}`)}
      </span>
    </div>
  {:else}
    <p class="muted">{t("inspector.watches.none")}</p>
  {/each}
</Section>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 0.5rem;
    padding-top: 0.4375rem;
    border-top: 1px solid var(--hair);
  }

  .clamped {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
  }

  .kind {
    flex: none;
  }

  .good {
    color: var(--ok);
    font-weight: 700;
  }
</style>
