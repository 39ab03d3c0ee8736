<!-- The common misconceptions, each with the lesson steps that correct it. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import Lazy from "../ui/Lazy.svelte";
  import { revealIf } from "./anchor";
  import LessonLink from "./LessonLink.svelte";
  import { correctionsOf, loadAllLessons } from "./misconception-steps";
  import { loadArticles } from "./texts";

  let { anchor }: { anchor: string } = $props();

  const language = $derived(currentLanguage());
</script>

<Lazy load={() => Promise.all([loadArticles("misconceptions"), loadAllLessons()])}>
  {#snippet children([texts, lessons])}
    <dl class="ref-card">
      {#each texts as text (text.key)}
        <div class="ref-row" {@attach revealIf(text.key === anchor)}>
          <dt>{t("teach.quote", { text: text[language].title })}</dt>
          <dd>
            {text[language].paragraphs[0]}
            <div class="ref-links">
              {#each correctionsOf(lessons, Number(text.key)) as link (link.id)}
                <LessonLink {...link} />
              {/each}
            </div>
          </dd>
        </div>
      {/each}
    </dl>
  {/snippet}
</Lazy>
