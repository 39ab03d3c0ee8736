<!-- Leads from a story to its run. In a small window, it shows only its icon. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";

  let { onclick }: { onclick: () => void } = $props();
</script>

<button class="button quiet" aria-label={t("story.lookCloser")} {onclick}>
  <Icon name="search" size={16} /><span>{t("story.lookCloser")}</span>
</button>

<style>
  @media (width < 50em), (height < 36em) {
    span {
      display: none;
    }
  }
</style>
