<!-- Says what the playback is doing: an action, a fast-forward, or the caption of the last event. -->
<script lang="ts">
  import { captionOf } from "../i18n/caption";
  import { formatSeconds } from "../i18n/format";
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { actionLabel, capitalize } from "../timeline/action-label";
  import Icon from "../ui/Icon.svelte";
  import type { Player } from "./player.svelte";
  import RichText from "./RichText.svelte";

  type Props = {
    lab: LabApi;
    player: Player;
    captioned: boolean;
    /** What to say while nothing plays. */
    idle?: string;
    /** The place for the selection's actions, which replace the notice. */
    actionSlot: HTMLElement | undefined;
  };
  let { lab, player, captioned, idle = "", actionSlot = $bindable() }: Props = $props();

  const { notice } = $derived(player);
  const { picture } = $derived(lab);
  const text = $derived.by(() => {
    if (!picture) return "";
    if (notice && "action" in notice) {
      return capitalize(actionLabel(notice.action.line, notice.action.message, picture));
    }
    return captioned ? captionOf(picture).text : "";
  });
</script>

<div class="notice" data-notice>
  <div class="action-slot" bind:this={actionSlot}></div>
  {#if notice && "skipsFrom_us" in notice}
    <p class="pill" data-fast-forward>
      <Icon name="end" size={16} />
      {t("lesson.skipping", {
        time: formatSeconds(Math.max(0, (picture?.at_us ?? 0) - notice.skipsFrom_us), 1),
      })}
    </p>
  {:else if text}
    <p class:pill={notice} aria-live={notice ? "polite" : "off"}>
      <span><RichText {text} /></span>
    </p>
  {:else if idle}
    <p class="muted">{idle}</p>
  {/if}
</div>

<style>
  .notice {
    display: grid;
    flex: none;
    place-items: center;
    height: max(2.5rem, var(--control) + 0.25rem);
    padding-inline: 0.5rem;
    font-size: 1.0625rem;
    font-weight: 600;
    line-height: 1.2;
    text-align: center;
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
    border: 1.5px solid var(--text);
    border-radius: 1rem;
    background: var(--spot);
    font-variant-numeric: tabular-nums;
  }

  @media (width < 45em), (height < 36em) {
    .notice {
      font-size: var(--t-14);
    }
  }
</style>
