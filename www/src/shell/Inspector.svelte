<script lang="ts">
  // What is selected, in detail: one tab at a time. On a phone it is a sheet of three heights.
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { PANES } from "../panes";
  import { bringIntoView } from "./in-view";
  import { type Show, type Tab, TABS } from "./tabs";

  let { lab, tab = $bindable(), phone, onshow, height = $bindable() }: {
    lab: LabApi; tab: Tab; phone: boolean; onshow: Show;
    /** Of the sheet: 0 only its tabs, 1 half, 2 full. */
    height: number;
  } = $props();

  const isPaxos = $derived(lab.picture?.servers.some(({ paxos }) => paxos) ?? false);
  /** Paxos has no logs and no clients, and ballots in the place of votes. */
  const OF_PAXOS: readonly Tab[] = ["story", "server", "message", "votes", "checks"];
  const tabs: readonly Tab[] = $derived(isPaxos ? OF_PAXOS : TABS);
  const shown = $derived(tabs.includes(tab) ? tab : "server");
  const paneOf = (name: Tab) => (isPaxos && name === "votes" ? "ballots" : name);
  const broken = $derived(lab.picture?.broken.length ?? 0);

  let pane: HTMLElement;
  let row: HTMLElement;
  // Another tab begins at its top.
  $effect(() => {
    void shown;
    pane.scrollTop = 0;
    bringIntoView(row, "[aria-selected=true]", 40);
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
<div class="tabs" class:region={phone} class:few={isPaxos} role="tablist" aria-label={t("tab.title")} tabindex="-1" onkeydown={walk} bind:this={row}>
  {#each tabs as name (name)}
    <button
      id="tab-{name}"
      role="tab"
      aria-selected={shown === name}
      aria-controls="pane"
      tabindex={shown === name ? 0 : -1}
      onclick={() => { tab = name; if (phone && height === 0) height = 1; }}
    >{t(isPaxos && name === "server" ? "tab.process" : `tab.${paneOf(name)}`)}{#if name === "checks" && broken > 0}<b>{broken}</b>{/if}</button>
  {/each}
</div>
<!-- Who has sent something wants to see on the stage what comes of it: nothing may lie over it. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex (a region that scrolls must be reached by keys) -->
<div
  bind:this={pane} id="pane" class="pane" role="tabpanel" aria-labelledby="tab-{shown}" tabindex="0" hidden={phone && height === 0}
  onsubmit={() => { if (phone && height === 2) height = 0; }}
>
  {#await PANES[paneOf(shown)]() then { default: Pane }}<Pane {lab} {onshow} />{/await}
</div>

<style>
  /* Two rows: the protocol, and what is built on it. One where there is room. */
  .tabs {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: 2px;
    margin: 10px 12px 0;
    padding: 3px;
    border-radius: 11px;
    background: var(--groove);
  }

  .tabs button {
    flex: 1 0 3.5rem;
    min-height: 30px;
    padding: 0 4px;
    border: 0;
    border-radius: 8px;
    background: none;
    font-size: var(--t-12);
    font-weight: 600;
    white-space: nowrap;
    cursor: pointer;
  }

  .tabs button:hover {
    background: var(--raised);
  }

  .tabs button[aria-selected="true"] {
    background: var(--ink-btn);
    color: var(--ink-btn-text);
  }

  .tabs b {
    margin-inline-start: 4px;
    padding: 0 5px;
    border-radius: 8px;
    background: var(--danger);
    color: var(--surface);
  }

  /* A sheet has the height for one row. Half a tab at its edge says that there are more. */
  .region {
    flex-wrap: nowrap;
    gap: 0;
    margin: 0 8px;
    overflow-x: auto;
    scrollbar-width: none;
  }

  .region:not(.few) button {
    flex-basis: calc(100% / 5.5);
  }

  @media (pointer: coarse) {
    .tabs button {
      min-height: 44px;
    }
  }

  .tabs button:focus-visible {
    outline-offset: 0;
  }

  .pane {
    flex: 1;
    min-height: 0;
    padding: 16px 18px 20px;
    position: relative;
    overflow: auto;
    scroll-padding-block: 12px;
  }

  .pane:focus-visible {
    outline-offset: -3px;
  }

  @media (forced-colors: active) {
    .tabs button[aria-selected="true"] {
      border: 2px solid;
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
