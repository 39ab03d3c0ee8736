<!-- The transport buttons, the track, the clock, and the menus for speed and branches. -->
<script lang="ts">
  import { showNotice } from "../actions/notice.svelte";
  import { stepBack, stepForward } from "../actions/playback-commands";
  import { formatSeconds } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import type { LabWith, Lane } from "../../engine/model/api";
  import { whatIfOf } from "../../engine/model/reruns/what-if.svelte";
  import { buffered } from "../../ui/buffered.svelte";
  import Icon from "../../ui/Icon.svelte";
  import BranchMenu from "./BranchMenu.svelte";
  import { longPress } from "./long-press";
  import RenameDialog from "./RenameDialog.svelte";
  import SpeedMenu from "./SpeedMenu.svelte";
  import SeekTrack from "./SeekTrack.svelte";
  import WhatIfMenu from "./WhatIfMenu.svelte";

  type Props = {
    lab: LabWith<"player" | "edits" | "opener" | "queries">;
    /** Shows only the transport buttons and a slim track, for presentations. */
    compact?: boolean;
    /** Violations before this position are not marked. */
    violationsFrom?: number;
    /** True until the user first acts in free play, which opens with few controls. */
    isUntouched?: boolean;
    comparing?: boolean;
    /** Starts or stops comparing branches. */
    oncompare?: () => void;
  };
  let {
    lab,
    compact = false,
    violationsFrom = 0,
    isUntouched = false,
    comparing = false,
    oncompare,
  }: Props = $props();

  let renaming = $state.raw<Lane>();

  const whatIf = $derived(whatIfOf(lab));

  /** During playback, the clock waits this long for the next caption, to share its repaint. */
  const CLOCK_LAG_US = 50_000;

  /** The stage then shows the servers' status, which is later than every step on the track. */
  const isBehind = $derived(lab.stepPicture?.isFromStatus === true);

  const at_us = buffered(() => {
    if (lab.replay?.atPresent) return lab.frameAt(lab.position)?.at_us ?? 0;
    const { at_us = 0, narrated } = lab.picture ?? {};
    const caption_us = lab.playing && narrated ? lab.frameAt(narrated.position)?.at_us : undefined;
    return caption_us !== undefined && at_us - caption_us < CLOCK_LAG_US ? caption_us : at_us;
  });

  export function renameBranch(): void {
    if (lab.lanes.length > 1) renaming = lab.lanes.find(({ current }) => current);
    else showNotice("actions.notice.oneBranch");
  }
</script>

<section class={["timeline", { compact }]} aria-label={t("timeline.title")}>
  <div class="transport">
    <button
      class="button quiet strong icon"
      aria-label={t("timeline.back")}
      title={t("timeline.back.help")}
      {@attach longPress((chapter) => stepBack(lab, { chapter }))}
    >
      <Icon name="back" />
    </button>
    <button
      class="button icon play {compact ? 'quiet strong' : 'primary'}"
      aria-label={t(lab.playing ? "timeline.pause" : "timeline.play")}
      onclick={() => lab.player.toggle()}
    >
      <Icon name={lab.playing ? "pause" : "play"} size={20} />
    </button>
    <button
      class="button quiet strong icon"
      aria-label={t("timeline.forward")}
      title={t("timeline.forward.help")}
      {@attach longPress((chapter) => stepForward(lab, { chapter }))}
    >
      <Icon name="forward" />
    </button>
  </div>
  {#if isBehind}
    <p class="behind muted">{t("timeline.behind")}</p>
  {:else}
    <div class="track"><SeekTrack {lab} slim={compact} {violationsFrom} /></div>
  {/if}
  {#if !compact}
    <div class="status">
      <p class="clock">
        <b>{isBehind ? "" : formatSeconds(at_us.current)}</b>
        <small role="status">{lab.working ? t("timeline.working") : ""}</small>
      </p>
      {#if whatIf.isOffered}
        <div class={["what-if", { reserved: isUntouched }]}>
          <WhatIfMenu {whatIf} />
        </div>
      {/if}
      {#if lab.lanes.length > 1}
        <BranchMenu {lab} {comparing} {oncompare} onrename={renameBranch} />
      {/if}
      <SpeedMenu {lab} />
    </div>
  {:else if whatIf.isOffered}
    <WhatIfMenu {whatIf} />
  {/if}
</section>

{#if renaming}
  <RenameDialog {lab} branch={renaming} onclose={() => (renaming = undefined)} />
{/if}

<style>
  .timeline {
    display: grid;
    flex: 1 1 auto;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: 0 1.375rem;
    height: 5.75rem;
    padding: 0 0.875rem 0 1rem;
    border-top: 1px solid var(--hair);
    background: var(--surface);
  }

  .transport,
  .status {
    display: flex;
    align-items: center;
    gap: 0.25rem;
  }

  .transport .button {
    width: 2.375rem;
    height: 2.5rem;
  }

  .transport .primary {
    width: 3.375rem;
    height: 2.875rem;
    border-radius: 0.875rem;
  }

  .behind {
    font-size: var(--t-13);
    text-align: center;
  }

  /* Wide enough for 99.99 s, so that the track keeps its width. */
  .clock {
    position: relative;
    min-width: 3.875rem;
    margin: 0 0.25rem 0 -0.375rem;
    font-variant-numeric: tabular-nums;
    text-align: end;
    white-space: nowrap;
  }

  small {
    position: absolute;
    inset: 100% 0 auto auto;
    color: var(--muted);
    font-size: var(--t-12);
    line-height: 1;
  }

  .what-if {
    margin-left: 0.375rem;
  }

  .reserved {
    visibility: hidden;
  }

  .compact {
    grid-auto-flow: column;
    grid-template-columns: auto minmax(0, 1fr);
    height: 3rem;
    border: 0;
  }

  /* The clock and "What if?" go above the transport, and the menus form a column. */
  @media (width < 45em) {
    .timeline {
      position: relative;
      gap: 0.5rem;
      padding: 0 0.25rem;
    }

    .timeline:not(.compact) {
      height: 5.5625rem;
    }

    .transport,
    .status {
      gap: 0;
    }

    .timeline:not(.compact) .transport {
      margin-top: 2.125rem;
    }

    .transport .button {
      width: 2.75rem;
      height: 2.75rem;
    }

    .status {
      flex-direction: column;
    }

    .status > :global(.button.quiet) {
      gap: 0.125rem;
      min-width: 2.75rem;
      min-height: 2.75rem;
      padding: 0;
    }

    .clock {
      position: absolute;
      inset: 0.4375rem auto auto 0.25rem;
      margin: 0;
      font-size: var(--t-14);
      text-align: center;
    }

    .what-if {
      position: absolute;
      inset: -0.3125rem auto auto 3.875rem;
    }

    .what-if > :global(.button) {
      padding-inline: 0.25rem;
      border: 0;
      background: none;
      box-shadow: none;
      color: var(--link);
    }

    small {
      clip-path: inset(50%);
    }
  }

  @media (width >= 45em) and (height < 32.5em) {
    .timeline:not(.compact) {
      height: 4.625rem;
    }
  }
</style>
