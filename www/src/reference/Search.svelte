<!-- A search field for a list, with the number of matches. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";

  let { query = $bindable(), found, all }: { query: string; found: number; all: number } = $props();
</script>

<div role="search">
  <input
    class="input"
    type="search"
    aria-label={t("ref.find")}
    placeholder={t("ref.find")}
    bind:value={query}
  />
  <span class="muted" role="status">{query ? t("ref.found", { found, all }) : ""}</span>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.25rem 1rem;
  }
  input {
    max-width: 24rem;
  }
</style>
