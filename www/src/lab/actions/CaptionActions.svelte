<!-- The controls beside the caption, which need no selection. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import Icon from "../../ui/Icon.svelte";
  import { viewport } from "../../ui/breakpoints.svelte";
  import ActiveFaults from "./ActiveFaults.svelte";
  import ConsoleButton from "./ConsoleButton.svelte";
  import type { ActionController } from "./action-controller.svelte";
  import { isPaxos } from "./action-conditions";
  import UndoRedo from "./UndoRedo.svelte";

  let { lab, actions }: { lab: LabWith<"player" | "edits" | "opener">; actions: ActionController } =
    $props();
</script>

<div class="controls">
  {#if actions.hasRestarted}
    <button
      class="button"
      aria-label={t("size.return")}
      onclick={() => void lab.opener.openPreviousRun()}
    >
      <Icon name="undo" size={16} /><span>{t("size.return")}</span>
    </button>
  {/if}
  <UndoRedo {lab} />
  {#if !viewport.phone && !(lab.stepPicture && isPaxos(lab.stepPicture))}<ConsoleButton />{/if}
  <ActiveFaults {lab} {actions} />
</div>

<style>
  .controls {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: end;
  }

  @media (width < 60em) {
    span {
      display: none;
    }
  }
</style>
