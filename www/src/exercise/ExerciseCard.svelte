<!-- The student's view of an exercise: the question, and then the answer with its reasons. -->
<script module lang="ts">
  import { loadBundles, t } from "../i18n/t.svelte";

  await loadBundles("exercise");
</script>

<script lang="ts">
  import { tick, untrack } from "svelte";

  import { captionFor } from "../i18n/caption";
  import { formatSeconds } from "../i18n/format";
  import type { LabApi, OpenExercise } from "../model/api";
  import Icon from "../ui/Icon.svelte";
  import { isCorrect, labelOf, promptOf } from "./wording";

  type Props = { lab: LabApi; exercise: OpenExercise };
  let { lab, exercise }: Props = $props();

  const id = $props.id();
  let typed = $state("");
  let result = $state<HTMLElement>();

  const { answer, guess } = $derived(exercise);
  const isRight = $derived(typeof guess === "string" && isCorrect(exercise, guess));

  const verdict = $derived.by(() => {
    if (answer === null || typeof guess !== "string") return t("exercise.watch");
    const correct = labelOf(exercise, answer);
    return t(isRight ? "exercise.right" : "exercise.wrong", {
      correct,
      guess: labelOf(exercise, guess),
    });
  });

  // The frames are read once, because the student may continue on another branch.
  const reasons = $derived(
    guess === undefined
      ? []
      : exercise.reasons.flatMap((position) => untrack(() => lab.frameAt(position)) ?? []),
  );

  async function submit(choice: string | null): Promise<void> {
    if (!(await lab.answerExercise(choice))) return;
    if (!lab.reducedMotion) lab.play();
    await tick();
    result?.focus();
  }

  async function showStep(position: number): Promise<void> {
    lab.pause();
    await lab.switchBranch(0);
    lab.seekPosition(position);
  }

  // The simulator refuses every action until the answer, in English.
  $effect(() => {
    if (lab.futureHidden && lab.problem?.kind === "run") lab.refuse(t("exercise.answerFirst"));
  });
</script>

<section aria-labelledby={id}>
  <div class="question">
    <h2 {id}><bdi>{exercise.title || t("exercise.title")}</bdi></h2>
    {#if exercise.question}<p class="text" dir="auto">{exercise.question}</p>{/if}
    {#if answer !== null || !exercise.question}
      <p class:muted={exercise.question !== ""}>
        {promptOf(answer === null ? { query: "" } : exercise)}
      </p>
    {/if}
  </div>
  {#if guess === undefined}
    <form
      onsubmit={(event) => {
        event.preventDefault();
        void submit(typed);
      }}
    >
      {#if answer !== null && exercise.choices.length > 0}
        {#each exercise.choices as choice (choice)}
          <button type="button" class="button large" onclick={() => submit(choice)}>
            {labelOf(exercise, choice)}
          </button>
        {/each}
      {:else if answer !== null}
        <input class="input" aria-label={t("exercise.yourAnswer")} bind:value={typed} />
        <button class="button">{t("exercise.check")}</button>
      {/if}
      {#if answer === null}
        <button type="button" class="button" onclick={() => submit(null)}>
          {t("exercise.reveal")}
        </button>
      {/if}
    </form>
  {:else}
    <div class="result" bind:this={result} tabindex="-1">
      <div class="verdict">
        <p class:text-ok={isRight} role="status">
          {#if isRight}<Icon name="check" size={16} />{/if}{verdict}
        </p>
        <button class="button quiet" onclick={() => lab.openLink(exercise.link)}>
          <Icon name="undo" size={16} />{t("exercise.again")}
        </button>
      </div>
      {#if lab.picture && reasons.length > 0}
        <ol class="plain-list" aria-label={t("exercise.reasons")}>
          {#each reasons as { position, at_us, told } (position)}
            {@const { text } = captionFor(lab.picture, told)}
            {#if text}
              <li>
                <button class="plain-button" onclick={() => showStep(position)}>
                  <time>{formatSeconds(at_us)}</time><span>{text}</span>
                </button>
              </li>
            {/if}
          {/each}
        </ol>
      {/if}
    </div>
  {/if}
</section>

<style>
  section {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.5rem 1.5rem;
    max-height: 38dvh;
    padding: 0.75rem 1.125rem;
    border: 1px solid var(--hair);
    border-radius: var(--r-l);
    background: var(--surface);
    overflow: hidden auto;
    overflow-wrap: anywhere;
  }

  .question,
  .result {
    flex: 1 1 18rem;
    min-width: 0;
    outline: none;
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

  form {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.5rem;
  }

  input {
    width: 9rem;
  }

  .verdict,
  .verdict p {
    display: flex;
    align-items: center;
    gap: 0.375rem;
  }

  .verdict p {
    flex: 1;
    font-weight: 700;
    line-height: 1.3;
  }

  li button {
    display: flex;
    gap: 0.625rem;
    width: 100%;
    min-height: 1.5rem;
    padding: 0.125rem 0;
    font-size: var(--t-13);
    line-height: 1.35;
  }

  li button:hover span {
    text-decoration: underline;
  }

  time {
    flex: none;
    color: var(--link);
  }

  @media (width < 45em), (height < 32em) {
    section {
      padding: 0.5rem 0.75rem;
      font-size: var(--t-14);
    }

    form .button {
      min-height: var(--control);
      padding: 0 0.625rem;
    }
  }
</style>
