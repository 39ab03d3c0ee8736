<!-- The scenarios of a lesson, by their questions. -->
<script lang="ts">
  import { currentLanguage, loadBundles, t } from "../i18n/t.svelte";
  import type { LessonId } from "../lesson/catalogue";
  import { isCrowd, scenariosOf } from "./scenarios";
  import { textsOf } from "./texts";

  let { lesson, but }: { lesson: LessonId; /** The one that is open. */ but?: string } = $props();

  const ids = $derived(scenariosOf(lesson).filter((id) => id !== but && !isCrowd(id)));
</script>

{#await Promise.all([textsOf("scenarios"), loadBundles("reference")]) then [texts]}
  {#if ids.length > 0}
    <details>
      <summary>{t("scenario.more")} · {ids.length}</summary>
      {#each texts.filter(({ key }) => ids.includes(key)) as text (text.key)}
        <a href="#/scenario/{text.key}">{text[currentLanguage()].title}</a>
      {/each}
    </details>
  {/if}
{/await}

<style>
  summary, a { padding-block: 5px; font-size: var(--t-14); }
  summary { font-weight: 650; cursor: pointer; }
  a { display: block; }
</style>
