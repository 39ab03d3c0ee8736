<!-- The end of a lesson: frames of its run, the chapter's progress, and what belongs to the lesson. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import { type LessonId, LESSONS } from "../../course/lesson/catalogue";
  import ItemList from "../../course/map/ItemList.svelte";
  import { ITEMS } from "../../course/outline/course-order";
  import SmallCards from "../../course/stories/SmallCards.svelte";
  import { relatedToLesson } from "../../manual/scenarios";
  import RelatedScenarios from "../../manual/RelatedScenarios.svelte";
  import ChapterProgress from "./ChapterProgress.svelte";
  import Recap from "./Recap.svelte";

  /** `notes` are the lesson's exam notes, folded. */
  let { lesson, notes }: { lesson: LessonId; notes: Snippet } = $props();

  /** A drill or challenge is offered only by the last lesson that prepares for it. */
  const lastOf = (ids: readonly string[]) => LESSONS.findLast((id) => ids.includes(id));

  const items = $derived(ITEMS.filter(({ lessons }) => lastOf(lessons) === lesson));
</script>

<div class="ending grid-column">
  <Recap {lesson} />
  <ChapterProgress {lesson} />
  <SmallCards ids={relatedToLesson(lesson).map(({ id }) => id)} />
  {#if items.length > 0}<ItemList {items} />{/if}
  <div class="folded">
    {@render notes()}
    <RelatedScenarios {lesson} />
  </div>
</div>

<style>
  .ending {
    gap: 0.75rem;
    font-size: var(--t-16);
  }

  .folded {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1.5rem;
  }

  .folded > :global([open]) {
    flex-basis: 100%;
  }
</style>
