<!-- The reserved place for tallies, comparisons and deadlines. It fills its parent. -->
<script lang="ts">
  import type { Host } from "../../../engine/types";
  import { t } from "../../../i18n/t.svelte";
  import { hostName } from "../../../engine/model/hosts";
  import { notableDeadlines } from "../../../engine/model/timer-deadlines";
  import type { Picture, Selection } from "../../../engine/model/picture";
  import Marks from "../../pieces/Marks.svelte";
  import { deadlineEffect, timeLeftText } from "../../pieces/timer-ring";
  import { remInPixels } from "../../../ui/breakpoints.svelte";
  import { markAncestor } from "../../../ui/mark-ancestor";
  import type { StagePart } from "../detail-levels";
  import { followSteps } from "../redraw.svelte";
  import { ownPicture } from "../see-as-host";
  import { stepPanels, timerPanel } from "./arrange";

  type Props = {
    picture: Picture;
    selection: Selection;
    hidden?: readonly StagePart[] | undefined;
    viewpoint?: Host | null | undefined;
    /** Enlarges the text, for a projector. */
    zoom?: number;
    /** Whether an empty dock says what it is for. */
    hasPlaceholder?: boolean;
  };
  let {
    picture,
    selection,
    hidden = [],
    viewpoint,
    zoom = 1,
    hasPlaceholder = true,
  }: Props = $props();

  /** The bars move in steps of this many milliseconds, unless playback has stopped. */
  const REDRAW_MS = 100;

  let clientWidth = $state(0);
  let clientHeight = $state(0);

  const visible = (whole: Picture): Picture => (viewpoint ? ownPicture(whole, viewpoint) : whole);
  const steps = followSteps(() => picture);
  const unit = $derived(clientWidth ? (zoom * remInPixels()) / 16 : 1);
  const size = $derived({
    width: Math.floor(clientWidth / unit),
    height: Math.floor(clientHeight / unit),
  });
  const { panels, rest } = $derived(
    stepPanels(visible(steps.step), { ...size, selection, hidden }),
  );

  // Without deadlines to show, the passing of time changes nothing.
  const timed = steps.throttled(
    () => (notableDeadlines(picture).length > 0 ? picture : null),
    REDRAW_MS,
  );
  const instant = $derived(timed.current && visible(timed.current));
  const timers = $derived(instant && timerPanel(instant, rest));
</script>

<div class="dock" role="group" aria-label={t("stage.dock")} bind:clientWidth bind:clientHeight>
  {#if size.width > 0}
    <svg class="cover" viewBox="0 0 {size.width} {size.height}" aria-hidden="true">
      {#each timers ? [...panels, timers] : panels as { key, origin, piece }, index (key)}
        <g
          transform="translate({origin.x} {origin.y})"
          data-item={key}
          {@attach index === 1 && markAncestor(".aside > .dock", "second-panel")}
        >
          <Marks marks={piece.marks} />
        </g>
      {/each}
    </svg>
    <ul class="visually-hidden" data-export="skip">
      {#each panels as { key, text } (key)}<li>{text}</li>{/each}
      {#if instant && timers && !steps.moving}{#each notableDeadlines(instant) as deadline (deadline.host)}
          <li>
            {t("stage.deadline.summary", {
              host: hostName(deadline.host, instant),
              effect: deadlineEffect(deadline),
              time: timeLeftText(deadline, instant.at_us),
            })}
          </li>
        {/each}{/if}
    </ul>
    {#if hasPlaceholder && panels.length === 0 && !timers}
      <p class="muted" data-export="skip">{t("stage.dock.empty")}</p>
    {/if}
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

  p {
    display: grid;
    height: 100%;
    align-content: center;
    font-size: var(--t-13);
    text-align: center;
  }
</style>
