<!-- Undo and Redo. Each appears only when it applies. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import Icon from "../../ui/Icon.svelte";

  let { lab }: { lab: LabWith<"edits"> } = $props();

  const commands = $derived([
    ...(lab.canUndo ? ["undo" as const] : []),
    ...(lab.canRedo ? ["redo" as const] : []),
  ]);
</script>

<!-- Keyed by index, so that the focus stays on the button when the last Undo turns into Redo. -->
{#each commands as command, index (index)}
  <button
    class="button quiet"
    aria-label={t(`actions.${command}`)}
    onclick={() => void lab.edits[command]()}
  >
    <Icon name={command} size={16} /><span>{t(`actions.${command}`)}</span>
  </button>
{/each}

<style>
  @media (width < 60em) {
    span {
      display: none;
    }
  }
</style>
