<!-- Says what the playback is doing: an action, a fast-forward, or the caption of an event. -->
<script lang="ts">
  import { captionOf } from "../../i18n/caption";
  import { formatSeconds } from "../../i18n/format";
  import { textOf } from "../../i18n/parts";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import type { LabView } from "../../engine/model/api";
  import Icon from "../../ui/Icon.svelte";
  import type { ClipPlayer } from "./clip-player.svelte";
  import RichText from "./RichText.svelte";

  type Props = {
    lab: LabView;
    player: ClipPlayer;
    /** Whether the last event of the run has a caption while nothing plays. */
    captioned: boolean;
    /** Whether the clip's last caption stays after it has ended. */
    lasting?: boolean;
    /** What to say while nothing plays. */
    idle?: string;
    /** Whether it has a button that jumps to the end of what is playing. */
    skippable?: boolean;
    /** The place for the selection's actions, which replace the notice. */
    actionSlot: HTMLElement | undefined;
  };
  let {
    lab,
    player,
    captioned,
    lasting = false,
    idle = "",
    skippable = false,
    actionSlot = $bindable(),
  }: Props = $props();

  /** On a phone, a longer caption does not fit in two lines. */
  const LONG_CHARACTERS = { en: 80, "zh-CN": 42 };

  const { skipsFrom_us } = $derived(player);
  const isPlaying = $derived(player.busy || player.isReviewing);
  const cue = $derived(isPlaying || lasting ? player.caption : null);
  const caption = $derived.by(() => {
    if (cue) return cue.parts();
    return captioned && !isPlaying && lab.stepPicture ? captionOf(lab.stepPicture).parts : [];
  });
  const text = $derived(textOf(caption));
  const isLong = $derived(text.length > LONG_CHARACTERS[currentLanguage()]);
  const hasSkip = $derived(skippable && player.busy);
</script>

<div
  class={["notice", { "has-skip": hasSkip, worded: skipsFrom_us !== null || text || idle }]}
  data-notice
>
  <div class="action-slot" bind:this={actionSlot}></div>
  {#if skipsFrom_us !== null}
    <p class="pill">
      <Icon name="end" size={16} />
      {t("lesson.skipping", {
        time: formatSeconds(Math.max(0, (lab.picture?.at_us ?? 0) - skipsFrom_us), 1),
      })}
    </p>
  {:else if text}
    <p class={{ pill: cue?.isAction, muted: cue && !isPlaying, long: isLong }} data-caption>
      <span><RichText text={caption} /></span>
    </p>
  {:else if idle}
    <p class="muted">{idle}</p>
  {/if}
  {#if hasSkip}
    <button
      class="button quiet icon skip"
      aria-label={t("lesson.skip")}
      title={t("lesson.skip")}
      data-skip
      onclick={() => player.finish()}
    >
      <Icon name="end" size={16} />
    </button>
  {/if}
  <span class="visually-hidden" aria-live="polite">{lab.playing && cue ? text : ""}</span>
</div>

<style>
  .notice {
    position: relative;
    display: grid;
    flex: none;
    grid-template-rows: minmax(0, 1fr);
    place-items: center;
    height: max(2.5rem, var(--control) + 0.25rem);
    padding-inline: 0.5rem;
    font-size: 1.0625rem;
    font-weight: 600;
    line-height: 1.2;
    text-align: center;
  }

  .has-skip {
    padding-right: var(--control);
  }

  .skip {
    position: absolute;
    right: 0;
  }

  .action-slot:empty,
  .action-slot:not(:empty) + p {
    display: none;
  }

  .muted {
    font-size: var(--t-14);
  }

  .pill {
    display: flex;
    align-items: center;
    gap: 0.5rem;
    padding: 0.3125rem 0.875rem;
    border-radius: var(--r-s);
    background: var(--spot);
    font-variant-numeric: tabular-nums;
  }

  @media (width < 45em), (height < 36em) {
    .notice {
      font-size: var(--t-14);
    }

    /* It grows upwards, over the edge of the picture. */
    .long {
      align-self: end;
      background: var(--board);
      font-size: 0.75rem;
    }

    .long.pill {
      background: var(--spot);
    }

    /* The caption stays in view over a picture that has to scroll. */
    .worded,
    .notice:global([data-has-actions]) {
      position: sticky;
      bottom: 0;
      background: var(--board);
    }
  }
</style>
