<!-- The lab's column for a story. -->
<script lang="ts">
  import { onMount } from "svelte";
  import { MediaQuery } from "svelte/reactivity";

  import type { LabWith } from "../../engine/model/api";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import { viewport } from "../../ui/breakpoints.svelte";
  import LessonLink from "../LessonLink.svelte";
  import type { OpenScenario } from "../open-scenario";
  import { markSeen, STORIES } from "../../course/stories/stories";
  import Story from "./Story.svelte";

  type Props = {
    lab: LabWith<"queries">;
    open: OpenScenario;
    isPresenting: boolean;
    onclose: () => void;
  };
  let { lab, open, isPresenting, onclose }: Props = $props();

  const { scenario, text, player } = $derived(open);
  const { title } = $derived(text[currentLanguage()]);
  const nextId = $derived(STORIES[STORIES.indexOf(scenario.id) + 1]);

  const isLow = new MediaQuery("(height < 37.5em)");
  const isCompact = $derived(viewport.phone || isPresenting || isLow.current);

  let story: Story;

  function openNext(): void {
    window.location.hash = `#/scenario/${nextId}`;
  }

  onMount(() => story.focus());
  $effect(() => {
    if (player.isFinished) markSeen(scenario.id);
  });
</script>

<section
  class="flex-column"
  class:with-sweeps={player.isFinished && text.sweeps.length > 0}
  class:presenting={isPresenting}
  aria-label={title}
  data-story
>
  {#if !isCompact}
    <a class="gallery" href="#/learn/scenarios">‹ {t("story.gallery")}</a>
    <h2>{title}</h2>
  {/if}
  <Story
    bind:this={story}
    {lab}
    {text}
    {player}
    {isCompact}
    sequel={nextId ? { label: t("story.nextScenario"), open: openNext } : undefined}
  >
    {#snippet ending()}
      <p class="ending">
        <button class="button" title={t("story.takeOver.help")} onclick={onclose}>
          {t("story.takeOver")}
        </button>
        <LessonLink id={scenario.lesson} titled={!isCompact} />
      </p>
    {/snippet}
  </Story>
</section>

<style>
  section {
    flex: 1;
    gap: 0.5rem;
    min-height: 0;
  }

  .presenting {
    font-size: 1.1875rem;
  }

  .gallery {
    align-self: start;
    font-size: var(--t-14);
  }

  h2 {
    margin-block: -0.25rem;
    font-size: var(--t-20);
    font-weight: 750;
    line-height: 1.2;
  }

  .ending {
    display: flex;
    align-items: center;
    gap: 0.5rem;
    font-size: var(--t-13);
    line-height: 1.25;
  }

  .ending button {
    flex: none;
    padding-inline: 0.625rem;
  }

  @media (height < 30em) {
    section {
      font-size: var(--t-14);
    }
  }

  /* A change of height would move the stage, so only the row of the sweeps adds to it. */
  @media (width < 45em) {
    section {
      flex: none;
      gap: 0.25rem;
      height: 13.5rem;
    }

    .with-sweeps {
      height: 16.5rem;
    }
  }
</style>
