<!-- Answers "why?" for the ending of a run, by having the simulator run again without each action. -->
<script lang="ts">
  import type { LabWith } from "../../../engine/model/api";
  import { causeSearchOf } from "../../../engine/model/reruns/cause-search.svelte";
  import { hostName } from "../../../engine/model/hosts";
  import type { Omission } from "../../../engine/model/reruns/run-without";
  import { selectedWait } from "../../../engine/model/picture/why-waiting";
  import { differenceOf } from "../../../i18n/differences";
  import { endingText } from "../../../i18n/ending";
  import { t } from "../../../i18n/t.svelte";
  import DifferenceLink from "../../../ui/DifferenceLink.svelte";
  import type { Show } from "../../../ui/views";
  import { sections } from "../sections.svelte";
  import CauseList from "./CauseList.svelte";
  import { followEnding } from "./follow-ending.svelte";
  import { periodText } from "./wording";

  type Props = {
    lab: LabWith<"player" | "queries">;
    onshow: Show;
    onwithout: (omission: Omission) => void;
  };
  let { lab, onshow, onwithout }: Props = $props();

  const search = $derived(causeSearchOf(lab));
  const pending = followEnding(() => search);
  const scene = $derived(lab.stepPicture);
  const question = $derived(search.isVisiting ? null : search.questionAtCursor());
  const { isNew } = $derived(pending);
  const shown = $derived(isNew || !(question || search.isVisiting) ? null : search.current);
  const ending = $derived(search.isVisiting ? shown?.question.ending : question?.ending);
  const text = $derived(scene && ending && endingText(scene, ending));
  const wait = $derived(selectedWait(scene, lab.selection));
  const isInCaption = $derived(search.isVisiting || ending?.id === scene?.ending?.id);
  let heading = $state<HTMLElement>();

  export function focusHeading(): void {
    heading?.focus();
  }

  function ask(): void {
    if (question) void search.ask(question);
  }

  function showChecks(): void {
    sections.requested = "violations";
    onshow("checks");
  }
</script>

{#if scene && ending && (question || shown)}
  {const state = $derived(shown?.state ?? ({ is: "searching", reruns: 0 } as const))}
  <section aria-label={t("why.causes")} data-causes={state.is}>
    <h2 bind:this={heading} tabindex="-1" class={{ "text-danger": ending.breaks_guarantee }}>
      {text?.harm}
    </h2>
    <small class="muted" data-period>{periodText(ending)}</small>
    <!-- The caption has the mechanism, until it turns to later steps. -->
    {#if (ending.has_passed || !isInCaption) && text?.mechanism}
      <p>{text.mechanism} <DifferenceLink difference={differenceOf([], ending.departures)} /></p>
    {/if}
    {#if shown && search.isVisiting}
      {const { position } = $derived(shown.question)}
      <button type="button" class="inspector-link" onclick={() => search.visit(position)}>
        {t("why.return")}
      </button>
    {/if}
    {#if state.is === "done"}
      <CauseList {lab} {scene} {search} explanation={state.explanation} {onwithout} />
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
        {state.is === "failed" ? t("why.failed", { error: state.message }) : t(`why.${state.is}`)}
      </p>
      <div class="row">
        <button type="button" class="button" onclick={ask}>{t("why.search")}</button>
      </div>
    {/if}
    {#if wait}
      <button type="button" class="inspector-link" onclick={() => onshow("details")}>
        {t("why.selection", { host: hostName(wait.host, scene) })}
      </button>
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
    margin-top: -0.5rem;
  }

  h2 {
    font-size: var(--t-16);
    font-weight: 750;
    line-height: 1.25;
    text-wrap: wrap;
    outline: none;
  }

  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.5rem;
  }
</style>
