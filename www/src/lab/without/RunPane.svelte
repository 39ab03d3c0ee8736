<!-- One of two paired runs: how it ends, its stage and its caption. Each is a cell of the parent's grid. -->
<script lang="ts">
  import { untrack } from "svelte";

  import type { LabView } from "../../engine/model/api";
  import type { PairedRuns, Side } from "../../engine/model/reruns/paired-runs";
  import { captionOf } from "../../i18n/caption";
  import { formatSeconds } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import { hiddenAt, type Level } from "../../stage/ensemble/detail-levels";
  import Stage from "../../stage/ensemble/Stage.svelte";
  import { viewport } from "../../ui/breakpoints.svelte";
  import type { Outcome } from "./outcome";

  type Props = {
    lab: LabView;
    pair: PairedRuns;
    side: Side;
    title: string;
    outcome: Outcome;
    progress: number;
    playing: boolean;
    level: Level;
  };
  let { lab, pair, side, title, outcome, progress, playing, level }: Props = $props();

  const { record, end, bugs } = $derived(pair.runs[side]);
  const time = $derived(formatSeconds(record.timeAt(end), 1));

  const picture = $derived(pair.pictureAt(side, progress, lab.reducedMotion));
  const position = $derived(picture?.cursor.position);
  const caption = $derived.by(() => {
    if (position === end && outcome.mechanism) return outcome.mechanism;
    const step = untrack(() => picture);
    return step ? captionOf(step).text : "";
  });
  const hidden = $derived.by(() => {
    const parts = hiddenAt(level, false);
    // On half of a phone's screen, these flags would cover the servers.
    return viewport.phone ? [...parts, "beliefs" as const, "reasons" as const] : parts;
  });
</script>

<section aria-label={title} data-paired-run>
  <div class="outcome {outcome.tone}">
    <h3>{title} <small class="muted">{t("why.without.ending", { time })}</small></h3>
    <p><strong>{outcome.headline}</strong> <span>{outcome.remark}</span></p>
  </div>
  <div class="picture">
    {#if picture}
      <div class="cover">
        <Stage
          {picture}
          {bugs}
          {hidden}
          selection={null}
          onselect={() => false}
          path={lab.shownPath}
          reduced={lab.reducedMotion}
        />
      </div>
    {/if}
  </div>
  <p class="caption" aria-live={playing ? "off" : "polite"}>
    <span>
      {caption}
      {#if position === end}<small class="muted">{t("why.without.ended", { time })}</small>{/if}
    </span>
  </p>
</section>

<style>
  section {
    display: contents;
  }

  section > * {
    border-inline: 1px solid var(--hair);
    line-height: 1.25;
    overflow-wrap: anywhere;
  }

  .outcome {
    padding: 0.625rem 0.875rem;
    border-top: 1px solid var(--hair);
    border-bottom: 2px solid;
    border-radius: var(--r-l) var(--r-l) 0 0;
  }

  .grave {
    color: var(--danger);
  }

  .fine {
    color: var(--ok);
  }

  h3 {
    color: var(--text);
    font-size: var(--t-16);
  }

  .outcome span {
    color: var(--text);
    font-size: var(--t-13);
  }

  strong {
    font-size: clamp(var(--t-14), 1.4vw, 1.625rem);
    font-weight: 750;
  }

  .picture {
    position: relative;
  }

  .caption {
    position: relative;
    height: 3.75em;
    border: 0;
    font-size: clamp(var(--t-12), 1.15vw, var(--t-20));
    font-weight: 600;
  }

  /* A long caption grows upward over the stage, so that nothing moves. */
  .caption span {
    position: absolute;
    inset: auto 0 0;
    min-height: 100%;
    padding: 0.5em 0.875rem;
    border: 1px solid var(--hair);
    border-radius: 0 0 var(--r-l) var(--r-l);
    background: var(--surface);
  }

  small {
    margin-inline-start: 0.25em;
    font-size: max(var(--t-12), 0.8em);
    font-weight: 500;
    white-space: nowrap;
  }

  @media (orientation: portrait) {
    .caption {
      margin-bottom: 0.375rem;
    }
  }

  @media (width < 45em) {
    .outcome,
    .caption span {
      padding: 0.1875rem 0.625rem;
    }

    h3 {
      font-size: var(--t-13);
    }

    .caption {
      height: 3.25em;
    }
  }
</style>
