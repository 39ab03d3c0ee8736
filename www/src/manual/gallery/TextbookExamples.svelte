<!-- The textbook examples, as cards of the scenarios that show them. -->
<script lang="ts">
  import rows from "gallery:examples";

  import { t } from "../../i18n/t.svelte";
  import CardRows from "./CardRows.svelte";
</script>

<p class="flex-row">
  <a class="button" href="#/learn/misconceptions">{t("gallery.misconceptions")}</a>
  <a class="button" href="#/learn/recap/zab">{t("gallery.notes")}</a>
</p>
<CardRows {rows} />

<style>
  p {
    gap: 0.5rem;
  }
</style>
