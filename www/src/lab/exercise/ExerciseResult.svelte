<!-- The verdict on a student's answer, and the steps that explain the correct one. -->
<script lang="ts">
  import { type Snippet, untrack } from "svelte";

  import type { LabWith, OpenExercise } from "../../engine/model/api";
  import type { Frame } from "../../engine/types";
  import { captionFor } from "../../i18n/caption";
  import { formatSeconds } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { isCorrect, labelOf } from "./wording";

  type Props = {
    lab: LabWith<"player" | "edits" | "queries">;
    exercise: OpenExercise;
    /** The student's first answer, if one is stored. */
    first: string | null;
    handIn: Snippet;
    onstartover: () => void;
  };
  let { lab, exercise, first, handIn, onstartover }: Props = $props();

  let element = $state<HTMLElement>();

  const { answer, guess, reasons } = $derived(exercise);
  const isRight = $derived(typeof guess === "string" && isCorrect(exercise, guess));

  const verdict = $derived.by(() => {
    if (answer === null || typeof guess !== "string") return t("exercise.watch");
    return t(isRight ? "exercise.right" : "exercise.wrong", { correct: labelOf(exercise, answer) });
  });

  // The reasons are steps of the first branch, although the student may continue on another.
  let reasonFrames = $state.raw<readonly Frame[]>([]);
  $effect(() => {
    const positions = reasons;
    reasonFrames = [];
    if (positions.length === 0) return;
    void untrack(() => lab.queries.loadBranch(0)).then((loaded) => {
      reasonFrames = positions.flatMap((position) => loaded?.record.frame(position) ?? []);
    });
  });

  export function focus(): void {
    element?.focus();
  }

  async function showStep(position: number): Promise<void> {
    lab.player.pause();
    await lab.edits.switchBranch(0);
    lab.player.seekPosition(position);
  }
</script>

<div class="result" bind:this={element} tabindex="-1">
  <div class="verdict">
    <p class={{ "text-ok": isRight }} role="status">
      {#if isRight}<Icon name="check" size={16} />{/if}
      <span>
        <b>{verdict}</b>
        {#if answer !== null && typeof guess === "string" && !isRight}
          {t("exercise.guess", { guess: labelOf(exercise, guess) })}
        {/if}
        {#if first !== null && first !== guess}
          {t("exercise.first", { guess: labelOf(exercise, first) })}
        {/if}
      </span>
    </p>
    {@render handIn()}
    <button class="button quiet" onclick={onstartover}>
      <Icon name="undo" size={16} />{t("exercise.again")}
    </button>
  </div>
  {#if lab.picture && reasonFrames.length > 0}
    <ol class="plain-list" aria-label={t("exercise.reasons")}>
      {#each reasonFrames as { position, at_us, narration } (position)}
        {const { text } = $derived(captionFor(lab.picture, narration))}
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

<style>
  .result {
    flex: 1 1 18rem;
    min-width: 0;
    outline: none;
  }

  .verdict,
  .verdict p {
    display: flex;
    align-items: center;
    gap: 0.375rem;
  }

  .verdict p {
    flex: 1;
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
</style>
