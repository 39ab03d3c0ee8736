<!-- The chapter of a lesson, or the short route that the user follows, with a segment per item. -->
<script lang="ts">
  import { chapterOf, type LessonId } from "../../course/lesson/catalogue";
  import { ITEMS } from "../../course/outline/course-order";
  import { isDone, routeOf, SHORT_ROUTES } from "../../course/outline/short-routes";
  import { t } from "../../i18n/t.svelte";

  let { lesson }: { lesson: LessonId } = $props();

  const chapter = $derived(chapterOf(lesson));
  const route = $derived(routeOf(lesson));
  const items: { id: string; isDone: boolean }[] = $derived.by(() => {
    // As on the map, a chapter counts only its lessons.
    const stops = route
      ? SHORT_ROUTES[route]
      : ITEMS.filter((item) => item.chapter === chapter && item.kind === "lesson");
    return stops.map((stop) => ({ id: stop.id, isDone: isDone(stop) }));
  });
  const done = $derived(items.filter((item) => item.isDone));
</script>

<p class="flex-row" data-chapter-progress>
  <b>{t(route ? `route.${route}` : `chapter.${chapter.name}`)}</b>
  <span class="bar">
    {#each items as item (item.id)}
      <i class={{ done: item.isDone, own: item.id === lesson }}></i>
    {/each}
  </span>
  <span class="muted">{t("course.done", { done: done.length, all: items.length })}</span>
</p>

<style>
  p {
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
