<!-- All messages in flight. The list is one stop for the Tab key; arrows select, and the keys of the acts work on what is selected. -->
<script lang="ts">
  import { tick } from "svelte";

  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import Piece from "../pieces/Piece.svelte";
  import MessageName from "./MessageName.svelte";
  import { messageToken, stateOf } from "./messages";
  import { nameIn } from "./words";

  let { lab }: { lab: LabApi } = $props();
  /** So many are drawn: the page of the list that has the selected one. */
  const PAGE = 30;
  /** What is lost is no longer under way, though it is still drawn for a moment. */
  const listed = $derived(lab.picture?.flights.filter(({ lost }) => !lost) ?? []);
  const id = $derived(lab.selection?.kind === "flight" ? lab.selection.id : null);
  const index = $derived(listed.findIndex(({ flight }) => flight.id === id));
  const first = $derived(Math.max(0, index - (index % PAGE)));
  let list: HTMLElement;
  /** Where the keys were: they go on from there when that message is gone. */
  let place = 0;

  async function choose(to: number): Promise<void> {
    place = Math.max(0, Math.min(to, listed.length - 1));
    const now = listed[place];
    if (!now) return;
    lab.select({ kind: "flight", id: now.flight.id });
    await tick();
    list.querySelector("[aria-selected=true]")?.scrollIntoView({ block: "nearest" });
  }

  function walk(event: KeyboardEvent): void {
    const by = (step: number): number => (index === -1 ? place : index + step);
    const to = { ArrowDown: by(1), ArrowUp: by(-1), PageDown: by(PAGE), PageUp: by(-PAGE), Home: 0, End: Infinity }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    void choose(to);
  }
</script>

<div class="pane-section">
  <h3><span id="pane-flights">{t("pane.message.list")}</span><small>{listed.length}</small></h3>
  <p id="pane-flights-keys" class="muted" class:keys={listed.length > 0}>{t(listed.length > 0 ? "flights.keys" : "pane.message.none")}</p>
  <!-- The list keeps the focus, because its messages come and go. -->
  <ul
    class="pane-list" role="listbox" tabindex={listed.length > 0 ? 0 : -1} aria-labelledby="pane-flights" aria-describedby="pane-flights-keys"
    aria-activedescendant={index === -1 ? undefined : `flight-${id}`} onkeydown={walk} bind:this={list}
  >
    {#each listed.slice(first, first + PAGE) as now, i (now.flight.id)}
      {@const { flight } = now}
      <!-- svelte-ignore a11y_click_events_have_key_events (the list takes the keys) -->
      <li
        id="flight-{flight.id}" class="pane-pick" role="option" aria-selected={flight.id === id} aria-posinset={first + i + 1}
        aria-setsize={listed.length} onclick={() => lab.select({ kind: "flight", id: flight.id })}
      >
        <Piece piece={messageToken(now, 12)} box={{ x: -18, y: -21, width: 42, height: 38 }} />
        <span class="what">
          <b><MessageName {flight} /></b>
          <small>{nameIn(lab.picture, flight.from)} → {nameIn(lab.picture, flight.to)} · {t(`pane.message.${stateOf(now)}`)}</small>
        </span>
      </li>
    {/each}
  </ul>
  {#if listed.length > PAGE}
    <div class="pane-line">
      <button type="button" class="button" onclick={() => choose(first - PAGE)}>{t("flights.earlier")}</button>
      {first + 1}–{Math.min(first + PAGE, listed.length)}
      <button type="button" class="button" onclick={() => choose(first + PAGE)}>{t("flights.later")}</button>
    </div>
  {/if}
</div>

<style>
  ul { border-radius: var(--r-m); }
  [aria-selected="true"] { border-color: var(--text); background: var(--sel); }
  .what { min-width: 0; overflow-wrap: anywhere; line-height: 1.35; }
  .what small { display: block; color: var(--muted); font-size: var(--t-12); }
  p.keys { font-size: var(--t-12); }
  @media (pointer: coarse) { .keys { display: none; } }
</style>
