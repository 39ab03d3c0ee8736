<!-- The numbered causes of an ending, the actions that made no difference, and what to learn. -->
<script lang="ts">
  import type { LabView } from "../../../engine/model/api";
  import type { CauseSearch } from "../../../engine/model/cause-search.svelte";
  import type { Explanation, Suspect } from "../../../engine/types";
  import type { Scene } from "../../../i18n/caption";
  import { formatSeconds } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import CauseNumber from "../../../ui/CauseNumber.svelte";
  import { detailsOf, listText, moralOf, phraseText, sentencesText } from "./wording";

  type Props = { lab: LabView; scene: Scene; search: CauseSearch; explanation: Explanation };
  let { lab, scene, search, explanation }: Props = $props();

  const { ending, summary } = $derived(explanation);
  const moral = $derived(ending && moralOf(ending, search.causes));
  const notes = $derived(
    [
      listText(scene, explanation, "irrelevant"),
      listText(scene, explanation, "unknown"),
      sentencesText(scene, explanation.caveats),
    ].filter(Boolean),
  );
  const preconditions = $derived(listText(scene, explanation, "precondition"));

  function runWithout(cause: Suspect): void {
    const action = phraseText(scene, cause.phrase);
    void search.runWithout(cause, t("why.without.name", { action }));
  }
</script>

{#if summary.length > 0}<p>{sentencesText(scene, summary)}</p>{/if}
<ol>
  {#each search.causes as cause, index (index)}
    {@const { position, at_us } = cause}
    {@const details = detailsOf(scene, cause)}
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
        </p>
        {#if details}<p class="muted">{details}</p>{/if}
        <button
          type="button"
          class="button"
          aria-label={t("why.without.label", { number: index + 1 })}
          disabled={lab.working}
          onclick={() => runWithout(cause)}
        >
          {t("why.without")}
        </button>
      </div>
    </li>
  {/each}
</ol>
{#each notes as note (note)}<p class="inspector-note">{note}</p>{/each}
{#if moral}
  <p>
    {#if moral.text}{t(`why.moral.${moral.text}`)}{/if}
    <a href="#/lesson/{moral.lesson}">{t("why.lesson")}</a>
  </p>
{/if}
{#if preconditions}<p class="inspector-note">{preconditions}</p>{/if}

<style>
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

  b {
    font-size: var(--t-14);
  }

  .button {
    margin-top: 0.3125rem;
  }

  /* A phone's sheet is wider than the side panel, but has little height. */
  @media (width < 45em) {
    li {
      padding-block: 0.25rem;
    }

    li > div {
      display: grid;
      grid-template-columns: minmax(0, 1fr) min-content;
      align-items: center;
      column-gap: 0.5rem;
    }

    .inspector-link {
      min-height: 1.5rem;
    }

    .button {
      grid-area: 1 / 2 / 3;
      margin: 0;
      padding-inline: 0.5rem;
      font-size: var(--t-12);
    }
  }

  @media (pointer: fine) {
    .button {
      --control: 1.75rem;
    }
  }
</style>
