<!-- The track's phases, with outages above them and actions below. -->
<script lang="ts">
  import type { LabApi } from "../model/api";
  import type { Outage, Span } from "../model/phases";
  import { textWidth } from "../pieces/text";
  import {
    type Annotation,
    formatDuration,
    outageDescription,
    outageLabels,
    phaseColor,
    phaseLabels,
  } from "./annotations";
  import { type Band, placeBands, placeBeside, placeTicks } from "./layout";

  type Props = {
    lab: LabApi;
    annotations: readonly Annotation[];
    /** Pixels per millisecond of playback. */
    scale: number;
    /** The story time at the end of what has been played. */
    played: number;
    /** Where the phases are clipped. */
    paintedX: number;
    width: number;
    rem: number;
    slim: boolean;
    /** Hides the ticks, whose row shows the measurement. */
    measuring: boolean;
  };
  let { lab, annotations, scale, played, paintedX, width, rem, slim, measuring }: Props = $props();

  const measure = (text: string): number => textWidth(text, { size: 0.75 * rem, weight: 700 });

  function bandOf<T extends Span>(span: T, labels: string[]): Band<T> {
    return {
      left: span.from.story * scale,
      right: span.to.story * scale,
      labels: slim ? [] : labels,
      data: span,
    };
  }

  /** An ongoing outage extends past its last step, to the end of what has been played. */
  function outageBand(outage: Outage): Band<Outage> {
    const story = lab.recording?.story;
    if (!outage.open || !story || played < outage.to.story)
      return bandOf(outage, outageLabels(outage));
    const to = { ...outage.to, story: played, at_us: story.time(story.place(played)) };
    return bandOf({ ...outage, to }, outageLabels({ ...outage, to }));
  }

  const phases = $derived(
    placeBands(
      lab.phases.map((span) => bandOf(span, phaseLabels(span))),
      measure,
      0.5 * rem,
    ),
  );
  const outages = $derived(placeBands(lab.outages.map(outageBand), measure, 0.5 * rem));
  /** The bare duration does not say that there was no election, so a stall's label moves out. */
  const outsideLabels = $derived.by(() => {
    const bands = outages.map((band) =>
      band.data.stall && band.label === band.labels.at(-1) ? { ...band, label: "" } : band,
    );
    const [long = [], short = []] = [0, 1].map((form) =>
      placeBeside(
        bands,
        bands.map(({ labels }) => measure(labels[form] ?? labels[0] ?? "") + 0.5 * rem),
        width,
      ),
    );
    // Labels of different lengths could collide, so all use the same form.
    const fitsLong = long.every((x, index) => x !== null || short[index] === null);
    return { form: fitsLong ? 0 : 1, positions: fitsLong ? long : short };
  });
  const ticks = $derived(
    slim || measuring
      ? []
      : placeTicks(
          annotations.map((tick) => ({ ...tick, x: tick.story * scale })),
          width,
          measure,
          0.75 * rem,
        ),
  );

  /** An open span is drawn up to the end of the track, and then clipped. */
  const phaseWidth = ({ left, right, data }: Band<Span>): number =>
    (data.open ? width : right) - left;
</script>

<div class="labels" class:slim aria-hidden="true">
  <div class="phases" style:clip-path="inset(0 {width - paintedX}px 0 0)">
    {#each phases as band, index (index)}
      {@const color = phaseColor(band.data)}
      <div
        class="phase"
        class:stalled={color === null}
        data-phase={band.data.phase}
        title="{phaseLabels(band.data)[0]}, {formatDuration(
          band.data.to.at_us - band.data.from.at_us,
        )}"
        style:left="{band.left}px"
        style:width="{phaseWidth(band)}px"
        style:background-color={color}
      >
        {#if band.label}
          <div style:width="{band.right - band.left}px"><span>{band.label}</span></div>
        {/if}
      </div>
    {/each}
  </div>
  {#each outages as band, index (index)}
    {@const x = outsideLabels.positions[index] ?? null}
    <div
      class="outage"
      data-outage
      title={outageDescription(band.data)}
      style:left="{band.left}px"
      style:width="{band.right - band.left}px"
    >
      {#if band.label && x === null}<span>{band.label}</span>{/if}
    </div>
    {#if x !== null && !slim}
      <div class="outside" data-outage title={outageDescription(band.data)} style:left="{x}px">
        <span>{band.labels[outsideLabels.form] ?? band.labels[0]}</span>
      </div>
    {/if}
  {/each}
  {#each ticks as tick, index (index)}
    <div
      class="tick-label"
      class:flipped={tick.flipped}
      class:violation={tick.violation}
      title="{tick.time} {tick.label}"
      style:left="{tick.flipped ? tick.x - tick.room : tick.x}px"
      style:width="{tick.room}px"
    >
      {#if tick.shows !== "none"}
        <span>
          {#if tick.shows !== "label"}{tick.time}{/if}{#if tick.shows !== "time"}<b>
              {tick.label}
            </b>{/if}
        </span>
      {/if}
    </div>
  {/each}
</div>

<style>
  /* Pale tints, so that the dark ink of epoch colors is legible on them in both themes. */
  .labels {
    --phase-election: color-mix(in oklab, var(--m-election) 55%, var(--i-sync));
    --phase-sync: color-mix(in oklab, var(--m-sync) 35%, var(--i-sync));
    --phase-accept: color-mix(in oklab, var(--m-broadcast) 45%, var(--i-sync));
    --phase-chosen: color-mix(in oklab, var(--ok) 35%, var(--i-sync));
  }

  .labels.slim {
    --phase-election: var(--m-election);
    --phase-sync: var(--m-sync);
    --phase-accept: var(--m-broadcast);
    --phase-chosen: var(--ok);
  }

  .labels > div {
    position: absolute;
  }

  span {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
  }

  .phases {
    inset: var(--band-top) 0 auto;
    height: var(--band-height);
    background: var(--surface);
  }

  .phase {
    position: absolute;
    height: 100%;
    border-radius: var(--band-radius);
    box-shadow: inset -0.125rem 0 var(--surface);
    color: var(--cell-ink);
  }

  .phase > div,
  .outage {
    display: flex;
    align-items: center;
    justify-content: center;
    height: 100%;
  }

  .stalled {
    background: repeating-linear-gradient(
      135deg,
      var(--peg) 0 0.125rem,
      var(--raised) 0.125rem 0.4375rem
    );
    color: var(--text);
  }

  .stalled span {
    padding: 0 0.125rem;
    border-radius: 0.25rem;
    background: var(--raised);
  }

  .outage,
  .outside {
    top: 0.125rem;
    height: 1.25rem;
    font-weight: 700;
  }

  .outage {
    border-radius: var(--band-radius);
    background: var(--danger);
    color: var(--surface);
    forced-color-adjust: none;
  }

  .outside {
    padding: 0.125rem 0.25rem;
    color: var(--danger);
  }

  .slim .outage {
    top: 0.6875rem;
    height: 0.25rem;
  }

  .tick-label {
    top: 3.1875rem;
    display: flex;
    align-items: end;
    height: 1.25rem;
    border-left: 1px solid var(--line);
    color: var(--muted);
    font-weight: 500;
  }

  .tick-label span {
    display: flex;
    gap: 0.375rem;
    padding: 0 0.0625rem 0 0.3125rem;
  }

  .flipped {
    justify-content: end;
    border-right: 1px solid var(--line);
    border-left: 0;
  }

  .flipped span {
    padding: 0 0.3125rem 0 0.0625rem;
  }

  b {
    color: var(--text);
    font-weight: 600;
  }

  .violation {
    border-color: var(--danger);
  }

  .violation b {
    color: var(--danger);
  }

  @media (forced-colors: active) {
    .phase {
      border: 1px solid CanvasText;
    }
  }
</style>
