<!-- The space-time diagram: one branch over time, or two branches or runs beside each other. -->
<script lang="ts">
  import { tick } from "svelte";

  import { t } from "../i18n/t.svelte";
  import type { MessageId } from "../core/types";
  import type { LabApi } from "../model/api";
  import { eventAt } from "../model/events";
  import type { Selection } from "../model/picture";
  import Icon from "../shell/Icon.svelte";
  import { asked } from "./asked.svelte";
  import { Chosen } from "./chosen.svelte";
  import Compare from "./Compare.svelte";
  import { Find } from "./find.svelte";
  import FindBar from "./FindBar.svelte";
  import One from "./One.svelte";
  import OrderLine from "./OrderLine.svelte";
  import Table from "./Table.svelte";
  import type { Shown, View } from "./view";

  let { lab, row, view = $bindable(), onselect }: {
    lab: LabApi;
    /** From one line to the next, in pixels. */
    row: number;
    view: View;
    onselect: (selection: Selection) => void;
  } = $props();

  /** Pixels of a story millisecond. */
  const SCALES = [0.0015, 0.004, 0.012, 0.03, 0.06, 0.12, 0.24, 0.48];
  let zoom = $state(6);
  const scale = $derived(SCALES[zoom] ?? 0.24);
  const zoomBy = (by: 1 | -1): void => { zoom = Math.min(SCALES.length - 1, Math.max(0, zoom + by)); };
  /** While one is in the diagram these are not for the speed. */
  const press = (event: KeyboardEvent): void => {
    const by = event.key === "+" || event.key === "=" ? 1 : event.key === "-" ? -1 : null;
    if (by === null || event.ctrlKey || event.metaKey || (event.target instanceof Element && event.target.matches("input, select"))) return;
    event.preventDefault();
    zoomBy(by);
  };

  const views = $derived<Shown[]>(lab.lanes.length > 1 ? ["one", "table", "compare", "twin"] : ["one", "table", "twin"]);
  const shown = $derived(views.find((one) => one === view) ?? "one");
  const comparing = $derived(shown === "compare" || shown === "twin");

  const chosen = $derived(new Chosen(lab));
  /** On a phone one asks for it. */
  let finds = $state(false);
  $effect(() => {
    if (!asked.search) return;
    asked.search = false;
    finds = true;
    if (view !== "table") view = "one";
    void tick().then(() => document.querySelector<HTMLElement>("[data-find]")?.focus());
  });
  const find = $derived(new Find(lab));
  /** The place of what is chosen among the events, or of the present moment. */
  const at = $derived.by(() => {
    const { first } = chosen;
    const index = first ? find.events.findIndex(({ life }) => life === first) : -1;
    return index >= 0 ? index : eventAt(find.events, lab.cursor.position);
  });
  const goTo = (index: number): void => {
    const event = find.events[index];
    if (!event) return;
    if (event.life) return choose(event.life);
    onselect(null);
    lab.pause();
    lab.seekPosition(event.position);
  };

  const choose = (arrow: { flight: { id: MessageId }; sent: number }): void => {
    const { id } = arrow.flight;
    lab.pause();
    if (!lab.picture?.flights.some(({ flight, lost }) => flight.id === id && !lost)) lab.seekPosition(arrow.sent);
    onselect({ kind: "flight", id });
  };
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (its buttons take the keys) -->
<section onkeydown={press} class="diagram" class:comparing aria-label={t("diagram.title")}>
  <div class="tools">
    <div class="segment" role="group" aria-label={t("diagram.title")}>
      {#each views as one (one)}
        <button data-view={one} aria-pressed={shown === one} onclick={() => { view = one; }}>{t(`diagram.view.${one}`)}</button>
      {/each}
    </div>
    {#if !comparing}
      <button class="button finder" aria-label={t("diagram.find")} aria-expanded={finds} onclick={() => { finds = !finds; }}><Icon name="find" size={16} /></button>
      <FindBar {lab} {find} {at} open={finds} ongo={goTo} />
    {/if}
    {#if shown !== "table"}<span class="zoom">
      <button class="button" aria-label={t("diagram.farther")} aria-disabled={zoom === 0} onclick={() => zoomBy(-1)}><Icon name="minus" size={16} /></button>
      <button class="button" aria-label={t("diagram.nearer")} aria-disabled={zoom === SCALES.length - 1} onclick={() => zoomBy(1)}><Icon name="plus" size={16} /></button>
    </span>{/if}
  </div>
  {#if shown === "compare"}
    <Compare {lab} {row} {scale} onzoom={zoomBy} {onselect} onchoose={choose} />
  {:else if shown === "twin"}
    {#await import("./TwoRuns.svelte") then { default: TwoRuns }}<TwoRuns {lab} {row} {scale} onzoom={zoomBy} {onselect} onchoose={choose} />{/await}
  {:else}
    <OrderLine {lab} {chosen} />
    {#if shown === "table"}<Table {lab} {chosen} {find} onchoose={choose} />{:else}
    <One {lab} {chosen} {find} {row} {scale} onzoom={zoomBy} {onselect} onchoose={choose} />
    {/if}
  {/if}
</section>

<style>
  .diagram {
    display: flex;
    flex: 0 1 auto;
    flex-direction: column;
    min-height: 0;
    margin-top: 8px;
    border: 1px solid var(--hair);
    border-radius: var(--r-l);
    background: var(--board);
    overflow: hidden auto;
  }

  .diagram > :global(:not(.table)) { flex: none; }
  .tools { display: flex; flex-wrap: wrap; align-items: center; gap: 8px; padding: 3px 6px; border-bottom: 1px solid var(--hair); background: var(--surface); }
  .segment { padding: 2px; }
  .segment button { min-height: 26px; font-size: var(--t-12); }
  .zoom { display: flex; gap: 4px; margin-inline-start: auto; }
  .zoom .button { width: 32px; min-height: 30px; padding: 0; box-shadow: none; }

  .finder { display: none; }

  @media (width < 45em) {
    .finder { display: inline-flex; width: 44px; padding: 0; box-shadow: none; }
  }

  @media (pointer: coarse) {
    .zoom .button, .segment button { min-height: 44px; min-width: 44px; }
  }
</style>
