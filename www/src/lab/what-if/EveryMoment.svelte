<!-- "Try every moment": the stage at the moment of the fault, its outcome, and the bands of all moments. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import type { LabView } from "../../engine/model/api";
  import type { Sweep } from "../../engine/model/reruns/sweep.svelte";
  import { whatIfOf } from "../../engine/model/reruns/what-if.svelte";
  import type { SweepResult } from "../../engine/types";
  import { joinSentences, type Scene } from "../../i18n/caption";
  import { t } from "../../i18n/t.svelte";
  import type { StagePart } from "../../stage/ensemble/detail-levels";
  import Stage from "../../stage/ensemble/Stage.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { measure } from "../../ui/measure";
  import BandList from "./BandList.svelte";
  import BandRow from "./BandRow.svelte";
  import { fitsBand, stepScale } from "./moment-layout";
  import MomentSlider from "./MomentSlider.svelte";
  import OutcomeCaption from "./OutcomeCaption.svelte";
  import QuestionSelect from "./QuestionSelect.svelte";
  import StepAxis from "./StepAxis.svelte";
  import {
    asSentences,
    bandAt,
    faultLabel,
    momentCaption,
    momentText,
    outcomeText,
    wordBands,
  } from "./wording";

  type Props = {
    lab: LabView;
    sweep: Sweep;
    result: SweepResult;
    scene: Scene;
    hidden: readonly StagePart[];
    isNarrow: boolean;
    isLow: boolean;
    controls: Snippet;
  };
  let { lab, sweep, result, scene, hidden, isNarrow, isLow, controls }: Props = $props();

  const STEP_BUTTONS = [
    { by: -1, icon: "back", label: "whatIf.earlier" },
    { by: 1, icon: "forward", label: "whatIf.later" },
  ] as const;

  let width = $state(0);

  const pointCount = $derived(result.points.length);
  const bands = $derived(wordBands(scene, result));
  const current = $derived(bandAt(bands, sweep.selected));
  // Until all borders are known, the steps keep equal widths, so that they do not move.
  const isComplete = $derived(result.finished === pointCount);
  const scale = $derived(
    stepScale(isComplete ? bands : [{ first: 0, last: pointCount - 1 }], width),
  );
  const hasList = $derived(
    sweep.status !== "running" && bands.some((band) => !fitsBand(band.brief, scale.widthOf(band))),
  );
  const captionAt = (point: number) => momentCaption(scene, sweep, bandAt(bands, point), point);
  /** A caption changes only where a band or a note begins. */
  const captions = $derived([...bands, ...result.notes].map(({ first }) => captionAt(first)));
  const fault = $derived(faultLabel(scene, sweep));
  const moment = $derived(momentText(scene, result, sweep.selected));
</script>

<div class={["moments", { narrow: isNarrow, low: isLow && !isNarrow }]}>
  <div class="board board-frame">
    <div class="stage">
      <div class="cover">
        {#if sweep.picture}
          <Stage
            picture={sweep.picture}
            selection={null}
            onselect={() => false}
            reduced
            path={lab.shownPath}
            bugs={lab.bugs}
            {hidden}
          />
        {/if}
      </div>
    </div>
    <OutcomeCaption
      caption={captionAt(sweep.selected)}
      all={captions}
      isBroken={current?.tone === "broken"}
    />
  </div>

  <div class="panel boxed grid-column">
    <div class="head">
      <div class="titles">
        <QuestionSelect {sweep} {result} {scene} />
        <span class="muted ellipsis">{moment}</span>
      </div>
      {#each STEP_BUTTONS as { by, icon, label } (by)}
        <button
          class="button quiet strong icon"
          aria-label={t(label)}
          aria-disabled={!result.points[sweep.selected + by]}
          title={t(label)}
          onclick={() => sweep.select(sweep.selected + by)}
        >
          <Icon name={icon} />
        </button>
      {/each}
    </div>
    <div class="track" {@attach measure((size) => (width = size.width))}>
      <MomentSlider
        {sweep}
        {scale}
        {pointCount}
        label={fault}
        name={t("whatIf.moments.slider", { fault })}
        valueText={joinSentences([asSentences([moment]), outcomeText(current)])}
        draggingPointer={whatIfOf(lab).draggingPointer}
      >
        <BandRow {bands} {current} {scale} {pointCount} content={hasList ? "numbers" : "text"} />
        <StepAxis
          {scene}
          {scale}
          points={result.points}
          borders={bands.slice(1).map(({ first }) => first)}
        />
      </MomentSlider>
    </div>
    {@render controls()}
  </div>

  {#if hasList}
    <div class="list boxed">
      <BandList {result} {bands} {current} onselect={(point) => sweep.select(point)} />
    </div>
  {:else}
    <!-- Screen readers ignore the content of a slider. -->
    <ol class="visually-hidden" aria-label={t("whatIf.outcomes")}>
      {#each bands as band, index (index)}
        <li>{asSentences(band.brief)} {captions[index]?.detail}</li>
      {/each}
    </ol>
  {/if}
</div>

<style>
  .moments {
    display: grid;
    flex: 1 0 auto;
    grid-template: "board list" 1fr "panel panel" auto / minmax(0, 1fr) auto;
    row-gap: 0.625rem;
  }

  .board {
    display: grid;
    grid-area: board;
    grid-template-rows: minmax(14rem, 1fr) auto;
    border-radius: var(--r-l);
  }

  .stage {
    position: relative;
  }

  .panel {
    grid-area: panel;
    padding: 0.25rem var(--inset) 0.625rem;
    border-radius: var(--r-l);
  }

  .head {
    display: flex;
    align-items: center;
  }

  .titles {
    display: flex;
    flex: 1;
    align-items: center;
    gap: 0 1rem;
    min-width: 0;
    padding: 0.125rem 0.5rem 0.125rem 0;
    line-height: 1.3;
  }

  .head span {
    flex: 1;
    min-width: 30%;
    font-size: var(--t-13);
    font-variant-numeric: tabular-nums;
    text-align: end;
  }

  .track {
    margin: 0.125rem 0 0.75rem;
  }

  .list {
    grid-area: list;
    width: 23rem;
    margin-left: 0.625rem;
    border-radius: var(--r-l);
    contain: size;
  }

  .low,
  .narrow {
    grid-template: "board" 1fr "panel" auto / minmax(0, 1fr);
    row-gap: 0.5rem;
  }

  :is(.low, .narrow) .list {
    grid-area: auto;
    width: auto;
    margin: 0;
    contain: none;
  }

  .low .board {
    grid-template: minmax(12rem, 1fr) / 3fr 2fr;
  }

  .narrow:not(.low) .board {
    grid-template-rows: minmax(15rem, 1fr) auto;
  }

  .narrow .titles {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    padding: 0.25rem 0;
  }

  .narrow .head span {
    font-size: var(--t-12);
    text-align: start;
  }
</style>
