<!-- The student's view of an exercise: the question, and then the answer with its reasons. -->
<script lang="ts">
  import { tick, untrack } from "svelte";

  import type { LabWith, OpenExercise } from "../../engine/model/api";
  import { t } from "../../i18n/t.svelte";
  import AnswerForm from "./AnswerForm.svelte";
  import ExerciseResult from "./ExerciseResult.svelte";
  import { currentAnswer, firstAnswer, forgetCurrentAnswer, recordAnswer } from "./saved-answers";
  import { promptOf } from "./wording";

  type Props = {
    lab: LabWith<"player" | "edits" | "opener" | "queries" | "refuse">;
    exercise: OpenExercise;
    /** Returns to a stored answer, and offers the first answer and the link for handing in. */
    restores?: boolean;
    /** Stores answers in this browser, and recalls the first one. */
    records?: boolean;
    /** Hands the choice to the caller instead of showing the answer. */
    withheld?: { choice: string | null; onchoose: (choice: string) => void };
  };
  let { lab, exercise, restores = false, records = true, withheld }: Props = $props();

  const id = $props.id();
  let typed = $state(untrack(() => withheld?.choice ?? ""));
  let result = $state<{ focus: () => void }>();

  const { guess, link } = $derived(exercise);
  /** False for an open-ended question. */
  const hasAnswer = $derived(exercise.answer !== null);

  const first = $derived.by(() => {
    // Storage is not reactive, so read it again whenever the guess changes.
    void guess;
    return records ? (firstAnswer(link) ?? null) : null;
  });

  $effect(() => {
    if (!restores || guess !== undefined) return;
    const stored = currentAnswer(link);
    if (stored !== undefined) untrack(() => void lab.opener.answerExercise(stored));
  });

  function startOver(): void {
    if (records) forgetCurrentAnswer(link);
    void lab.opener.openLink(link);
  }

  async function submit(choice: string | null): Promise<void> {
    if (withheld) return withheld.onchoose(choice ?? "");

    if (records) recordAnswer(link, choice);
    if (!(await lab.opener.answerExercise(choice))) return;
    if (!lab.reducedMotion) lab.player.play();
    await tick();
    result?.focus();
  }

  // The simulator refuses every action until the answer, in English. This translates the refusal.
  $effect(() => {
    if (lab.futureHidden && lab.problem?.kind === "run") lab.refuse(t("exercise.answerFirst"));
  });
</script>

{#snippet handIn()}
  {#if restores}
    <a class="button quiet" href={exercise.link.replace("#/lab/", "#/assignment/")}>
      {t("exercise.handIn")}
    </a>
  {/if}
{/snippet}

<section class="flex-row boxed" aria-labelledby={id}>
  <div class="question">
    <h2 {id}><bdi>{exercise.title || t("exercise.title")}</bdi></h2>
    {#if exercise.question}<p class="text" dir="auto">{exercise.question}</p>{/if}
    {#if hasAnswer || !exercise.question}
      <p class={{ muted: exercise.question !== "" }}>
        {promptOf(hasAnswer ? exercise : { asked: { kind: "open" } })}
      </p>
    {/if}
  </div>
  {#if guess === undefined}
    <AnswerForm
      {exercise}
      {hasAnswer}
      isWithheld={withheld !== undefined}
      chosen={withheld?.choice ?? null}
      first={restores ? first : null}
      {handIn}
      onanswer={submit}
      bind:typed
    />
  {:else}
    <ExerciseResult {lab} {exercise} {first} {handIn} onstartover={startOver} bind:this={result} />
  {/if}
</section>

<style>
  section {
    flex: none;
    gap: 0.5rem 1.5rem;
    max-height: max(38dvh, 14rem);
    padding: 0.75rem 1.125rem;
    border-radius: var(--r-l);
    overflow: hidden auto;
    overflow-wrap: anywhere;
  }

  .question {
    flex: 1 1 18rem;
    min-width: 0;
  }

  h2 {
    font-size: 1.0625rem;
  }

  .text {
    white-space: pre-wrap;
  }

  .muted {
    font-size: var(--t-13);
  }

  @media (width < 45em), (height < 32em) {
    section {
      padding: 0.5rem 0.75rem;
      font-size: var(--t-14);
    }
  }
</style>
