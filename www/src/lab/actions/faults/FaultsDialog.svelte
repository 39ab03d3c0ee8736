<!-- Lists all faults by group, and shows the form of the chosen one. -->
<script lang="ts">
  import { onMount, tick, untrack } from "svelte";

  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import { hostName, serverHost } from "../../../engine/model/hosts";
  import type { Picture } from "../../../engine/model/picture/picture";
  import Dialog from "../../../ui/Dialog.svelte";
  import Icon from "../../../ui/Icon.svelte";
  import type { ActionController } from "../action-controller.svelte";
  import { submitLines } from "../forms/submit";
  import { FAULT_NAMES, type FaultName, FAULTS, GROUPS, STAGE_ACTIONS } from "./catalog";
  import FaultForm from "./FaultForm.svelte";
  import { missingFor } from "./field-validation";

  type Props = {
    lab: LabWith<"player" | "edits" | "dismiss">;
    actions: ActionController;
    picture: Picture;
    initial: FaultName | null;
  };
  let { lab, actions, picture, initial }: Props = $props();

  /** These faults depend on a state that is easy to miss, so the list says how to reach it. */
  const EXPLAINED = ["down", "writing", "backedUp"] as const;

  let chosen = $state(untrack(() => initial));
  let list = $state<HTMLElement>();

  // The fault applies to the time at which the dialog was opened.
  onMount(() => {
    lab.player.wait("fault", true);
    return () => lab.player.wait("fault", false);
  });

  function choose(fault: FaultName): void {
    const action = STAGE_ACTIONS[fault];
    if (action) actions.trigger(action, lab.selection);
    else chosen = fault;
  }

  async function onapply(line: string): Promise<string | null> {
    const error = (await submitLines(lab, [line]))?.message ?? null;
    if (error === null) actions.closeDialog();
    return error;
  }

  async function onback(): Promise<void> {
    const previous = chosen;
    chosen = null;
    await tick();
    list?.querySelector<HTMLElement>(`[data-fault=${previous}]`)?.focus();
  }
</script>

<Dialog
  title={t(chosen ? `fault.${chosen}` : "faults.all")}
  wide={!chosen}
  onclose={() => actions.closeDialog()}
>
  {#if chosen}
    <FaultForm fault={chosen} {picture} selection={lab.selection} {onapply} {onback} />
  {:else}
    {#if picture.faults?.tolerated !== undefined}
      {const { voters, away = [], quorum } = $derived(picture.faults)}
      <p class="tolerance">
        {t("faults.tolerance", { voters: voters.length, count: picture.faults.tolerated })}
        {#if away.length > 0}
          <b>
            {t(quorum ? "faults.unavailable" : "faults.noQuorum", {
              servers: away.map((sid) => hostName(serverHost(sid), picture)),
            })}
          </b>
        {/if}
      </p>
    {/if}
    <div class="groups" bind:this={list}>
      {#each GROUPS as group (group)}
        <section>
          <h3>{t(`faults.${group}`)}</h3>
          {#each FAULT_NAMES.filter((fault) => FAULTS[fault].group === group) as fault (fault)}
            {const missing = $derived(missingFor(fault, picture))}
            {const reason = $derived(EXPLAINED.find((condition) => condition === missing))}
            {#if missing === null}
              <button
                class="entry"
                data-fault={fault}
                title={t(`fault.${fault}.help`)}
                onclick={() => choose(fault)}
              >
                <Icon name={FAULTS[fault].icon} size={16} />{t(`fault.${fault}`)}
              </button>
            {:else if reason}
              <p class="entry muted">
                <Icon name={FAULTS[fault].icon} size={16} />
                <span>{t(`fault.${fault}`)}<small>{t(`faults.needs.${reason}`)}</small></span>
              </p>
            {/if}
          {/each}
        </section>
      {/each}
    </div>
  {/if}
</Dialog>

<style>
  .tolerance {
    margin-bottom: 1rem;
    padding: 0.625rem 0.875rem;
    border-radius: var(--r-m);
    background: var(--raised);
    font-size: var(--t-14);
  }

  .groups {
    columns: 15rem;
    gap: 1.25rem;
  }

  section {
    padding-bottom: 0.75rem;
    break-inside: avoid;
  }

  h3 {
    margin-bottom: 0.25rem;
    padding: 0 0.5rem 0.375rem;
    border-bottom: 1px solid var(--hair);
  }

  .entry {
    display: flex;
    align-items: center;
    gap: 0.625rem;
    width: 100%;
    min-height: var(--control);
    padding: 0.1875rem 0.5rem;
    border: 0;
    border-radius: 0.5rem;
    background: none;
    font-size: var(--t-14);
    line-height: 1.3;
    text-align: start;
  }

  button {
    font-weight: 600;
    cursor: pointer;
  }

  button.entry:hover {
    background: var(--raised);
  }

  small {
    display: block;
    font-size: var(--t-12);
  }
</style>
