<!-- A link to the manual's description of a difference from ZooKeeper. It leaves the run open. -->
<script lang="ts">
  import type { Difference } from "../i18n/differences";
  import { currentLanguage, t } from "../i18n/t.svelte";

  let { difference }: { difference: Difference | null } = $props();
</script>

{#if difference}
  {const { route, rule } = $derived(difference)}
  <a
    href="?lang={currentLanguage()}{route}"
    title={rule && t("departure.rule", { rule: t(rule) })}
    target="_blank"
    rel="noopener"
    data-export="skip"
  >
    {t("caption.differs")}
  </a>
{/if}

<style>
  a {
    display: inline-block;
    font-size: max(0.75rem, 0.68em);
    font-weight: 500;
  }
</style>
