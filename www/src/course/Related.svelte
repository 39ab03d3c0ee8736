<!-- What a lesson leads on to, besides the next lesson. -->
<script lang="ts">
  import ChallengeList from "../challenge/ChallengeList.svelte";
  import type { LessonId } from "../lesson/catalogue";
  import RelatedScenarios from "../reference/RelatedScenarios.svelte";
  import DrillList from "./DrillList.svelte";

  let { lesson }: { lesson: LessonId } = $props();
</script>

<div><DrillList {lesson} /><ChallengeList {lesson} /><RelatedScenarios {lesson} /></div>

<style>
  div {
    display: grid;
    gap: 0.75rem;
    font-size: var(--t-16);
  }
</style>
