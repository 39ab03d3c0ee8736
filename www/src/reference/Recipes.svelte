<!-- Each recipe: how it works and fails, beside the lines that bear the failure. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import Words from "../lesson/Words.svelte";
  import Code from "./Code.svelte";
  import LessonLink from "./LessonLink.svelte";
  import { LIBRARIES, linesOf, SHOWN } from "./recipes";
  import type { Text } from "./texts";

  let { texts }: { texts: Text[] } = $props();

  const PARTS = [0, 1, 2, 3] as const;
  let library = $state.raw<(typeof LIBRARIES)[number]>(LIBRARIES[0]);
</script>

<div class="choice">
  <div class="segment" role="group" aria-label={t("recipe.library")}>
    {#each LIBRARIES as one (one.name)}
      <button aria-pressed={one === library} onclick={() => { library = one; }}>{one.name}</button>
    {/each}
  </div>
</div>
{#each texts as text (text.key)}
  {@const { title, paragraphs } = text[currentLanguage()]}
  {@const shown = SHOWN[text.key]}
  <section class="ref-card">
    <h2>{title}</h2>
    <div class="ref-two">
      <div>
        {#each PARTS as part (part)}
          <h3>{t(`recipe.part.${part}`)}</h3>
          <p><Words text={paragraphs[part] ?? ""} /></p>
        {/each}
        {#if shown}
          <div class="ref-links">
            <LessonLink id={shown.lesson} titled />
            <a href="#/scenario/{shown.scenario}">{t("scenario.name", { id: shown.scenario })}</a>
          </div>
        {/if}
      </div>
      <Code name={library.file} code={linesOf(library.program, text.key)} />
    </div>
  </section>
{/each}

<style>
  .choice { position: sticky; z-index: 1; top: 0; margin-block: -8px; padding-block: 8px; background: var(--bg); }
  p { margin-bottom: 12px; }

  /* No line of the programs is cut off. */
  @media (width >= 60em) {
    section .ref-two { grid-template-columns: 1fr minmax(35rem, 1fr); }
  }
</style>
