<!-- Opens and closes the side panel. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { viewport } from "../../ui/breakpoints.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { Workspace } from "./workspace.svelte";

  let { workspace }: { workspace: Workspace } = $props();

  let button = $state<HTMLButtonElement>();

  export function focus(): void {
    button?.focus();
  }
</script>

<button
  bind:this={button}
  class={["button quiet", { icon: viewport.phone }]}
  aria-label={t("header.inspect")}
  aria-expanded={workspace.inspectorOpen}
  onclick={() => (workspace.inspectorOpen = !workspace.inspectorOpen)}
>
  <Icon name="panel" size={viewport.phone ? 18 : 16} />{#if !viewport.phone}
    {t("header.inspect")}
  {/if}
</button>
