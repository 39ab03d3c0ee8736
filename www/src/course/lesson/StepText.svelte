<!-- The heading and the text of a step, and the verdict on the user's answer or attempt. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { Lesson } from "./lesson.svelte";
  import Paragraphs from "./Paragraphs.svelte";
  import RichText from "./RichText.svelte";
  import { labelOf, type Passage, type Section } from "./parse-text";

  type Props = {
    lesson: Lesson;
    /** The step's section and the passage to show, in the user's language. */
    section: Section;
    passage: Passage;
  };
  let { lesson, section, passage }: Props = $props();

  const { step, choice, answer, explained, mode, showsVariant, showsMistake } = $derived(lesson);
  const isCorrect = $derived(lesson.solved || (explained && choice !== null && choice === answer));
  const { fill } = $derived(lesson);
  const labelFor = (key: string | null): string => fill(labelOf(section.items, key));
  const verdict = $derived.by(() => {
    if (lesson.isRepeated) return t("lesson.repeatedStep");
    if (step.is === "task") {
      if (!explained) return t(mode === "task" ? "lesson.yourTurn" : "lesson.showingSolution");
      return t(isCorrect ? "lesson.taskDone" : "lesson.taskShown");
    }
    if (step.is !== "question") return "";
    if (showsVariant) return t("lesson.variant");
    if (!explained)
      return choice ? t("lesson.choice", { choice: labelFor(choice) }) : t("lesson.predict");
    if (isCorrect) return t("lesson.correct", { answer: labelFor(answer) });
    if (showsMistake) return t("lesson.answerTo", { question: fill(section.heading) });
    return t("lesson.answer", { answer: labelFor(answer) });
  });
</script>

<div class="text" aria-live="polite" aria-atomic="true">
  {#if verdict}
    <p class={["verdict muted", { "text-ok": isCorrect }]}>
      {#if isCorrect}<Icon name="check" size={16} />{/if}
      <span><RichText text={verdict} /></span>
    </p>
  {/if}
  {#if passage.heading}
    <h2 data-step-text><RichText text={fill(passage.heading)} /></h2>
  {/if}
  <div
    class={["body", { muted: !showsMistake }]}
    data-step-text
    data-feedback={showsMistake || undefined}
  >
    {#if showsMistake}
      <p>
        <span class="mistake text-danger">
          <Icon name="close" size={14} />
          <RichText text={t("lesson.wrong", { choice: labelFor(choice) })} />
        </span>
        <RichText text={fill(passage.body)} />
      </p>
    {:else}
      <Paragraphs text={fill(passage.body)} />
    {/if}
    {#if mode === "diverged"}
      <p><b>{t("lesson.diverged")}</b></p>
    {/if}
  </div>
</div>

<style>
  .text {
    display: grid;
    justify-items: center;
    gap: 0.375rem;
    text-align: center;
  }

  h2 {
    --weight: 800;
    font-size: clamp(1.5rem, 3.9vh, 2.125rem);
    font-weight: 800;
    letter-spacing: -0.02em;
    line-height: 1.15;
  }

  h2:lang(zh) {
    letter-spacing: 0;
  }

  .body {
    max-width: 68rem;
    font-size: clamp(1rem, 2.15vh, 1.1875rem);
    line-height: 1.45;
  }

  .body :global(p) {
    text-wrap: balance;
  }

  .mistake > :global(svg) {
    display: inline;
    vertical-align: -0.0625em;
  }

  .verdict {
    display: flex;
    align-items: center;
    gap: 0.3125rem;
    font-size: 0.9375rem;
    font-weight: 650;
    line-height: 1.3;
  }

  @media (width < 45em), (height < 36em) {
    .text {
      justify-items: start;
      gap: 0.25rem;
      text-align: start;
    }

    h2 {
      font-size: 1.1875rem;
      line-height: 1.25;
      text-wrap: pretty;
    }

    .body {
      font-size: 0.9375rem;
    }

    .body :global(p) {
      text-wrap: pretty;
    }

    .verdict {
      font-size: var(--t-13);
    }
  }
</style>
