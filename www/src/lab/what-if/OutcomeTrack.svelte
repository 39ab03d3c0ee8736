<!-- The outcomes of a sweep as bands over a track, with a notch wherever the outcome changes. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import type { Sweep } from "../../engine/model/reruns/sweep.svelte";
  import type { SweepResult } from "../../engine/types";
  import { joinSentences, type Scene } from "../../i18n/caption";
  import { phraseText } from "../../i18n/phrase";
  import { t } from "../../i18n/t.svelte";
  import { measure } from "../../ui/measure";
  import BandKey from "./BandKey.svelte";
  import BandRow from "./BandRow.svelte";
  import { fitsBand, stepScale } from "./moment-layout";
  import MomentSlider from "./MomentSlider.svelte";
  import OutcomeCaption from "./OutcomeCaption.svelte";
  import TrackAxis from "./TrackAxis.svelte";
  import {
    asSentences,
    bandAt,
    type CaptionText,
    faultLabel,
    microsOf,
    momentText,
    optionalText,
    outcomeText,
    questionText,
    remarksOn,
    valueCaption,
    valueText,
    wordBands,
  } from "./wording";

  type Props = {
    sweep: Sweep;
    result: SweepResult;
    scene: Scene;
    isAnimated: boolean;
    /** Buttons beside the caption. */
    children: Snippet;
  };
  let { sweep, result, scene, isAnimated, children }: Props = $props();

  /** In sixteenths of a rem. A narrower track has no room for texts in its bands. */
  const WORDED_WIDTH_MIN = 560;
  const BAND_WIDTH = 340;

  let width = $state(0);

  const pointCount = $derived(result.points.length);
  const bands = $derived(wordBands(scene, result));
  const current = $derived(bandAt(bands, sweep.selected));
  // Until all borders are known, the steps keep equal widths, so that they do not move.
  const isComplete = $derived(sweep.status === "done");
  const scale = $derived(
    stepScale(isComplete ? bands : [{ first: 0, last: pointCount - 1 }], width, BAND_WIDTH),
  );
  // The text of a band can take two lines.
  const isWorded = $derived(
    width >= WORDED_WIDTH_MIN &&
      (!isComplete || bands.every((band) => fitsBand(band.brief, 2 * scale.widthOf(band)))),
  );
  const caption = $derived(captionAt(sweep.selected));
  const limits = $derived.by(() => {
    const hasTimes = result.points.some(({ measure }) => microsOf(measure));
    const phrases = [
      result.has_start_times ? result.conclusion : null,
      hasTimes ? result.model_limits : null,
    ];
    return asSentences(phrases.map((phrase) => optionalText(scene, phrase)));
  });

  const slider = $derived.by(() => {
    if (!result.unit) {
      const label = faultLabel(scene, sweep);
      const moment = asSentences([momentText(scene, result, sweep.selected)]);
      const valueText = joinSentences([moment, outcomeText(current)]);
      return { label, name: t("whatIf.moments.slider", { fault: label }), valueText };
    }

    const { headline, detail } = valueCaption(scene, sweep, current, sweep.selected);
    return {
      label: valueText(result, sweep.selected),
      name: phraseText(scene, result.subject),
      valueText: joinSentences([headline, detail]),
    };
  });

  /** Says what the bands do not. */
  function captionAt(point: number): CaptionText {
    const band = bandAt(bands, point);
    if (!band) return { headline: outcomeText(band), detail: "" };
    const headline = questionText(scene, result);
    if (result.unit) return { ...valueCaption(scene, sweep, band, point), headline };
    return { headline, detail: remarksOn(scene, sweep, point), departures: band.departures };
  }
</script>

<div class="outcomes">
  <div class="head">
    <OutcomeCaption {caption} all={result.points.map((_, point) => captionAt(point))} isPlain />
    {@render children()}
  </div>
  {#if !isWorded}<BandKey {bands} {current} />{/if}
  <div {@attach measure((size) => (width = size.width))}>
    <MomentSlider {sweep} {scale} {pointCount} {...slider} isLow={!isWorded} wiggles={isAnimated}>
      <BandRow
        {bands}
        {current}
        {scale}
        {pointCount}
        content={isWorded ? "text" : "only-numbers"}
      />
      <TrackAxis {scene} {scale} {result} borders={bands.slice(1).map(({ first }) => first)} />
    </MomentSlider>
  </div>
  {#if limits}<p class="muted">{limits}</p>{/if}
</div>

<style>
  .outcomes {
    flex: none;
    width: min(100% - 1.5rem, 69rem);
    margin: 0.25rem auto;
  }

  p {
    margin-top: 0.125rem;
    font-size: var(--t-12);
    line-height: 1.25;
  }

  .head {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: end;
  }
</style>
