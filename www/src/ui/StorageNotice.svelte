<!-- Says that the browser refuses storage. Inline styles keep it out of the first view's sheet. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import Icon from "./Icon.svelte";

  const STYLE = `position: fixed; inset: 0 0 auto; z-index: 20;
    display: flex; align-items: center; justify-content: center; gap: 0.625rem;
    padding: 0.125rem 0.75rem; background: var(--spot); font-size: var(--t-14)`;

  let isOpen = $state(true);
  let height = $state(0);
</script>

{#if isOpen}
  <!-- The notice stays in view on a long page, and this keeps it from covering the header. -->
  <div style:height="{height}px"></div>
  <p role="alert" style={STYLE} bind:offsetHeight={height}>
    <Icon name="warning" size={16} />
    {t("storage.refused")}
    <button class="button quiet" style:flex="none" onclick={() => (isOpen = false)}>
      {t("dialog.close")}
    </button>
  </p>
{/if}
