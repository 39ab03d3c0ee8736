<!-- What to learn from an ending, its numbered causes, and the actions that made no difference. -->
<script lang="ts">
  import type { LabView } from "../../../engine/model/api";
  import type { CauseSearch } from "../../../engine/model/reruns/cause-search.svelte";
  import type { Omission } from "../../../engine/model/reruns/run-without";
  import { whatIfOf } from "../../../engine/model/reruns/what-if.svelte";
  import type { Explanation, Suspect } from "../../../engine/types";
  import type { Scene } from "../../../i18n/caption";
  import { formatSeconds } from "../../../i18n/format";
  import { phraseText } from "../../../i18n/phrase";
  import { t } from "../../../i18n/t.svelte";
  import CauseNumber from "../../../ui/CauseNumber.svelte";
  import AssumptionMark from "./AssumptionMark.svelte";
  import { moralOf } from "./moral";
  import { detailsOf, listText, sentencesText } from "./wording";

  type Props = {
    lab: LabView;
    scene: Scene;
    search: CauseSearch;
    explanation: Explanation;
    onwithout: (omission: Omission) => void;
  };
  let { lab, scene, search, explanation, onwithout }: Props = $props();

  const { ending, summary } = $derived(explanation);
  const moral = $derived(ending && moralOf(scene, ending, search.causes));
  const caveats = $derived(sentencesText(scene, explanation.caveats));
  const notes = $derived(
    [
      listText(scene, explanation, "irrelevant"),
      listText(scene, explanation, "unknown"),
      t("why.limits.text"),
    ].filter(Boolean),
  );
  const whatIf = $derived(whatIfOf(lab));

  function runWithout(cause: Suspect): void {
    if (search.current) onwithout({ question: search.current.question, cause });
  }
</script>

{#if moral}
  <p class:moral={moral.text}>
    {moral.text} <a href="#/lesson/{moral.lesson}">{t("why.lesson")}</a>
  </p>
{/if}
{#if search.causes.length === 0 && summary.length > 0}<p>{sentencesText(scene, summary)}</p>{/if}
<ol>
  {#each search.causes as cause, index (index)}
    {@const { position, at_us } = cause}
    {@const details = detailsOf(scene, cause)}
    {#if cause.heading}<li class="heading">{phraseText(scene, cause.heading)}</li>{/if}
    <li data-cause>
      <CauseNumber number={index + 1} isGrave={ending?.breaks_guarantee} />
      <div>
        <p>
          <b>{t("why.sentence", { action: phraseText(scene, cause.phrase) })}</b>
          {#if position !== null && at_us !== null}
            {@const time = formatSeconds(at_us, 1)}
            <button
              type="button"
              class="inspector-link"
              aria-label={t("inspector.goTo", { time })}
              onclick={() => search.visit(position)}
            >
              {time}
            </button>
          {/if}
          {#if cause.assumption}<AssumptionMark />{/if}
        </p>
        {#if details}<p class="muted">{details}</p>{/if}
        <div class="experiments">
          <button
            type="button"
            class="button"
            aria-label={t("why.without.label", { number: index + 1 })}
            onclick={() => runWithout(cause)}
          >
            {t("why.without")}
          </button>
          {#if cause.is_fault && position !== null && whatIf.isOffered}
            <button
              type="button"
              class="button"
              aria-label={t("why.moments.label", {
                action: t("whatIf.moments"),
                number: index + 1,
              })}
              onclick={() => whatIf.open({ fault: position, harm: ending?.id })}
            >
              {t("whatIf.moments")}
            </button>
          {/if}
        </div>
      </div>
    </li>
  {/each}
</ol>
{#if caveats}<p class="inspector-note">{caveats}</p>{/if}
<details class="inspector-fold">
  <summary>{t("why.limits")}</summary>
  {#each notes as note (note)}<p class="inspector-note">{note}</p>{/each}
</details>

<style>
  .moral {
    padding: 0.3125rem 0.625rem;
    border-radius: 0.5rem;
    background: var(--raised);
  }

  .moral a {
    white-space: nowrap;
  }

  ol {
    margin-inline: -1.25rem;
    padding: 0;
    border-bottom: 1px solid var(--hair);
    list-style: none;
  }

  ol:empty {
    display: none;
  }

  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: baseline;
    gap: 0.625rem;
    padding: 0.375rem 1.25rem 0.625rem;
    border-top: 1px solid var(--hair);
  }

  .heading {
    display: block;
    padding-bottom: 0.375rem;
  }

  .heading:first-child {
    padding-top: 0;
    border-top: 0;
  }

  .inspector-note + .inspector-note {
    margin-top: 0.375rem;
  }

  b {
    font-size: var(--t-14);
  }

  .inspector-link {
    min-height: 1.5rem;
  }

  .experiments {
    display: flex;
    flex-wrap: wrap;
    gap: 0.375rem;
    margin-top: 0.3125rem;
  }

  .button {
    padding-inline: 0.4375rem;
    font-size: var(--t-12);
  }

  @media (pointer: fine) {
    .button {
      --control: 1.75rem;
    }
  }
</style>
