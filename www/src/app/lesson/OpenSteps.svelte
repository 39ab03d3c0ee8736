<!-- At the end of a lesson, the way back to the questions and tasks that the learner has skipped. -->
<script lang="ts">
  import type { OpenLesson } from "../../course/lesson/open-lesson";
  import { openSteps } from "../../course/outline/lesson-record";
  import { isDone } from "../../course/outline/short-routes";
  import { t } from "../../i18n/t.svelte";

  let { id, lesson }: Pick<OpenLesson, "id" | "lesson"> = $props();

  const { content } = $derived(lesson);
  const isFinished = $derived(isDone({ kind: content.isShort ? "short" : "lesson", id }));
  const open = $derived(isFinished ? [] : openSteps(id, content));
</script>

{#if open[0]}
  {const first = $derived(content.steps.indexOf(open[0]))}
  <button class="button large" data-open-steps onclick={() => void lesson.goTo(first)}>
    {t("lesson.openSteps", { count: open.length })}
  </button>
{/if}
