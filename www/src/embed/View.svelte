<!-- The stage, the data view or the diagram of an embed, with the actions on the selection. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { ActionController, SelectionActions } from "../actions";
  import { captionOf } from "../i18n/caption";
  import { t } from "../i18n/t.svelte";
  import { truncatedAt } from "../inspector/details/truncated";
  import type { LabApi } from "../model/api";
  import type { Selection } from "../model/picture";
  import Stage from "../stage/Stage.svelte";
  import Lazy from "../ui/Lazy.svelte";
  import type { Anchor, StageView } from "../ui/views";

  type Props = { lab: LabApi; view: StageView };
  let { lab, view }: Props = $props();

  const actions = untrack(() => new ActionController(lab, { select }));
  let anchor = $state.raw<Anchor | null>(null);

  const focus = $derived.by(() => {
    if (actions.highlighted) return actions.highlighted;
    if (lab.playing || lab.futureHidden || !lab.picture) return undefined;
    return new Set(captionOf(lab.picture).hosts);
  });

  /** Returns false if a pending action consumed the selection. */
  function select(selection: Selection): boolean {
    if (actions.pick(selection)) return false;
    lab.select(selection);
    return true;
  }

  $effect.pre(() => {
    void view;
    anchor = null;
  });
</script>

<svelte:window
  onkeydown={({ key, defaultPrevented }) => {
    if (key === "Escape" && !defaultPrevented && !actions.cancel()) lab.select(null);
  }}
/>

<div class="view">
  {#if lab.journal || lab.status === "failed"}
    <Lazy load={() => import("../ui/SimulatorFailure.svelte")}>
      {#snippet children({ default: SimulatorFailure })}<SimulatorFailure {lab} />{/snippet}
    </Lazy>
  {:else if !lab.picture}
    {#if !lab.problem}
      <p role="status">{t("load.core", { kb: Math.round(lab.loading.loaded / 1024) })}</p>
    {/if}
  {:else if view === "data"}
    <Lazy load={() => import("../data/DataView.svelte")}>
      {#snippet children({ default: DataView })}
        <DataView {lab} {focus} onselect={select} onanchor={(to) => (anchor = to)} />
      {/snippet}
    </Lazy>
  {:else if view === "diagram"}
    <Lazy load={() => import("../diagram/SpaceTime.svelte")}>
      {#snippet children({ default: SpaceTime })}
        <SpaceTime {lab} onselect={select} onanchor={(to) => (anchor = to)} embedded />
      {/snippet}
    </Lazy>
  {:else}
    <Stage
      picture={lab.picture}
      selection={lab.selection}
      path={lab.shownPath}
      truncated={truncatedAt(lab, lab.position)}
      bugs={lab.bugs}
      asking={lab.futureHidden}
      reduced={lab.reducedMotion}
      reserve={0}
      {focus}
      onselect={select}
      onanchor={(to) => (anchor = to)}
      onmenu={(selection) => select(selection) && actions.openMenu()}
    />
  {/if}
  {#if !lab.futureHidden}<SelectionActions {lab} {actions} {anchor} hint={false} />{/if}
</div>

<style>
  .view {
    position: relative;
    flex: 1;
    min-width: 0;
    min-height: 0;
    overflow: clip;
  }

  /* A swipe on the stage scrolls the surrounding page. */
  .view :global(*) {
    touch-action: manipulation !important;
  }

  p {
    display: grid;
    place-content: center;
    height: 100%;
    color: var(--muted);
  }
</style>
