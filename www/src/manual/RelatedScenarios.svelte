<!-- Links to a few scenarios that follow on from a lesson or from another scenario. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import BugLabel from "../lab/bugs/BugLabel.svelte";
  import type { LessonId } from "../course/lesson/catalogue";
  import Lazy from "../ui/Lazy.svelte";
  import { loadScenarioTexts } from "./load-scenario-texts";
  import { neighborsOf, relatedToLesson, type Scenario } from "./scenarios";

  /** With `scenario`, the list is collapsed, to leave room for the scenario's own text. */
  let { lesson, scenario }: { lesson: LessonId; scenario?: Scenario } = $props();

  const related = $derived(scenario ? neighborsOf(scenario) : relatedToLesson(lesson));
</script>

{#if related.length > 0}
  <Lazy load={loadScenarioTexts}>
    {#snippet children(articles)}
      <details open={!scenario}>
        <summary>{t("scenario.more")}</summary>
        {#each related as { id, bug } (id)}
          <p>
            <a href="#/scenario/{id}">
              {articles.find(({ key }) => key === id)?.[currentLanguage()].title}
            </a>
            {#if bug}<BugLabel {bug} />{/if}
          </p>
        {/each}
      </details>
    {/snippet}
  </Lazy>
{/if}

<style>
  summary,
  p {
    padding-block: 0.3125rem;
    font-size: var(--t-14);
  }
  summary {
    font-weight: 650;
    cursor: pointer;
  }
</style>
