<!-- A field that narrows a list, and how much of the list is left. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";

  let { sought = $bindable(), found, all }: { sought: string; found: number; all: number } = $props();
</script>

<div role="search">
  <input class="input" type="search" aria-label={t("ref.find")} placeholder={t("ref.find")} bind:value={sought} />
  <span class="muted" role="status">{sought ? t("ref.found", { found, all }) : ""}</span>
</div>

<style>
  div { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 16px; }
  input { max-width: 24rem; }
</style>
