<!--
  Two lock holders and the external storage service that they write to. In the fencing lesson's
  scripts, the client `from-NAME` executes NAME's requests, and the znodes /report and /token are
  the service's state.
-->
<script lang="ts">
  import { clientName } from "../../../stage/znodes/labels";
  import type { LabView } from "../../../engine/model/api";
  import { formatZxid } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import ClientPiece from "../../../stage/pieces/ClientPiece.svelte";
  import Icon from "../../../ui/Icon.svelte";

  let { lab }: { lab: LabView } = $props();

  const clients = $derived(lab.picture?.clients ?? []);
  const tree = $derived(lab.picture?.data.committed);
  const highest = $derived(tree?.get("/token")?.data);
  const holders = $derived(
    clients.flatMap((client) => {
      const [claim] = client.claims;
      if (!claim) return [];
      const handler = clients.find(({ name }) => name === `from-${client.name}`);
      const call = handler?.pending[0] ?? handler?.done.at(-1);
      const hasToken = call ? call.op === "multi" : highest !== undefined;
      const token = hasToken && claim.token ? formatZxid(claim.token) : null;
      // The former holder's write is in flight from the start.
      const hasWrite = call !== undefined || claim.lost === true;
      return [{ client, lost: claim.lost === true, hasWrite, token, result: call?.result ?? null }];
    }),
  );

  function outcomeOf(result: string | null): "pending" | "accepted" | "rejected" {
    if (result === null) return "pending";
    return result === "OK" ? "accepted" : "rejected";
  }
</script>

<div class="figure safe-center">
  <div class="holders">
    {#each holders as { client, lost, hasWrite, token, result } (client.host)}
      {const outcome = $derived(outcomeOf(result))}
      <div class="holder">
        <ClientPiece name={clientName(client)} expired={lost} />
        <b class={["role", { lost }]}>{t(lost ? "data.storage.former" : "data.holds.lock")}</b>
        {#if hasWrite}
          <div class="wire {outcome} muted">
            <p class="request">
              <code>"by {clientName(client)}"</code>
              {#if token}<code class="token">token {token}</code>{/if}
              <b>{t(`data.storage.${outcome}`)}</b>
            </p>
            <Icon name={outcome === "rejected" ? "close" : "down"} size={28} />
          </div>
        {/if}
      </div>
    {/each}
  </div>
  <div class="storage">
    <b class="title"><Icon name="disk" size={20} />{t("data.storage.title")}</b>
    <dl>
      <dt class="muted">{t("data.storage.report")}</dt>
      <dd>"{tree?.get("/report")?.data}"</dd>
      {#if highest}
        <dt class="muted">{t("data.storage.highest")}</dt>
        <dd><span class="token">{highest}</span></dd>
      {/if}
    </dl>
  </div>
</div>

<style>
  .figure {
    display: flex;
    flex-direction: column;
    max-width: 34rem;
    margin: 0 auto;
    padding: 0.75rem;
    overflow: auto;
  }

  .holders {
    display: flex;
    flex: 0 1 19rem;
    min-height: 13rem;
  }

  .holder,
  .wire {
    display: flex;
    flex: 1;
    flex-direction: column;
    align-items: center;
  }

  .role {
    padding: 0.125rem 0.75rem;
    border: 0.125rem solid var(--ok);
    border-radius: 1rem;
    background: var(--ok);
    color: var(--surface);
    font-size: 0.875rem;
  }

  .lost {
    border: 0.125rem dashed var(--danger);
    background: var(--surface);
    color: var(--danger);
  }

  .wire {
    background: linear-gradient(currentColor 0 0) top / 0.1875rem calc(100% - 1.375rem) no-repeat;
  }

  .accepted {
    color: var(--ok);
  }

  .rejected {
    color: var(--danger);
  }

  .request {
    display: grid;
    justify-items: center;
    margin: auto 0;
    padding: 0.25rem 0.75rem;
    border: 0.125rem solid;
    border-radius: 0.75rem;
    background: var(--surface);
    line-height: 1.35;
  }

  code {
    padding: 0;
    background: none;
    color: var(--text);
    font-weight: 700;
  }

  .token {
    padding: 0 0.375rem;
    border-radius: 0.375rem;
    background: var(--spot);
  }

  .storage {
    padding: 0.625rem 1rem;
    border: 0.125rem solid var(--line);
    border-radius: 1rem;
    background: var(--surface);
    box-shadow: 0 0.25rem 0 var(--peg);
  }

  .title {
    display: flex;
    align-items: center;
    gap: 0.5rem;
  }

  dl {
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: baseline;
  }

  dd {
    font: 700 1.375rem / 1.4 var(--mono);
    text-align: end;
  }
</style>
