<!-- All scenarios, grouped by topic. -->
<script lang="ts">
  import BugLabel from "../lab/bugs/BugLabel.svelte";
  import { currentLanguage, t } from "../i18n/t.svelte";
  import { revealIf } from "./anchor";
  import Prose from "./Prose.svelte";
  import { commandOf, hasTooManyClients, SCENARIOS, TOPIC_NAMES } from "./scenarios";
  import type { Article } from "./texts";

  let { texts, anchor }: { texts: Article[]; anchor: string } = $props();

  const contents = $derived(new Map(texts.map((text) => [text.key, text[currentLanguage()]])));

  // Drawing all topics at once blocks a slow device for half a second, so each frame adds one.
  let drawnCount = $state(1);
  $effect(() => {
    if (drawnCount >= TOPIC_NAMES.length) return undefined;
    const frame = requestAnimationFrame(() => (drawnCount += 1));
    return () => cancelAnimationFrame(frame);
  });
  /** Scrolling to an anchor needs the whole page. */
  const topics = $derived(anchor ? TOPIC_NAMES : TOPIC_NAMES.slice(0, drawnCount));
</script>

<nav class="ref-links" aria-label={t("scenario.topics")}>
  <a href="#/learn/search">{t("examples.title")}</a>
  {#each TOPIC_NAMES as topic (topic)}
    <a href="#/learn/scenarios/{topic}">{t(`topic.${topic}`)}</a>
  {/each}
</nav>
{#each topics as topic (topic)}
  <section class="ref-card">
    <h2 {@attach revealIf(topic === anchor)}>{t(`topic.${topic}`)}</h2>
    <dl>
      {#each SCENARIOS.filter((item) => item.topic === topic) as scenario (scenario.id)}
        {@const { id, bug } = scenario}
        {@const content = contents.get(id)}
        <div class="ref-row" {@attach revealIf(id === anchor)}>
          <dt>
            {#if hasTooManyClients(scenario)}
              {content?.title}
            {:else}
              <a href="#/scenario/{id}">{content?.title}</a>
            {/if}
            {#if bug}<br /><BugLabel {bug} />{/if}
          </dt>
          <dd>
            <Prose paragraphs={content?.paragraphs ?? []} />
            {#if hasTooManyClients(scenario)}
              <small>{t("scenario.tooManyClients", { command: commandOf(scenario) })}</small>
            {/if}
          </dd>
        </div>
      {/each}
    </dl>
  </section>
{/each}

<style>
  nav a {
    min-height: 1.5rem;
  }
</style>
