<!-- The titles of all scenarios without an injected bug, by topic, with a filter. -->
<script lang="ts">
  import { LANGUAGES } from "../../i18n/language";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import { QUERY_LENGTH_MAX, SECTIONS } from "../../ui/navigation";
  import { revealIf } from "../anchor";
  import Prose from "../Prose.svelte";
  import "../reference.css";
  import { STORIES } from "../../course/stories/stories";
  import type { ScenarioText } from "../../course/stories/scenario-text";
  import { TOPIC_NAMES } from "../scenario-topics";
  import { commandOf, hasTooManyClients, type Scenario, SCENARIOS } from "../scenarios";

  /** `anchor` is the scenario or topic to scroll to. */
  let { texts, anchor }: { texts: ScenarioText[]; anchor: string } = $props();

  let query = $state("");

  const textsById = $derived(new Map(texts.map((text) => [text.key, text])));
  const words = $derived(query.toLowerCase().split(/\s+/));
  const shown = $derived(SCENARIOS.filter((scenario) => !scenario.bug && matches(scenario)));
  const obsolete = $derived(shown.filter((scenario) => scenario.isObsolete));
  const current = $derived(shown.filter((scenario) => !scenario.isObsolete));
  const topics = $derived(
    TOPIC_NAMES.filter((name) => current.some(({ topic }) => topic === name)),
  );

  function matches({ id, topic }: Scenario): boolean {
    const text = textsById.get(id);
    if (!text) return false;
    const prose = LANGUAGES.flatMap((language) => [
      text[language].title,
      text.question?.[language],
      ...text[language].paragraphs,
    ]);
    const searched = [id, t(`topic.${topic}`), ...prose].join("\n").toLowerCase();
    return words.every((word) => searched.includes(word));
  }
</script>

<div class="flex-row filter">
  <input
    class="input"
    type="search"
    maxlength={QUERY_LENGTH_MAX}
    aria-label={t("scenarios.filter")}
    placeholder={t("scenarios.filter")}
    bind:value={query}
  />
  <span class="muted" role="status">{t("scenarios.count", { count: shown.length })}</span>
  {#if shown.length === 0}
    <a href="{SECTIONS.manual.search}?{new URLSearchParams({ q: query })}">{t("header.search")}</a>
  {/if}
</div>
{#snippet list(scenarios: Scenario[])}
  <ul class="plain-list">
    {#each scenarios as scenario (scenario.id)}
      {const { id } = $derived(scenario)}
      {const text = $derived(textsById.get(id))}
      {const content = $derived(text?.[currentLanguage()])}
      <li {@attach revealIf(id === anchor)}>
        {#if hasTooManyClients(scenario)}
          <details open={id === anchor}>
            <summary>{content?.title}</summary>
            <Prose paragraphs={content?.paragraphs ?? []} />
            <p class="muted">{t("scenario.tooManyClients", { command: commandOf(scenario) })}</p>
          </details>
        {:else}
          <a href="#/scenario/{id}">{content?.title}</a>
          {#if STORIES.includes(id)}<small class="muted">{t("kind.story")}</small>{/if}
          {#if id === anchor}<Prose paragraphs={content?.paragraphs ?? []} />{/if}
        {/if}
      </li>
    {/each}
  </ul>
{/snippet}

<div class="topics">
  {#each topics as topic (topic)}
    <section class="ref-card">
      <h2 {@attach revealIf(topic === anchor)}>{t(`topic.${topic}`)}</h2>
      {@render list(current.filter((item) => item.topic === topic))}
    </section>
  {/each}
</div>
{#if obsolete.length > 0}
  <details class="ref-card" open={query !== "" || obsolete.some(({ id }) => id === anchor)}>
    <summary>{t("scenarios.obsolete")}</summary>
    {@render list(obsolete)}
  </details>
{/if}

<style>
  .filter {
    gap: 0.25rem 1rem;
    margin-bottom: 1rem;
  }

  input {
    max-width: 26rem;
  }

  .topics {
    columns: 21rem;
    column-gap: 1rem;
  }

  section {
    margin-bottom: 1rem;
    break-inside: avoid;
  }

  h2 {
    margin-bottom: 0.625rem;
    font-size: var(--t-20);
    font-weight: 750;
  }

  li {
    padding-block: 0.25rem;
    font-size: var(--t-14);
    overflow-wrap: anywhere;
  }

  small {
    margin-inline-start: 0.25rem;
    font-size: var(--t-12);
    white-space: nowrap;
  }

  summary {
    cursor: pointer;
  }
</style>
