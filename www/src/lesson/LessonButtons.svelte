<!-- The buttons at the bottom of a lesson's card. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import Icon from "../ui/Icon.svelte";
  import { viewport } from "../ui/viewport.svelte";
  import type { Show, Tab } from "../ui/views";
  import { type LessonId, LESSONS, numberOf } from "./catalogue";
  import type { Lesson } from "./lesson.svelte";
  import { newSeed } from "./practice";

  type Props = {
    id: LessonId;
    lesson: Lesson;
    step: "text" | "question" | "task" | "playing" | "finished";
    isLabPlaying: boolean;
    hasHint: boolean;
    /** The inspector tab that the step refers to. */
    tab: Tab | null;
    onshow: Show | undefined;
  };
  let { id, lesson, step, isLabPlaying, hasHint, tab, onshow }: Props = $props();

  /** A click this soon after the button has changed to Skip was meant for its previous label. */
  const MISCLICK_MS = 700;

  const nextLesson = $derived(LESSONS[numberOf(id)]);
  const fastForwards = $derived(step === "playing" || (step === "task" && isLabPlaying));
  const skips = $derived(step !== "text" && !fastForwards);

  let main = $state.raw<HTMLElement>();
  let skipShownAt = 0;
  $effect(() => {
    if (skips) skipShownAt = performance.now();
  });

  export function focusMain(): void {
    main?.focus();
  }

  function advance({ detail: clicks }: MouseEvent): void {
    if (skips && clicks > 0 && performance.now() - skipShownAt < MISCLICK_MS) return;
    if (step === "task" && fastForwards) void lesson.fastForward();
    else lesson.next();
  }
</script>

<div class="buttons">
  {#if step === "task" && !lesson.diverged}
    <div class="row">
      <button
        class="button"
        data-hint={hasHint || undefined}
        data-solution={!hasHint || undefined}
        onclick={() => (hasHint ? lesson.showHint() : lesson.showSolution())}
      >
        {t(hasHint ? "lesson.hint" : "lesson.solution")}
      </button>
      <button class="button" data-restart onclick={() => void lesson.resume()}>
        {t("lesson.restart")}
      </button>
    </div>
  {:else if step === "finished"}
    <div class="row">
      <button
        class="button"
        class:primary={!lesson.practice}
        data-practice
        onclick={() => void lesson.startPractice(newSeed())}
      >
        <Icon name="dice" size={16} />{t(
          lesson.practice ? "lesson.practiceAgain" : "lesson.startPractice",
        )}
      </button>
    </div>
  {/if}
  <button
    class="button back"
    data-back
    aria-label={t("lesson.back")}
    title={t("lesson.back")}
    aria-disabled={lesson.at === 0 && lesson.phase === "reading"}
    onclick={() => void lesson.back()}
  >
    <Icon name="back" size={16} />
  </button>
  {#if onshow && tab && !viewport.wide && step !== "task" && step !== "finished"}
    <button class="button" data-tab onclick={() => onshow(tab)}>
      <Icon name="list" size={16} />{t("lesson.details")}
    </button>
  {/if}
  {#if lesson.diverged}
    <button
      class="button primary main"
      data-resume
      bind:this={main}
      onclick={() => void lesson.resume()}
    >
      {t("lesson.resume")}
    </button>
  {:else if step === "finished"}
    <a
      class="button main"
      class:primary={lesson.practice}
      data-next-lesson
      bind:this={main}
      href={nextLesson ? `#/lesson/${nextLesson}` : "#/learn"}
    >
      {t(nextLesson ? "lesson.next" : "lesson.all")}<Icon name="forward" size={16} />
    </a>
  {:else}
    <button
      class="button main"
      class:primary={step === "text"}
      data-continue={step === "text" || undefined}
      data-skip={step !== "text" || undefined}
      bind:this={main}
      onclick={advance}
    >
      {t(step === "text" ? "lesson.continue" : fastForwards ? "lesson.fastForward" : "lesson.skip")}
      <Icon name={fastForwards ? "end" : "forward"} size={16} />
    </button>
  {/if}
</div>

<style>
  .buttons,
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: 0.625rem 0.5rem;
  }
  .button {
    min-height: 2.75rem;
    text-decoration: none;
  }
  a:not(.primary) {
    color: inherit;
  }
  .row {
    width: 100%;
  }
  .row > *,
  .main {
    flex: 1;
  }
  .back {
    min-width: 2.75rem;
  }

  @media (width < 45em), (height < 32.5em) {
    .row {
      display: contents;
    }
    .back {
      order: -1;
    }
    .button {
      padding-inline: 0.5rem;
    }
  }
</style>
