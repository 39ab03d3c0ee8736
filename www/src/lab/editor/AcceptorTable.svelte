<!-- One row of initial state for each Paxos acceptor. -->
<script lang="ts">
  import type { PaxosSetup } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import type { Draft } from "./draft.svelte";
  import { numberText, processName } from "./paxos-names";
  import StateRemarks from "./StateRemarks.svelte";
  import ValueField from "./ValueField.svelte";

  let { draft, paxos }: { draft: Draft; paxos: PaxosSetup } = $props();

  const COLUMNS = ["promised", "accepted", "value"] as const;

  const lastProposer = $derived(paxos.proposers.at(-1));
  /** An acceptor whose proposal has a number, but no value yet. */
  const unfinished = $derived(paxos.acceptors.find(({ accepted }) => accepted?.value === ""));
</script>

<div class="acceptors">
  <div class="row head" aria-hidden="true">
    <span></span>
    {#each COLUMNS as column (column)}<span>{t(`setup.acceptor.${column}`)}</span>{/each}
  </div>
  {#each paxos.acceptors as { sid, written_promise, promised, accepted } (sid)}
    {const name = $derived(processName(sid))}
    {const values = $derived({
      promised: numberText(written_promise),
      accepted: numberText(accepted?.ballot),
      value: accepted?.value ?? "",
    })}
    <div class="row" role="group" aria-label={name}>
      <b>{name}</b>
      {#each COLUMNS as column (column)}
        <ValueField
          label="{name} {t(`setup.acceptor.${column}`)}"
          value={values[column]}
          placeholder={(column === "promised" && numberText(promised)) || t("setup.nothing")}
          onchange={(text) => draft.enter({ set: "setting", key: `${column}.${sid}`, text })}
        />
      {/each}
    </div>
  {/each}
  <p class="muted">
    {t("setup.numberHint")}
    {#if lastProposer}{t("setup.plainNumber", { name: processName(lastProposer.sid) })}{/if}
  </p>
  <div class="remarks" role="status">
    {#if unfinished}
      <p>{t("setup.needsValue", { name: processName(unfinished.sid) })}</p>
    {:else}
      <StateRemarks {draft} />
    {/if}
  </div>
</div>

<style>
  .acceptors,
  .remarks {
    display: grid;
    gap: 0.5rem;
  }

  .row {
    display: grid;
    grid-template-columns: 1.75rem repeat(3, minmax(0, 11rem));
    align-items: start;
    gap: 0.5rem;
  }

  b {
    line-height: var(--control);
  }

  .head {
    align-items: end;
    color: var(--muted);
    font-weight: 600;
  }

  .head,
  .muted {
    font-size: var(--t-13);
  }
</style>
