<!-- The chapter of a lesson, with one segment for each of its items. -->
<script lang="ts">
  import { chapterOf, type LessonId } from "../../course/lesson/catalogue";
  import { doneItems, ITEMS } from "../../course/outline/course-order";
  import { t } from "../../i18n/t.svelte";

  let { lesson }: { lesson: LessonId } = $props();

  const chapter = $derived(chapterOf(lesson));
  const items = $derived(ITEMS.filter((item) => item.chapter === chapter));
  const done = $derived(doneItems().filter((item) => items.includes(item)));
</script>

<p data-chapter-progress>
  <b>{t(`chapter.${chapter.name}`)}</b>
  <span class="bar">
    {#each items as item (item.id)}
      <i class:done={done.includes(item)} class:own={item.id === lesson}></i>
    {/each}
  </span>
  <span class="muted">{t("course.done", { done: done.length, all: items.length })}</span>
</p>

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: center;
    gap: 0.25rem 0.75rem;
    font-size: var(--t-14);
  }

  .bar {
    display: flex;
    flex: 1 1 6rem;
    gap: 0.25rem;
    max-width: 20rem;
  }

  i {
    flex: 1;
    height: 0.5rem;
    border-radius: 0.25rem;
    background: var(--peg);
    forced-color-adjust: none;
  }

  .done {
    background: var(--ok);
  }

  @media (prefers-reduced-motion: no-preference) {
    .done.own {
      animation: fill 600ms 200ms backwards;
    }
  }

  @keyframes fill {
    from {
      background: var(--peg);
    }
  }
</style>
