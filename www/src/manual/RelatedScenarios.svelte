<!-- Links to a few scenarios that follow on from a lesson or from another scenario. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import BugLabel from "../lab/bugs/BugLabel.svelte";
  import type { LessonId } from "../course/lesson/catalogue";
  import { playsAsStory } from "../course/stories/stories";
  import Lazy from "../ui/Lazy.svelte";
  import { loadScenarioTexts } from "./load-scenario-texts";
  import { neighborsOf, relatedToLesson, type Scenario } from "./scenarios";

  let { lesson, scenario }: { lesson: LessonId; scenario?: Scenario } = $props();

  // A lesson shows its stories as cards.
  const related = $derived(
    scenario
      ? neighborsOf(scenario)
      : relatedToLesson(lesson).filter(({ id }) => !playsAsStory(id)),
  );
</script>

{#if related.length > 0}
  <Lazy load={loadScenarioTexts}>
    {#snippet children(articles)}
      <details>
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
