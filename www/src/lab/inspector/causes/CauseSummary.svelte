<!-- The causes of an ending in the band, one per line. The side panel has the details. -->
<script lang="ts">
  import type { CauseSearch } from "../../../engine/model/reruns/cause-search.svelte";
  import type { Picture } from "../../../engine/model/picture/picture";
  import type { Omission } from "../../../engine/model/reruns/run-without";
  import type { Explanation, Suspect } from "../../../engine/types";
  import { joinSentences } from "../../../i18n/caption";
  import { endingText, statedEnding } from "../../../i18n/ending";
  import { phraseText } from "../../../i18n/phrase";
  import { t } from "../../../i18n/t.svelte";
  import CauseNumber from "../../../ui/CauseNumber.svelte";
  import AssumptionMark from "./AssumptionMark.svelte";

  type Props = {
    scene: Picture;
    search: CauseSearch;
    explanation: Explanation;
    onwithout: (omission: Omission) => void;
  };
  let { scene, search, explanation, onwithout }: Props = $props();

  /** The harm that the causes refer to, while the caption is about something else. */
  const harm = $derived(
    scene.ending && !statedEnding(scene) ? endingText(scene, scene.ending)?.harm : undefined,
  );
  const firstHeading = $derived(search.causes[0]?.heading);
  const summary = $derived(firstHeading ? phraseText(scene, firstHeading) : t("why.causes"));

  function runWithout(cause: Suspect): void {
    if (search.current) onwithout({ question: search.current.question, cause });
  }
</script>

<h2>{joinSentences([harm ?? "", summary])}</h2>
<ol class="plain-list">
  {#each search.causes as cause, index (index)}
    {#if cause.heading && index > 0}
      <li class="heading">{phraseText(scene, cause.heading)}</li>
    {/if}
    <li>
      <CauseNumber number={index + 1} isGrave={explanation.ending?.breaks_guarantee} />
      <span>
        {t("why.sentence", { action: phraseText(scene, cause.phrase) })}
        {#if cause.assumption}<AssumptionMark />{/if}
      </span>
      <button
        class="button"
        aria-label={t("why.without.label", { number: index + 1 })}
        onclick={() => runWithout(cause)}
      >
        {t("why.without")}
      </button>
    </li>
  {/each}
</ol>

<style>
  h2 {
    font-size: 1em;
    font-weight: 750;
    line-height: 1.4;
    text-wrap: wrap;
  }

  ol {
    max-width: 36em;
    min-height: 0;
    overflow-y: auto;
    scrollbar-width: thin;
  }

  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: 0.5em;
    padding-block: 0.1em 0.2em;
    line-height: 1.15;
  }

  .heading {
    display: block;
    font-weight: 750;
    line-height: 1.4;
  }

  .button {
    padding-inline: 0.5em;
    font-size: max(var(--t-12), 0.92em);
  }

  @media (pointer: fine) {
    .button {
      --control: 1.5rem;
    }
  }
</style>
