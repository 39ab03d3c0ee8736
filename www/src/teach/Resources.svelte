<!-- Further material for teachers. Each part is folded, and loads when it is first opened. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import { isLesson } from "../course/lesson/catalogue";
  import RichText from "../course/lesson/RichText.svelte";
  import { currentLanguage, t } from "../i18n/t.svelte";
  import LessonLink from "../manual/LessonLink.svelte";
  import { loadAllLessons } from "../manual/misconception-steps";
  import { loadArticles } from "../manual/texts";
  import Lazy from "../ui/Lazy.svelte";
  import EmbedLine from "./EmbedLine.svelte";
  import ExerciseAnswers from "./ExerciseAnswers.svelte";

  type Part = "tools" | "embed" | "discussion" | "exercises";

  /** The tools that are not in the lab itself. */
  const TOOL_ROUTES: Record<string, string> = {
    paths: "#/learn",
    challenges: "#/challenge",
    testing: "#/learn/testing",
  };

  const language = $derived(currentLanguage());
  const opened = $state<Partial<Record<Part, boolean>>>({});
</script>

{#snippet tools()}
  <Lazy load={() => loadArticles("teaching")}>
    {#snippet children(texts)}
      <dl style:--ref-first="1fr">
        {#each texts as text (text.key)}
          <div class="ref-row">
            <dt><a href={TOOL_ROUTES[text.key] ?? "#/lab"}>{text[language].title}</a></dt>
            <dd><RichText text={text[language].paragraphs[0] ?? ""} /></dd>
          </div>
        {/each}
      </dl>
    {/snippet}
  </Lazy>
{/snippet}

{#snippet embed()}
  <Lazy load={loadAllLessons}>
    {#snippet children(lessons)}<EmbedLine {lessons} />{/snippet}
  </Lazy>
{/snippet}

{#snippet discussion()}
  <Lazy load={() => loadArticles("discussion")}>
    {#snippet children(texts)}
      <dl>
        {#each texts as text (text.key)}
          <div class="ref-row">
            <dt>{text[language].title}</dt>
            <dd>
              {text[language].paragraphs[0]}
              {#if isLesson(text.key)}
                <small><LessonLink id={text.key} /></small>
              {/if}
            </dd>
          </div>
        {/each}
      </dl>
    {/snippet}
  </Lazy>
{/snippet}

{#snippet answers()}
  <p><a href="#/learn/handout">{t("handout.rules")}</a></p>
  <Lazy load={() => loadArticles("exercises")}>
    {#snippet children(exercises)}<ExerciseAnswers {exercises} />{/snippet}
  </Lazy>
{/snippet}

{#snippet fold(part: Part, content: Snippet)}
  <details class="teach-fold" data-part={part} ontoggle={() => (opened[part] = true)}>
    <summary>{t(`teach.${part}`)}</summary>
    {#if opened[part]}{@render content()}{/if}
  </details>
{/snippet}

<section class="ref-card">
  <h2>{t("teach.resources")}</h2>
  <p><a href="#/learn/misconceptions">{t("ref.misconceptions")}</a></p>
  {@render fold("tools", tools)}
  {@render fold("discussion", discussion)}
  {@render fold("exercises", answers)}
  {@render fold("embed", embed)}
</section>
