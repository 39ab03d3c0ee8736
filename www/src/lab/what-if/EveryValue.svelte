<!-- "Try every value": the plot, the outcome of the selected run, and the table. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import { groupBy } from "../../engine/model/group-by";
  import type { Sweep } from "../../engine/model/reruns/sweep.svelte";
  import type { SweepResult } from "../../engine/types";
  import { joinSentences, type Scene } from "../../i18n/caption";
  import { phraseText } from "../../i18n/phrase";
  import { t } from "../../i18n/t.svelte";
  import OutcomeCaption from "./OutcomeCaption.svelte";
  import OutcomeShape from "./OutcomeShape.svelte";
  import ValuePlot from "./ValuePlot.svelte";
  import ValueTable from "./ValueTable.svelte";
  import { asSentences, bandAt, isMeasured, measureOf, valueCaption, wordBands } from "./wording";

  type Props = {
    sweep: Sweep;
    result: SweepResult;
    scene: Scene;
    isNarrow: boolean;
    isLow: boolean;
    controls: Snippet;
  };
  let { sweep, result, scene, isNarrow, isLow, controls }: Props = $props();

  /** With more outcomes, only the table explains the shapes. */
  const LEGEND_MAX = 3;

  const bands = $derived(wordBands(scene, result));
  const current = $derived(bandAt(bands, sweep.selected));
  const caption = $derived(valueCaption(scene, result, current, sweep.selected));
  const outcomes = $derived(groupBy(bands.filter(isMeasured), ({ outcome }) => String(outcome)));
  const name = $derived(phraseText(scene, result.subject));
  const axisName = $derived(result.unit === "ticks" ? t("whatIf.axis.ticks", { name }) : name);
  const measureName = $derived(t(`whatIf.${measureOf(scene, result)}.axis`));
  const neverText = $derived(t(`whatIf.${measureOf(scene, result)}.never`));
  /** The only fault of the run, unless its own number is varied. */
  const premise = $derived.by(() => {
    const [fault, another] = sweep.variables?.faults ?? [];
    if (!fault || another || sweep.fault) return "";
    return asSentences([phraseText(scene, fault.phrase)]);
  });
</script>

<div class="values" class:narrow={isNarrow}>
  <div class="board board-frame">
    {#if premise && !isLow}<p>{premise}</p>{/if}
    <div class="legend flex-row" aria-hidden="true">
      {#each outcomes.size <= LEGEND_MAX ? outcomes : [] as [outcome, [band]] (outcome)}
        {#if band}<span><OutcomeShape {band} />{band.brief.join(" · ")}</span>{/if}
      {/each}
      <b>{measureName}</b>
    </div>
    <ValuePlot
      {sweep}
      {result}
      {bands}
      {axisName}
      {neverText}
      description={joinSentences([caption.headline, caption.detail])}
    />
    <OutcomeCaption
      {caption}
      all={result.points.map((_, point) =>
        valueCaption(scene, result, bandAt(bands, point), point),
      )}
      isBroken={current?.tone === "broken"}
    />
  </div>
  <div class="panel boxed">{@render controls()}</div>
  <div class="table boxed">
    <ValueTable {sweep} {result} {bands} {axisName} {neverText} {measureName} />
  </div>
</div>

<style>
  .values {
    display: grid;
    flex: 1 0 auto;
    grid-template: "board table" 1fr "panel panel" auto / minmax(0, 1fr) min(31rem, 42%);
    gap: 0.625rem;
  }

  .values > div {
    border-radius: var(--r-l);
  }

  .board {
    grid-area: board;
  }

  p {
    padding: 0.75rem var(--inset) 0;
    font-size: var(--t-18);
    font-weight: 700;
    line-height: 1.25;
  }

  .legend {
    gap: 0.5rem 1.25rem;
    padding: 0.75rem var(--inset) 0;
    font-size: var(--t-14);
    line-height: 1.25;
    overflow-wrap: anywhere;
  }

  b {
    width: 100%;
  }

  span {
    display: flex;
    gap: 0.375rem;
  }

  .panel {
    grid-area: panel;
    padding: 0.625rem var(--inset);
  }

  .table {
    grid-area: table;
    padding: 0.5rem;
    contain: size;
    overflow: auto;
  }

  .narrow {
    grid-template: "board" minmax(min-content, 1fr) "panel" "table" / minmax(0, 1fr);
  }

  .narrow .table {
    contain: none;
  }
</style>
