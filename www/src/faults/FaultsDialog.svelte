<!-- Everything that can be done to an ensemble: first all acts by their groups, then the form of the one that was chosen. -->
<script lang="ts">
  import { tick, untrack } from "svelte";

  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import Dialog from "../shell/Dialog.svelte";
  import Icon from "../shell/Icon.svelte";
  import type { Palette } from "../shell/palette.svelte";
  import FaultForm from "./FaultForm.svelte";
  import { hindrance } from "./form";
  import InForce from "./InForce.svelte";
  import { GROUPS, OFFERED, type Offered, OFFERS } from "./offers";

  let { lab, palette }: { lab: LabApi; palette: Palette } = $props();

  let chosen = $state<Offered | null>(null);
  let root = $state.raw<HTMLElement>();

  // An act is done to the moment in which it was chosen.
  $effect(() => {
    untrack(() => lab.wait("fault", true));
    return () => lab.wait("fault", false);
  });

  const close = (): void => root?.closest("dialog")?.close();
  const ondo = (line: string): void => {
    void lab.act(line);
    close();
  };
  const choose = (act: Offered): void => {
    const { tool } = OFFERS[act];
    if (tool) {
      close();
      palette.take(tool);
    } else chosen = act;
  };
  const onback = async (): Promise<void> => {
    const before = chosen;
    chosen = null;
    await tick();
    root?.querySelector<HTMLElement>(`[data-fault=${before}]`)?.focus();
  };
</script>

<Dialog title={t(chosen ? `fault.${chosen}` : "faults.all")} wide={!chosen} onclose={() => { palette.showsAll = false; }}>
  <div bind:this={root}>
    {#if lab.picture && chosen}
      <FaultForm act={chosen} picture={lab.picture} selection={lab.selection} {ondo} {onback} />
    {:else if lab.picture}
      {@const { picture } = lab}
      <InForce {picture} {ondo} />
      <div class="groups">
        {#each GROUPS as group (group)}
          <section>
            <h3>{t(`faults.${group}`)}</h3>
            <div class="menu">
              {#each OFFERED.filter((act) => OFFERS[act].group === group) as act (act)}
                {@const why = hindrance(act, picture)}
                {#if why !== "zookeeper"}
                  <button data-fault={act} aria-disabled={why !== null} title={t(`fault.${act}.what`)} onclick={() => { if (!why) choose(act); }}>
                    <Icon name={OFFERS[act].icon} size={16} />
                    <span>{t(`fault.${act}`)}{#if why}<small>{t(`needs.${why}`)}</small>{/if}</span>
                  </button>
                {/if}
              {/each}
            </div>
          </section>
        {/each}
      </div>
    {/if}
  </div>
</Dialog>

<style>
  .groups {
    columns: 15rem;
    gap: 20px;
  }

  section {
    break-inside: avoid;
    padding-bottom: 12px;
  }

  h3 {
    padding: 0 8px 6px;
    border-bottom: 1px solid var(--hair);
  }

  .menu {
    gap: 0;
    padding: 4px 0 0;
    border: 0;
    box-shadow: none;
  }

  button {
    display: grid;
    grid-template-columns: auto 1fr;
    padding: 3px 8px;
    line-height: 1.3;
  }

  @media (pointer: fine) {
    button {
      min-height: 32px;
    }
  }
</style>
