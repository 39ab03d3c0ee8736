<!-- The selection's actions, their prompts and their forms. Mount it in the positioned box that holds the stage. -->
<script lang="ts">
  import { untrack } from "svelte";

  import type { LabWith } from "../../engine/model/api";
  import { serverHost } from "../../engine/model/hosts";
  import { viewport } from "../../ui/breakpoints.svelte";
  import Lazy from "../../ui/Lazy.svelte";
  import { markAncestor } from "../../ui/mark-ancestor";
  import ActionBar from "./ActionBar.svelte";
  import { type ActionId, actionsFor, allowedActions } from "./available-actions";
  import type { ActionController } from "./action-controller.svelte";
  import TargetPrompt from "./TargetPrompt.svelte";
  import StageHint from "./StageHint.svelte";

  type Props = {
    lab: LabWith<"player" | "edits" | "queries" | "dismiss">;
    actions: ActionController;
    /** The element that holds the actions. Unless it is beside the piece, they cover a caption. */
    holder: HTMLElement | undefined;
    isBeside?: boolean;
    /** Limits the bar to these actions, which all become buttons. */
    only?: readonly ActionId[] | null;
    /** Whether playback stops for the user's turn, as in a task. */
    turnBased?: boolean;
  };
  let { lab, actions, holder, isBeside = false, only, turnBased = false }: Props = $props();

  let layer = $state<HTMLElement>();

  const { selection } = $derived(lab);
  const { pending, form, dialog } = $derived(actions);
  const picture = $derived(selection || pending || form || dialog ? lab.picture : lab.stepPicture);
  const available = $derived.by(() => {
    const all = picture && actionsFor(selection, picture);
    return all && only ? allowedActions(all, only) : all;
  });

  /** A proposer's form stands above its piece, so that the acceptors stay in view. */
  const formAnchor = $derived.by(() => {
    if (form?.kind !== "proposal" || viewport.phone) return undefined;
    const piece = layer?.parentElement?.querySelector(`[data-host="${serverHost(form.server)}"]`);
    return piece?.getBoundingClientRect();
  });

  /** Moves an element into the holder. Its wrapper stays here, so that Svelte can remove it. */
  function docked(element: HTMLElement): () => void {
    holder?.append(element);
    const unmark = markAncestor("[data-notice]", "actions")(element);
    return () => {
      unmark?.();
      element.remove();
    };
  }

  // Playback pauses while the user chooses a message.
  const choosingMessage = $derived(
    pending?.kind === "message" && picture?.flights.some(({ lost }) => !lost) === true,
  );
  $effect(() => {
    const choosing = choosingMessage;
    untrack(() => lab.player.wait("message", choosing));
  });

  // The bar covers a part of the stage or the caption, so an action, a step or the start of playback
  // dismisses it until the next selection.
  let dismissed = $state(false);
  /** A turn starts to play some time after its action, and must not dismiss a later selection. */
  let isJustPicked = false;
  const { editCount, playing } = $derived(lab);

  function dismiss(): void {
    if (!untrack(() => actions.isPickedDuringAction)) dismissed = true;
  }

  $effect(() => {
    void editCount;
    dismiss();
  });
  $effect(() => {
    // Beside a piece, it stays while the run plays, and when playback comes to rest.
    void lab.position;
    if (!turnBased && !untrack(() => playing || lab.resting)) dismiss();
  });
  $effect(() => {
    if (playing && !(turnBased && isJustPicked)) dismiss();
  });
  $effect(() => {
    void [selection, actions.picks];
    dismissed = false;
    isJustPicked = true;
  });
  const isHeld = $derived(
    selection?.kind === "flight" &&
      picture?.flights.some(({ flight, held }) => held && flight.id === selection.id),
  );
  const showsBar = $derived(!dismissed || (isBeside && isHeld));

  // The learner can aim. In a task, playback stops by itself for each turn.
  const isHostSelected = $derived(selection?.kind === "server" || selection?.kind === "client");
  const isChoosing = $derived(
    (showsBar && isHostSelected) ||
      (pending !== null && pending.kind !== "message") ||
      Boolean(form ?? dialog),
  );
  $effect(() => {
    const waits = isChoosing && !turnBased;
    untrack(() => lab.player.wait("menu", waits));
  });

  const runs = $derived(lab.runs);
  $effect(() => {
    void runs;
    // A new run may be opened in order to show the fault dialog.
    untrack(() => actions.dialog ?? actions.cancel());
  });
</script>

<svelte:window
  onclickcapture={() => (isJustPicked = false)}
  onkeydowncapture={() => (isJustPicked = false)}
/>

<div class="layer" bind:this={layer}>
  {#if picture}
    <StageHint {lab} />
    {#if form}
      <div
        class={["panel form", { anchored: formAnchor }]}
        style:--x={formAnchor && `${formAnchor.x + formAnchor.width / 2}px`}
        style:--y={formAnchor && `${formAnchor.y}px`}
        data-export="skip"
      >
        <Lazy load={() => import("./forms/FormPanel.svelte")}>
          {#snippet children({ default: FormPanel })}
            {#key form}<FormPanel {lab} {picture} {form} onclose={() => actions.cancel()} />{/key}
          {/snippet}
        </Lazy>
      </div>
    {:else if pending}
      <div
        class={["panel", { under: isBeside }]}
        style:--stage-bottom="{layer?.getBoundingClientRect().bottom}px"
        data-export="skip"
      >
        <TargetPrompt {actions} {pending} {picture} />
      </div>
    {/if}
    <div hidden>
      {#if !pending && showsBar && selection && available && available.primary.length > 0}
        <div class="docked" data-export="skip" {@attach docked}>
          <ActionBar {actions} {available} {picture} {selection} {isBeside} />
        </div>
      {/if}
    </div>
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

  /* At the bottom of the window, it covers as little of the stage as possible. */
  .panel {
    position: fixed;
    z-index: 20;
    inset: auto 0 0.5rem;
    width: max-content;
    max-width: calc(100% - 0.5rem);
    margin-inline: auto;
    border: 0.125rem solid var(--ring);
    border-radius: 0.8125rem;
    background: var(--surface);
    box-shadow: 0 0.25rem 0 var(--shadow);
    pointer-events: auto;
  }

  /* Close to the actions that opened it, without covering a server that may be chosen. */
  .under {
    inset: min(var(--stage-bottom) + 0.25rem, 100dvh - 12rem) 0 auto;
  }

  /* A form may be taller than the stage. */
  .form {
    max-height: calc(100dvh - 1rem);
    overflow-y: auto;
  }

  .anchored {
    inset: var(--y) auto auto var(--x);
    translate: clamp(0.5rem - var(--x), -50%, 100vw - var(--x) - 100% - 0.5rem)
      max(-100% - 0.25rem, 0.5rem - var(--y));
  }

  .panel,
  .docked {
    font-size: var(--t-14);
    line-height: 1.35;
  }
</style>
