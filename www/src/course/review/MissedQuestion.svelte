<!-- A question that was answered wrongly, with the correct answer, the mistake and the explanation. -->
<script lang="ts">
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import { isLesson } from "../lesson/catalogue";
  import { topicTitle } from "../problem/topics";
  import { isFormerName } from "../lesson/first-edition";
  import Paragraphs from "../lesson/Paragraphs.svelte";
  import { SHORT } from "../lesson/saved-progress";
  import RichText from "../lesson/RichText.svelte";
  import Icon from "../../ui/Icon.svelte";
  import Lazy from "../../ui/Lazy.svelte";
  import { loadMissed } from "./missed-questions";

  type Props = {
    lesson: string;
    part: string;
    choice: string;
    /** True if the user knows the question from the short version of its lesson. */
    prefersShort?: boolean;
    /** Words the line with the wrong answer. */
    note: (choice: string) => string;
  };
  let { lesson, part, choice, prefersShort = false, note }: Props = $props();
</script>

<Lazy load={() => loadMissed(lesson, part, choice, prefersShort)}>
  {#snippet children(languages)}
    {const missed = $derived(languages[currentLanguage()])}
    <article class="course-card">
      {#if isLesson(lesson)}
        <p class="source muted">
          <a href="#/lesson/{lesson}/{missed?.isShort ? `${SHORT}/` : ''}{part}">
            {topicTitle(lesson)}
          </a>
          {#if isFormerName(part)}{t("review.firstEdition")}{/if}
        </p>
      {/if}
      {#if missed?.heading}
        <p>
          <b><RichText text={missed.heading} /></b>
        </p>
      {/if}
      <div class="muted"><Paragraphs text={missed?.question ?? t("review.removed")} /></div>
      {#if missed?.answer}
        <p class="answer correct text-ok">
          <Icon name="check" size={16} /><span><RichText text={missed.answer} /></span>
        </p>
      {/if}
      <p class="answer text-danger">
        <Icon name="close" size={16} /><span>
          <RichText text={note(missed?.choice ?? choice)} />
        </span>
      </p>
      <div><Paragraphs text={missed?.explanation ?? ""} /></div>
    </article>
  {/snippet}
</Lazy>

<style>
  article {
    display: grid;
    gap: 0.25rem;
    overflow-wrap: anywhere;
  }

  .source {
    font-size: var(--t-14);
  }

  .answer {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 0.375rem;
  }

  .correct {
    font-size: var(--t-18);
    font-weight: 700;
  }

  .answer > :global(svg) {
    margin-top: 0.3em;
  }
</style>
