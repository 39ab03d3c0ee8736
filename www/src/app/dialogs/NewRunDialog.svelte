<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import type { LabApi } from "../../model/api";
  import {
    ACCEPTORS,
    LEARNERS_MAX,
    PAXOS_DEFAULT,
    PAXOS_PRESETS,
    type PaxosOptions,
    paxosSetup,
    PROPOSERS_MAX,
    supportsPreset,
  } from "../../model/paxos-presets";
  import {
    BOUNDS,
    CLIENTS_MAX,
    DEFAULT,
    ELECTIONS,
    type EnsembleOptions,
    ensembleSetup,
    PRESETS,
    SERVERS_MAX,
  } from "../../model/presets";
  import Dialog from "../../ui/Dialog.svelte";
  import type { Example } from "../examples";

  let {
    lab,
    onstart,
    onclose,
  }: { lab: LabApi; onstart: (setup: Example) => void; onclose: () => void } = $props();

  const PROTOCOLS = ["zab", "paxos"] as const;
  const OBSERVER_MIN_SERVERS = 3;

  let protocol = $state<(typeof PROTOCOLS)[number]>(
    untrack(() => lab.picture?.servers.some(({ paxos }) => paxos)) ? "paxos" : "zab",
  );
  const zab = $state<EnsembleOptions>({ ...DEFAULT });
  const paxos = $state<PaxosOptions>({ ...PAXOS_DEFAULT });
  const timing = $derived(protocol === "zab" ? zab : paxos);

  const range = (from: number, to: number): number[] =>
    Array.from({ length: to - from + 1 }, (_, i) => from + i);

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    if (protocol === "paxos") return onstart(paxosSetup(paxos));
    const setup = ensembleSetup({
      ...zab,
      observer: zab.observer && zab.servers >= OBSERVER_MIN_SERVERS,
    });
    onstart(zab.preset === "running" ? { ...setup, prepare: [] } : setup);
  }
</script>

{#snippet options(values: readonly number[])}
  {#each values as value (value)}<option {value}>{value}</option>{/each}
{/snippet}

<Dialog title={t("new.title")} {onclose}>
  <form {onsubmit}>
    <div class="segment" role="group" aria-label={t("new.protocol")}>
      {#each PROTOCOLS as name (name)}
        <button type="button" aria-pressed={protocol === name} onclick={() => (protocol = name)}>
          {t(`new.protocol.${name}`)}
        </button>
      {/each}
    </div>
    {#if protocol === "zab"}
      <div class="fields">
        <label class="field">
          {t("new.servers")}
          <select name="servers" bind:value={zab.servers}>
            {@render options(range(1, SERVERS_MAX))}
          </select>
        </label>
        <label class="field">
          {t("new.clients")}
          <select name="clients" bind:value={zab.clients}>
            {@render options(range(0, CLIENTS_MAX))}
          </select>
        </label>
        <label class="field election">
          {t("new.election")}
          <select name="election" bind:value={zab.election}>
            {#each ELECTIONS.toReversed() as value (value)}<option {value}>
                {t(`new.election.${value}`)}
              </option>{/each}
          </select>
        </label>
      </div>
      <div class="choices">
        <label class="checkbox">
          <input
            type="checkbox"
            bind:checked={zab.observer}
            disabled={zab.servers < OBSERVER_MIN_SERVERS}
          />
          {t("new.observer")}
        </label>
        <label class="checkbox">
          <input type="checkbox" bind:checked={zab.reconfig} />{t("new.reconfig")}
        </label>
      </div>
    {:else}
      <div class="fields thirds">
        <label class="field">
          {t("new.acceptors")}
          <select bind:value={paxos.acceptors}>{@render options(ACCEPTORS)}</select>
        </label>
        <label class="field">
          {t("new.proposers")}
          <select bind:value={paxos.proposers} disabled={paxos.peers}>
            {@render options(range(1, PROPOSERS_MAX))}
          </select>
        </label>
        <label class="field">
          {t("new.learners")}
          <select bind:value={paxos.learners} disabled={paxos.peers}>
            {@render options(range(0, LEARNERS_MAX))}
          </select>
        </label>
      </div>
      <label class="checkbox">
        <input type="checkbox" bind:checked={paxos.peers} />{t("new.peers")}
      </label>
    {/if}
    <fieldset class="choices">
      <legend>{t("new.preset")}</legend>
      {#if protocol === "zab"}
        {#each PRESETS as value (value)}
          <label class="checkbox">
            <input type="radio" name="preset" {value} bind:group={zab.preset} />{t(
              `new.preset.${value}`,
            )}
          </label>
        {/each}
      {:else}
        {#each PAXOS_PRESETS as value (value)}
          <label class="checkbox">
            <input
              type="radio"
              name="preset"
              {value}
              bind:group={paxos.preset}
              disabled={!supportsPreset(value, paxos)}
            />
            {t(`new.preset.${value}`)}
          </label>
        {/each}
      {/if}
    </fieldset>
    <div class="fields thirds">
      {#each ["delay", "sync", "seed"] as const as name (name)}
        <label class="field">
          {t(`new.${name}`)}
          <input
            type="number"
            {name}
            required
            step="1"
            {...BOUNDS[name]}
            bind:value={timing[name]}
          />
        </label>
      {/each}
    </div>
    <button class="button primary large">{t("new.submit")}</button>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    gap: 0.875rem;
  }

  .segment {
    justify-self: start;
  }

  .fields {
    display: grid;
    grid-template-columns: 1fr 1fr 3fr;
    align-items: end;
    gap: 0.75rem;
  }

  .thirds {
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }

  .choices {
    display: grid;
    min-width: 0;
    padding: 0;
    border: 0;
  }

  legend {
    padding: 0 0 0.125rem;
    font-size: var(--t-13);
    font-weight: 600;
  }

  .primary {
    justify-self: end;
  }

  @media (width < 45em) {
    .fields:not(.thirds) {
      grid-template-columns: 1fr 1fr;
    }

    .election {
      grid-column: 1 / -1;
    }
  }
</style>
