<!-- Stands in for a part that the draft lacks, and loads the page again once that has been built. -->
<script lang="ts">
  import { onMount } from "svelte";

  import { t } from "../i18n/t.svelte";
  import { draftCompleted } from "./draft";

  onMount(() => {
    let isShown = true;
    void draftCompleted().then(() => isShown && location.reload());
    return () => (isShown = false);
  });
</script>

<p class="muted" role="status">{t("draft.building")}</p>

<style>
  p {
    padding: 1rem;
    text-align: center;
  }
</style>
