<!-- The stage, the data view or the diagram of an embed, with the actions on the selection. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { ActionController, SelectionActions } from "../../lab/actions";
  import { captionOf } from "../../i18n/caption";
  import { truncatedAt } from "../../lab/inspector/details/truncated";
  import CurrentView from "../../lab/workbench/CurrentView.svelte";
  import type { LabWith } from "../../engine/model/api";
  import type { Selection } from "../../engine/model/picture";
  import DockedStage from "../../stage/ensemble/DockedStage.svelte";
  import { hiddenAt } from "../../stage/ensemble/detail-levels";
  import Stage from "../../stage/ensemble/Stage.svelte";
  import type { StageView } from "../../ui/views";

  type Props = {
    lab: LabWith<"player" | "edits" | "opener" | "queries" | "select" | "dismiss">;
    view: StageView;
    /** The element that holds the actions on the selection. */
    actionSlot: HTMLElement | undefined;
    /** Whether an empty dock says what it is for. */
    hasPlaceholder?: boolean;
  };
  let { lab, view, actionSlot, hasPlaceholder = true }: Props = $props();

  const actions = untrack(() => new ActionController(lab, { select }));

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
</script>

<svelte:window
  onkeydown={({ key, defaultPrevented }) => {
    if (key === "Escape" && !defaultPrevented && !actions.cancel()) lab.select(null);
  }}
/>

<div class="view">
  <CurrentView {lab} {view} {focus} onselect={select}>
    {#if lab.picture}
      <DockedStage
        picture={lab.picture}
        selection={lab.selection}
        hidden={hiddenAt("protocol", lab.futureHidden)}
        docked={!lab.futureHidden}
        {hasPlaceholder}
      >
        {#snippet children(shown)}
          <Stage
            {...shown}
            path={lab.shownPath}
            truncated={truncatedAt(lab, lab.position)}
            bugs={lab.bugs}
            reduced={lab.reducedMotion}
            {focus}
            onselect={select}
            onmenu={(selection) => select(selection) && actions.openMenu()}
          />
        {/snippet}
      </DockedStage>
    {/if}
  </CurrentView>
  {#if !lab.futureHidden}<SelectionActions {lab} {actions} holder={actionSlot} />{/if}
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
</style>
