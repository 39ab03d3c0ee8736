<script lang="ts">
  // What is selected, in detail: one tab at a time. On a phone it is a sheet of three heights.
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { PANES } from "../panes";
  import { bringIntoView } from "./in-view";
  import { type Show, type Tab, TABS } from "./tabs";

  let { lab, tab = $bindable(), phone, height = $bindable() }: {
    lab: LabApi; tab: Tab; phone: boolean; onshow?: Show;
    /** Of the sheet: 0 only its tabs, 1 half, 2 full. */
    height: number;
  } = $props();

  const isPaxos = $derived(lab.picture?.servers.some(({ paxos }) => paxos) ?? false);
  /** Paxos has neither votes nor logs, and no clients. */
  const OF_PAXOS: readonly (keyof typeof PANES)[] = ["story", "server", "message"];
  const tabs = $derived(isPaxos ? OF_PAXOS : TABS.filter((one): one is keyof typeof PANES => one in PANES));
  const shown = $derived(tabs.find((one) => one === tab) ?? "server");
  const Pane = $derived(PANES[shown]);

  let pane: HTMLElement;
  let row: HTMLElement;
  // Another tab begins at its top.
  $effect(() => {
    void shown;
    pane.scrollTop = 0;
    bringIntoView(row, "[aria-selected=true]");
  });

  /** A grip that is pulled this far goes to the next height there; one that is only touched goes round. */
  const PULL = 24;
  let taken = 0;
  let pulled = false;
  const take = (event: PointerEvent & { currentTarget: Element }): void => {
    taken = event.clientY;
    pulled = false;
    event.currentTarget.setPointerCapture(event.pointerId);
  };
  const letGo = (event: PointerEvent): void => {
    const up = taken - event.clientY;
    pulled = Math.abs(up) >= PULL;
    if (pulled) height = Math.min(2, Math.max(0, height + Math.sign(up)));
  };

  const walk = (event: KeyboardEvent): void => {
    const step = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? -1 : 0;
    // With Shift they are for time, wherever one is.
    if (step === 0 || event.shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    tab = tabs[(tabs.indexOf(shown) + step + tabs.length) % tabs.length] ?? tab;
    document.getElementById(`tab-${tab}`)?.focus();
  };
</script>

{#if phone}
  <button
    class="handle"
    aria-label={t("sheet.height")}
    aria-expanded={height > 0}
    onpointerdown={take}
    onpointerup={letGo}
    onclick={() => { if (!pulled) height = (height + 1) % 3; }}
  ><span></span></button>
{/if}
<div class="tabs" class:few={isPaxos} role="tablist" aria-label={t("tab.title")} tabindex="-1" onkeydown={walk} bind:this={row}>
  {#each tabs as name (name)}
    <button
      id="tab-{name}"
      role="tab"
      aria-selected={shown === name}
      aria-controls="pane"
      tabindex={shown === name ? 0 : -1}
      onclick={() => { tab = name; if (phone && height === 0) height = 1; }}
    >{t(isPaxos && name === "server" ? "tab.process" : `tab.${name}`)}</button>
  {/each}
</div>
<!-- Who has sent something wants to see on the stage what comes of it: nothing may lie over it. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex (a region that scrolls must be reached by keys) -->
<div
  bind:this={pane} id="pane" class="pane" role="tabpanel" aria-labelledby="tab-{shown}" tabindex="0" hidden={phone && height === 0}
  onsubmit={() => { if (phone && height === 2) height = 0; }}
>
  <Pane {lab} />
</div>

<style>
  .tabs {
    display: flex;
    flex: none;
    justify-content: space-between;
    padding: 0 8px;
    overflow-x: auto;
    scrollbar-width: none;
    border-bottom: 1px solid var(--hair);
  }

  .few {
    justify-content: flex-start;
    gap: 14px;
  }

  .tabs button {
    min-height: 46px;
    padding: 0 2px;
    border: 0;
    border-bottom: 3px solid transparent;
    margin-bottom: -1px;
    background: none;
    color: var(--muted);
    font-size: 0.75rem;
    font-weight: 600;
    white-space: nowrap;
    cursor: pointer;
  }

  .tabs button[aria-selected="true"] {
    border-color: var(--text);
    color: var(--text);
  }

  .tabs button:focus-visible {
    outline-offset: -3px;
  }

  .pane {
    flex: 1;
    min-height: 0;
    padding: 16px 18px 20px;
    overflow: auto;
    scroll-padding-block: 12px;
  }

  .pane:focus-visible {
    outline-offset: -3px;
  }

  @media (width < 23.125em) {
    .tabs {
      padding: 0 6px;
    }

    .tabs button {
      padding: 0 3px;
    }
  }

  .handle {
    touch-action: none;
    display: grid;
    flex: none;
    place-items: center;
    min-height: 28px;
    border: 0;
    background: none;
    cursor: pointer;
  }

  .handle span {
    width: 44px;
    height: 5px;
    border-radius: 3px;
    background: var(--line);
  }
</style>
