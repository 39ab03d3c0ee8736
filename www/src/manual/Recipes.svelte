<!-- Each recipe's design and failure modes, beside the code that handles them. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import RichText from "../course/lesson/RichText.svelte";
  import { revealIf } from "./anchor";
  import Code from "./Code.svelte";
  import LessonLink from "./LessonLink.svelte";
  import { LIBRARIES, excerptOf, EXAMPLES } from "./recipes";
  import type { Article } from "./texts";

  let { texts, anchor }: { texts: Article[]; anchor: string } = $props();

  const PARTS = [0, 1, 2, 3] as const;
  let library = $state.raw<(typeof LIBRARIES)[number]>(LIBRARIES[0]);
</script>

<div class="choice">
  <div class="segment" role="group" aria-label={t("recipe.library")}>
    {#each LIBRARIES as item (item.name)}
      <button
        aria-pressed={item === library}
        onclick={() => {
          library = item;
        }}
      >
        {item.name}
      </button>
    {/each}
  </div>
</div>
{#each texts as text (text.key)}
  {const { title, paragraphs } = $derived(text[currentLanguage()])}
  {const example = $derived(EXAMPLES[text.key])}
  <section class="ref-card">
    <h2 {@attach revealIf(text.key === anchor)}>{title}</h2>
    <div class="ref-two">
      <div>
        {#each PARTS as part (part)}
          <h3>{t(`recipe.part.${part}`)}</h3>
          <p><RichText text={paragraphs[part] ?? ""} /></p>
        {/each}
        {#if example}
          <div class="ref-links">
            <LessonLink id={example.lesson} />
            <a href="#/scenario/{example.scenario}">
              {t("scenario.watch")}
            </a>
          </div>
        {/if}
      </div>
      <Code name={library.file} code={excerptOf(library.program, text.key)} />
    </div>
  </section>
{/each}

<style>
  .choice {
    position: sticky;
    z-index: 1;
    top: 0;
    margin-block: -0.5rem;
    padding-block: 0.5rem;
    background: var(--bg);
  }
  p {
    margin-bottom: 0.75rem;
  }

  /* Wide enough for the longest line of code. */
  @media (width >= 60em) {
    section .ref-two {
      grid-template-columns: 1fr minmax(35rem, 1fr);
    }
  }
</style>
