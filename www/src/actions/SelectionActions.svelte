<!-- Everything that actions show over the stage. Mount it in the positioned box that holds the stage. -->
<script lang="ts">
  import { untrack } from "svelte";

  import type { LabApi } from "../model/api";
  import Lazy from "../ui/Lazy.svelte";
  import { viewport } from "../ui/viewport.svelte";
  import type { Anchor } from "../ui/views";
  import ActionBar from "./ActionBar.svelte";
  import { type ActionId, actionsFor } from "./available";
  import type { ActionController } from "./controller.svelte";
  import Floating from "./Floating.svelte";
  import PendingPrompt from "./PendingPrompt.svelte";
  import type { Rect } from "./placement";
  import StageHint from "./StageHint.svelte";

  type Props = {
    lab: LabApi;
    actions: ActionController;
    /** Where the selection is drawn, or null if the current view does not show it. */
    anchor: Anchor | null;
    /** Whether to invite the user to select something. */
    hint?: boolean;
    /** Whether to show the action bar. */
    bar?: boolean;
    /** Whether there is a panel to the right of the stage that a form may cover. */
    sidePanel?: boolean;
    /** Limits the bar to these actions, which all become buttons. */
    only?: readonly ActionId[] | null;
    /** Whether playback stops for the user's turn, as in a task. */
    turnBased?: boolean;
  };
  let {
    lab,
    actions,
    anchor,
    hint = true,
    bar = true,
    sidePanel = false,
    only,
    turnBased = false,
  }: Props = $props();

  let layer = $state<HTMLElement>();
  let layerSize = $state.raw<DOMRectReadOnly>();

  const { selection } = $derived(lab);
  const { pending, form, dialog } = $derived(actions);
  const picture = $derived(selection || pending || form || dialog ? lab.picture : lab.stepPicture);
  const available = $derived.by(() => {
    const all = picture && actionsFor(selection, picture);
    if (!all || !only) return all;
    return {
      primary: [...all.primary, ...all.more].filter(({ id }) => only.includes(id)),
      more: [],
    };
  });
  const selectionAnchor = $derived(selection ? anchor : null);

  function stage(): Rect {
    void layerSize;
    const { x = 0, y = 0, width = 0, height = 0 } = layer?.getBoundingClientRect() ?? {};
    return { x, y, width, height };
  }

  // Playback pauses while the user chooses a message.
  const choosingMessage = $derived(
    pending?.kind === "message" && picture?.flights.some(({ lost }) => !lost) === true,
  );
  $effect(() => {
    const choosing = choosingMessage;
    untrack(() => lab.wait("message", choosing));
  });

  // On a phone the bar covers much of the stage. An action, a step or the start of playback
  // dismisses it until the next selection. In a task, it returns as soon as playback stops.
  let dismissed = $state(false);
  const { editCount, playing } = $derived(lab);
  $effect(() => {
    void editCount;
    if (!turnBased) dismissed = true;
  });
  $effect(() => {
    void lab.position;
    if (!turnBased && !untrack(() => playing)) dismissed = true;
  });
  $effect(() => {
    if (playing || turnBased) dismissed = playing;
  });
  $effect(() => {
    void [selection, actions.picks];
    dismissed = false;
  });
  const showsBar = $derived(bar && !(dismissed && viewport.phone));

  const runs = $derived(lab.runs);
  $effect(() => {
    void runs;
    // A new run may be opened in order to show the fault dialog.
    untrack(() => actions.dialog ?? actions.cancel());
  });
</script>

<div class="layer" bind:this={layer} bind:contentRect={layerSize}>
  {#if picture}
    <StageHint {lab} invite={hint && !selection && !pending && !form} />
    {#if form}
      {@const docked = sidePanel && form.kind !== "duration"}
      <Floating
        anchor={docked || viewport.phone ? null : selectionAnchor}
        {stage}
        frozen={lab.playing}
        dock={docked ? "side" : "corner"}
      >
        <Lazy load={() => import("./forms/FormPanel.svelte")}>
          {#snippet children({ default: FormPanel })}
            {#key form}<FormPanel {lab} {picture} {form} onclose={() => actions.cancel()} />{/key}
          {/snippet}
        </Lazy>
      </Floating>
    {:else if pending}
      <Floating
        anchor={actions.highlighted && selection?.kind === "server" ? anchor : null}
        {stage}
        frozen={lab.playing}
      >
        <PendingPrompt {actions} {pending} {picture} />
      </Floating>
    {:else if showsBar && selection && available && available.primary.length > 0}
      <Floating {anchor} {stage} frozen={lab.playing}>
        <ActionBar {actions} {available} {picture} {selection} named={!anchor} />
      </Floating>
    {/if}
  {/if}
</div>

{#if dialog && picture}
  <Lazy load={() => import("./faults/FaultsDialog.svelte")} onclose={() => actions.closeDialog()}>
    {#snippet children({ default: FaultsDialog })}
      <FaultsDialog {lab} {actions} {picture} initial={dialog?.fault ?? null} />
    {/snippet}
  </Lazy>
{/if}

<style>
  .layer {
    position: absolute;
    inset: 0;
    pointer-events: none;
  }
</style>
