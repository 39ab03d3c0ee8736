<!-- Links to the scenarios that belong to a lesson. -->
<script module lang="ts">
  import { currentLanguage, loadBundles, t } from "../i18n/t.svelte";
  import { loadArticles } from "./texts";

  const [articles] = await Promise.all([loadArticles("scenarios"), loadBundles("reference")]);
</script>

<script lang="ts">
  import type { LessonId } from "../lesson/catalogue";
  import { hasTooManyClients, scenariosOf } from "./scenarios";

  /** `except` is the scenario that is open. */
  let { lesson, except }: { lesson: LessonId; except?: string } = $props();

  const ids = $derived(scenariosOf(lesson).filter((id) => id !== except && !hasTooManyClients(id)));
</script>

{#if ids.length > 0}
  <details>
    <summary>{t("scenario.more")} · {ids.length}</summary>
    {#each articles.filter(({ key }) => ids.includes(key)) as article (article.key)}
      <a href="#/scenario/{article.key}">{article[currentLanguage()].title}</a>
    {/each}
  </details>
{/if}

<style>
  summary,
  a {
    padding-block: 0.3125rem;
    font-size: var(--t-14);
  }
  summary {
    font-weight: 650;
    cursor: pointer;
  }
  a {
    display: block;
  }
</style>
