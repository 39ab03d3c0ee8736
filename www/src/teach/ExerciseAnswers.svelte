<!-- The answers to a handout's exercises, each with the scenario that shows it. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import type { Article } from "../manual/texts";

  let { exercises }: { exercises: readonly Article[] } = $props();
</script>

<dl>
  {#each exercises as text, index (text.key)}
    {const { title, paragraphs } = $derived(text[currentLanguage()])}
    <div class="ref-row">
      <dt>{index + 1}. {title}</dt>
      <dd>
        {paragraphs[0]}
        <small><a href="#/scenario/{text.key}">{t("scenario.watch")}</a></small>
      </dd>
    </div>
  {/each}
</dl>
