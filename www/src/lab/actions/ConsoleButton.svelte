<!-- Opens or folds the zkCli console. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { closeConsole, consolePanel, openConsole } from "./open-console.svelte";

  /** Shows only the icon. */
  let { compact = false }: { compact?: boolean } = $props();

  let button: HTMLButtonElement;

  // Folding the console removes the element that has the focus.
  $effect(() => {
    if (!consolePanel.open) return;
    return () =>
      setTimeout(() => {
        if (document.activeElement === document.body) button?.focus({ preventScroll: true });
      });
  });
</script>

<button
  bind:this={button}
  class={["button quiet strong", { icon: compact }]}
  aria-expanded={consolePanel.open}
  onclick={() => (consolePanel.open ? closeConsole() : openConsole())}
>
  <Icon name="console" size={16} /><span class={{ "visually-hidden": compact }}>
    {t("action.request")}
  </span>
</button>
