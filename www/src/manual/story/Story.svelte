<!-- A story's question, its moments, and the buttons that lead through them. The parent is a flex
  column, or a grid with the areas `question`, `moments`, `sweeps` and `buttons`. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import type { LabWith } from "../../engine/model/api";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { ScenarioText } from "../../course/stories/scenario-text";
  import type { MomentPlayer } from "../../course/story-player/moment-player.svelte";
  import MomentList from "./MomentList.svelte";
  import SweepButtons from "./SweepButtons.svelte";

  type Props = {
    lab: LabWith<"queries">;
    text: ScenarioText;
    player: MomentPlayer;
    isCompact: boolean;
    /** What the main button does after the last moment. By default, it starts over. */
    sequel?: { label: string; open: () => void } | undefined;
    /** Further offers at the last moment. */
    ending?: Snippet;
  };
  let { lab, text, player, isCompact, sequel, ending }: Props = $props();

  let button: HTMLElement;

  // One element serves all states, so that it keeps the keyboard focus.
  const main = $derived.by(() => {
    if (player.hasDiverged) return { label: t("story.resume"), open: () => player.resume() };
    if (!player.isFinished) return { label: t("story.next"), open: () => player.next() };
    return sequel ?? { label: t("story.again"), open: () => player.goTo(0) };
  });

  function toggleAutoplay(): void {
    if (player.isAutoplaying) player.isAutoplaying = false;
    else void player.startAutoplay();
  }

  export function focus(): void {
    button.focus({ preventScroll: true });
  }
</script>

{#if text.question}<p class="question">{text.question[currentLanguage()]}</p>{/if}
<MomentList {player} {isCompact} hasAnswer={text.question !== null} />
{#if player.hasDiverged}<p class="diverged muted" role="status">{t("story.diverged")}</p>{/if}
{#if player.isFinished && text.sweeps.length > 0}
  <div class="sweeps"><SweepButtons {lab} sweeps={text.sweeps} /></div>
{/if}
<div class="buttons">
  {#if !player.hasDiverged}
    <button class="button" onclick={() => player.back()}>{t("story.back")}</button>
  {/if}
  {#if player.isFinished && ending}<div class="ending">{@render ending()}</div>{/if}
  <button class="button primary" data-next-moment bind:this={button} onclick={main.open}>
    {main.label}
    {#if !player.hasDiverged && !player.isFinished}<Icon name="arrow" size={16} />{/if}
  </button>
  {#if !player.hasDiverged && !player.isFinished}
    <button
      class="button quiet"
      title={t("story.autoplay.help")}
      aria-pressed={player.isAutoplaying}
      onclick={toggleAutoplay}
    >
      <Icon name={player.isAutoplaying ? "pause" : "play"} size={14} />{t("story.autoplay")}
    </button>
  {/if}
</div>

<style>
  .question {
    grid-area: question;
    font-weight: 550;
    line-height: 1.3;
  }

  .sweeps {
    grid-area: sweeps;
  }

  .diverged {
    grid-area: moments;
  }

  .buttons {
    grid-area: buttons;
    display: flex;
    flex-wrap: wrap;
    gap: 0.625rem 0.5rem;
  }

  .ending {
    flex-basis: 100%;
    order: -1;
  }

  .buttons .button {
    min-height: 2.75rem;
    padding-inline: 0.625rem;
  }

  .primary {
    flex: 1;
  }

  @media (width < 45em) {
    .buttons {
      gap: 0.375rem;
    }

    .ending {
      flex-basis: auto;
      order: 0;
    }

    .question {
      font-size: var(--t-14);
    }
  }
</style>
