<!-- The schedule and the speaker notes of a ready lecture or a draft, for printing. -->
<script lang="ts">
  import { isLesson } from "../course/lesson/catalogue";
  import { t } from "../i18n/t.svelte";
  import type { Article } from "../manual/texts";
  import ExerciseAnswers from "./ExerciseAnswers.svelte";
  import ChangedSteps from "./playlist/ChangedSteps.svelte";
  import { readDraft } from "./playlist/drafts";
  import { itemTitle, playlistTitle } from "./playlist/items";
  import { scheduleOf } from "./playlist/estimate-duration";
  import { answeredQuestions, exercisesOf } from "./ready/materials";
  import { findReady } from "./ready/lectures";
  import Markdown from "./slides/Markdown.svelte";
  import StepNotes from "./StepNotes.svelte";

  type Props = { name: string; scenarios: Article[]; exercises: Article[] };
  let { name, scenarios, exercises }: Props = $props();

  const playlist = $derived(findReady(name)?.lecture ?? readDraft(name));
</script>

{#if playlist}
  {const handoutExercises = $derived(exercisesOf(playlist, exercises))}
  <p><button class="button primary" onclick={() => window.print()}>{t("handout.print")}</button></p>
  <ChangedSteps lecture={playlist} />
  <article class="ref-card sheet" data-theme="light">
    <h2 dir="auto">{playlistTitle(playlist)}</h2>
    {#each playlist.items as item, index (index)}
      <section>
        <h3>
          {index + 1}. <bdi>{itemTitle(item, scenarios)}</bdi>
          <span class="muted">{t("notes.schedule", scheduleOf(playlist, index))}</span>
        </h3>
        <Markdown text={item.notes ?? ""} />
        {#if item.is === "lesson" && item.steps && isLesson(item.id)}
          {#key item.id}<StepNotes id={item.id} {item} />{/key}
        {/if}
      </section>
    {/each}
    {#if handoutExercises.length > 0}
      <section>
        <h3>{t("teach.exercises")}</h3>
        <ExerciseAnswers exercises={handoutExercises} />
      </section>
    {/if}
    {#each answeredQuestions(playlist) as { title, text, notes = "" }, index (index)}
      <section>
        <h3>{t("notes.homework")}</h3>
        <p dir="auto"><i>{text ?? title}</i></p>
        <Markdown text={notes} />
      </section>
    {/each}
  </article>
{:else}
  <p class="text-danger" role="alert">{t("playlist.missing")}</p>
{/if}
