<!-- The reserved place for tallies, comparisons and deadlines. It fills its parent. -->
<script lang="ts">
  import type { Host } from "../../core/types";
  import { t } from "../../i18n/t.svelte";
  import type { Picture, Selection } from "../../model/picture";
  import Marks from "../../pieces/Marks.svelte";
  import { timeLeftText } from "../../pieces/ring";
  import { remInPixels } from "../../ui/viewport.svelte";
  import type { StagePart } from "../parts";
  import { followSteps } from "../steps.svelte";
  import { ownPicture } from "../viewpoint";
  import { stepPanels, timerPanel } from "./arrange";
  import { deadlineName } from "./panels";

  type Props = {
    picture: Picture;
    selection: Selection;
    hidden?: readonly StagePart[] | undefined;
    viewpoint?: Host | null | undefined;
    /** Enlarges the text, for a projector. */
    zoom?: number;
  };
  let { picture, selection, hidden = [], viewpoint, zoom = 1 }: Props = $props();

  /** The bars move in steps of this many milliseconds, unless playback has stopped. */
  const REDRAW_MS = 100;

  let clientWidth = $state(0);
  let clientHeight = $state(0);

  const visible = (whole: Picture): Picture => (viewpoint ? ownPicture(whole, viewpoint) : whole);
  const steps = followSteps(
    () => picture,
    () => null,
  );
  const unit = $derived(clientWidth ? (zoom * remInPixels()) / 16 : 1);
  const size = $derived({
    width: Math.floor(clientWidth / unit),
    height: Math.floor(clientHeight / unit),
  });
  const { panels, rest } = $derived(
    stepPanels(visible(steps.step), { ...size, selection, hidden }),
  );

  let drawn: { picture: Picture; at: number } | null = null;
  const instant = $derived.by(() => {
    const at = performance.now();
    if (!drawn || !steps.moving || at - drawn.at >= REDRAW_MS) drawn = { picture, at };
    else void picture;
    return drawn.picture;
  });
  const timers = $derived(timerPanel(visible(instant), rest, hidden));
</script>

<div class="dock" role="group" aria-label={t("stage.dock")} bind:clientWidth bind:clientHeight>
  {#if size.width > 0}
    <svg viewBox="0 0 {size.width} {size.height}" aria-hidden="true">
      {#each timers ? [...panels, timers] : panels as { key, origin, piece } (key)}
        <g transform="translate({origin.x} {origin.y})" data-item={key}>
          <Marks marks={piece.marks} />
        </g>
      {/each}
    </svg>
    <ul class="visually-hidden" data-export="skip">
      {#each panels as { key, text } (key)}<li>{text}</li>{/each}
      {#each timers && !steps.moving ? visible(instant).deadlines : [] as deadline (deadline.host)}
        <li>
          {t("stage.deadline.summary", {
            host: deadlineName(deadline.host, instant),
            effect: t(`stage.deadline.${deadline.frozen ? "frozen" : deadline.kind}`),
            time: timeLeftText(deadline, instant.at_us),
          })}
        </li>
      {/each}
    </ul>
  {/if}
</div>

<style>
  .dock {
    position: relative;
    width: 100%;
    height: 100%;
    font-variant-numeric: normal;
    text-rendering: geometricPrecision;
    contain: strict;
  }

  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
  }
</style>
