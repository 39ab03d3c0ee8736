<!-- A printable sheet with rules and exercises: for a lecture, or for the whole course. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import type { Article } from "../manual/texts";
  import { publicLink } from "../ui/share-link-and-embed-code";
  import { readDraft } from "./playlist/drafts";
  import { playlistTitle } from "./playlist/items";
  import { exercisesOf, handoutSlides } from "./ready/materials";
  import { findReady, readyLectures } from "./ready/lectures";
  import Figure from "./slides/Figure.svelte";
  import SlideContent from "./slides/SlideContent.svelte";

  type Props = { name: string; summary: Article[]; exercises: Article[] };
  let { name, summary, exercises }: Props = $props();

  const language = $derived(currentLanguage());
  const draft = $derived(readDraft(name));
  const lecture = $derived(findReady(name)?.lecture ?? draft);
  const shownExercises = $derived(lecture ? exercisesOf(lecture, exercises) : exercises);
</script>

{#snippet choice(href: string, title: string, isCurrent: boolean)}
  <a class={["button", { quiet: !isCurrent }]} {href} aria-current={isCurrent}>{title}</a>
{/snippet}

<div class="playlist-row">
  {@render choice("#/learn/handout", t("handout.rules"), !lecture)}
  {#each readyLectures() as one (one.name)}
    {@render choice(`#/learn/handout/${one.name}`, one.lecture.title, one.name === name)}
  {/each}
  {#if draft}{@render choice(`#/learn/handout/${name}`, playlistTitle(draft), true)}{/if}
  <button class="button primary" onclick={() => window.print()}>{t("handout.print")}</button>
</div>
{#if name !== "" && !lecture}<p class="text-danger" role="alert">{t("handout.unknown")}</p>{/if}
<article class="ref-card sheet" data-theme="light">
  <h2 dir="auto">{lecture ? playlistTitle(lecture) : t("handout.rules")}</h2>
  {#if lecture}
    {#each handoutSlides(lecture) as slide, index (index)}
      <section>
        <h3 dir="auto">{slide.title}</h3>
        <SlideContent {slide} />
      </section>
    {/each}
  {:else}
    <Figure name="write" caption={t("handout.write")} />
    <div class="sheet-rules">
      {#each summary as text (text.key)}
        <section>
          <h3>{text[language].title}</h3>
          <p>{text[language].paragraphs[0]}</p>
        </section>
      {/each}
    </div>
  {/if}
  <p class="muted">Zablab {publicLink("#/learn")}</p>
</article>
{#if shownExercises.length > 0}
  <article
    class={["ref-card sheet sheet-exercises", { "sheet-back": !lecture }]}
    data-theme="light"
  >
    <header>
      <h2>{t("handout.exercises")}</h2>
      <span>{t("handout.name")}</span>
    </header>
    <ol>
      {#each shownExercises as text (text.key)}<li>{text[language].title}</li>{/each}
    </ol>
  </article>
{/if}
