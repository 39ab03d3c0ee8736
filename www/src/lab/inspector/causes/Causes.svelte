<!-- Answers "why?" for the ending of a run, by having the simulator run again without each action. -->
<script lang="ts">
  import type { LabWith } from "../../../engine/model/api";
  import { causeSearchOf } from "../../../engine/model/cause-search.svelte";
  import { selectedWait } from "../../../engine/model/why-waiting";
  import { endingText, statedEnding } from "../../../i18n/ending";
  import { t } from "../../../i18n/t.svelte";
  import type { Show } from "../../../ui/views";
  import { sections } from "../sections.svelte";
  import CauseList from "./CauseList.svelte";
  import { followEnding } from "./follow-ending.svelte";
  import { phraseText } from "./wording";

  type Props = {
    lab: LabWith<"player" | "edits" | "opener" | "queries">;
    onshow: Show;
    oncompare: () => void;
  };
  let { lab, onshow, oncompare }: Props = $props();

  const search = $derived(causeSearchOf(lab));
  const pending = followEnding(() => search);
  const scene = $derived(lab.stepPicture);
  const question = $derived(search.isVisiting ? null : search.questionAtCursor());
  const { isNew } = $derived(pending);
  const shown = $derived(isNew || !(question || search.isVisiting) ? null : search.current);
  const ending = $derived(search.isVisiting ? shown?.question.ending : scene?.ending);
  /** The caption usually states the harm. */
  const harm = $derived.by(() => {
    if (!scene || !ending || (!search.isVisiting && statedEnding(scene))) return "";
    return endingText(scene, ending)?.harm ?? "";
  });
  /** The explanation of a selected host has the same heading. */
  const title = $derived(t(selectedWait(scene, lab.selection) ? "why.causes" : "why.title"));

  function ask(): void {
    if (question) void search.ask(question);
  }

  function showChecks(): void {
    sections.requested = "violations";
    onshow("checks");
  }
</script>

{#if scene && search.trial}
  {@const { cause, original } = search.trial}
  {@const action = phraseText(scene, cause.phrase)}
  <section aria-label={t("why.without")} data-trial>
    <p>
      {t(original === null ? "why.without.run" : "why.without.branch", { action })}
      {#if !scene.ending}<b>{t("why.without.fine")}</b>{/if}
    </p>
    <div class="row">
      {#if original !== null}
        <button type="button" class="button" onclick={oncompare}>{t("why.without.compare")}</button>
      {/if}
      <button type="button" class="button" onclick={() => search.leaveTrial()}>
        {t("why.without.back")}
      </button>
    </div>
  </section>
{/if}
{#if scene && ending && (question || shown)}
  {@const state = shown?.state ?? { is: "searching", reruns: 0 }}
  <section aria-label={t("why.causes")} data-causes={state.is}>
    <h2>{title}</h2>
    {#if harm}
      <p>
        <b>{harm}</b>
        {#if shown && search.isVisiting}
          {@const { position } = shown.question}
          <button type="button" class="inspector-link" onclick={() => search.visit(position)}>
            {t("why.return")}
          </button>
        {/if}
      </p>
    {/if}
    {#if state.is === "done"}
      <CauseList {lab} {scene} {search} explanation={state.explanation} />
    {:else if state.is === "searching"}
      <p role="status">{t("why.searching")}</p>
      <div class="row">
        <button type="button" class="button" onclick={() => search.cancel()}>
          {t("why.cancel")}
        </button>
        <span class="muted">{t("why.reruns", { count: state.reruns })}</span>
      </div>
    {:else}
      <p role="status">
        {state.is === "failed" ? t("why.failed", { error: state.message }) : t("why.cancelled")}
      </p>
      <div class="row">
        <button type="button" class="button" onclick={ask}>{t("why.search")}</button>
      </div>
    {/if}
    {#if scene.broken.length > 0}
      <button type="button" class="inspector-link" onclick={showChecks}>{t("why.checks")}</button>
    {/if}
  </section>
{/if}

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.375rem;
    margin: 0 -1.25rem 0.75rem;
    padding: 0 1.25rem 0.75rem;
    border-bottom: 1px solid var(--hair);
  }

  section:first-child {
    margin-top: -0.5rem;
  }

  h2 {
    font-size: var(--t-16);
    font-weight: 750;
  }

  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.5rem;
  }
</style>
