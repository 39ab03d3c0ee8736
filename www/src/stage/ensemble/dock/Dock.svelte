<!-- Tallies, comparisons and deadlines in a lesson or an exported image. It fills its parent. -->
<script lang="ts">
  import type { Host } from "../../../engine/types";
  import { t } from "../../../i18n/t.svelte";
  import { notableDeadlines } from "../../../engine/model/picture/timer-deadlines";
  import type { Picture, Selection } from "../../../engine/model/picture/picture";
  import Marks from "../../pieces/Marks.svelte";
  import { remInPixels } from "../../../ui/breakpoints.svelte";
  import { buffered } from "../../../ui/buffered.svelte";
  import { markAncestor } from "../../../ui/mark-ancestor";
  import type { StagePart } from "../detail-levels";
  import { followSteps } from "../redraw.svelte";
  import { ownPicture } from "../see-as-host";
  import { stepPanels, timerPanel } from "./arrange";
  import { describeDeadlines } from "./content";

  type Props = {
    picture: Picture;
    selection: Selection;
    hidden?: readonly StagePart[] | undefined;
    viewpoint?: Host | null | undefined;
  };
  let { picture, selection, hidden = [], viewpoint }: Props = $props();

  let clientWidth = $state(0);
  let clientHeight = $state(0);

  const visible = (whole: Picture): Picture => (viewpoint ? ownPicture(whole, viewpoint) : whole);
  const steps = followSteps(() => picture);
  const unit = $derived(clientWidth ? remInPixels() / 16 : 1);
  const size = $derived({
    width: Math.floor(clientWidth / unit),
    height: Math.floor(clientHeight / unit),
  });
  const { panels, rest } = $derived(
    stepPanels(visible(steps.step), { ...size, selection, hidden }),
  );

  // Without deadlines to show, the passing of time changes nothing.
  const timed = buffered(() => (notableDeadlines(picture).length > 0 ? picture : null));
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
      {#if instant && timers && !steps.moving}
        {#each describeDeadlines(instant) as text (text)}<li>{text}</li>{/each}
      {/if}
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
</style>
