<!-- Plays a story: one text, one picture, Back and Next. It fills a flex column. The parent calls
  `player.follow()`. -->
<script lang="ts">
  import { type ComponentProps, onMount } from "svelte";

  import type { LabWith } from "../../engine/model/api";
  import { currentLanguage } from "../../i18n/t.svelte";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import type { StageView } from "../../ui/views";
  import type { ScenarioText } from "../stories/scenario-text";
  import type { ScreenPlayer } from "./screen-player.svelte";
  import { screensOf } from "./screens";
  import { applyStorySpeed } from "./story-speed";
  import StoryButtons from "./StoryButtons.svelte";
  import StoryNotes from "./StoryNotes.svelte";
  import StoryPicture from "./StoryPicture.svelte";
  import StoryText from "./StoryText.svelte";

  type Props = Pick<ComponentProps<typeof StoryButtons>, "tools" | "ending" | "sequel"> & {
    lab: LabWith<"player" | "edits" | "opener" | "queries" | "select">;
    text: ScenarioText;
    player: ScreenPlayer;
    /** Replaces the views that the screens choose. */
    view?: StageView | null;
    /** False if the page's header shows the question. */
    showsQuestion?: boolean;
    /** The title of a user's story, for a page that has no header for it. */
    title?: string | undefined;
    /** False leaves only the headings, for a lecturer who narrates. */
    showsText?: boolean;
    /** Whether the arrow keys and a presenter remote turn the pages. */
    hasKeys?: boolean;
    /** Whether Next gets the keyboard focus at first. */
    takesFocus?: boolean;
  };
  let {
    lab,
    text,
    player,
    view = null,
    showsQuestion = true,
    title,
    showsText = true,
    hasKeys = true,
    takesFocus = false,
    ...buttons
  }: Props = $props();

  const KEY_OWNERS = "dialog, input, textarea, select, [role=menu], [role=dialog], [role=tab]";

  let row = $state.raw<StoryButtons>();
  let hasOffer = $state(false);

  const statusId = $props.id();
  const screens = $derived(screensOf(text));
  const isAnswered = $derived(screens[player.screen]?.isAnswer === true && player.target === null);

  function onkeydown(event: KeyboardEvent): void {
    const { key, target, altKey, ctrlKey, metaKey, repeat } = event;
    if (!hasKeys || event.defaultPrevented || altKey || ctrlKey || metaKey || repeat) return;
    if (target instanceof Element && target.closest(KEY_OWNERS)) return;

    if (key === "ArrowRight" || key === "PageDown") void player.nextBeat();
    else if (key === "ArrowLeft" || key === "PageUp") void player.back();
    else if (key === "Escape") return lab.select(null);
    else return;
    event.preventDefault();
  }

  onMount(() => applyStorySpeed(lab));
  $effect(() => lab.player.configure({ heartbeats: false }));
  $effect(() => player.prepareClips());
</script>

<svelte:window {onkeydown} />

<section class="story board-frame" aria-label={text[currentLanguage()].title} data-story>
  <div class="top">
    <StoryText {lab} {text} {screens} {player} {statusId} {showsQuestion} {title} {showsText} />
  </div>
  <div class="middle flex-column" data-story-picture>
    {#if player.sweep}
      {const topic = $derived(player.sweep)}
      <LazyComponent load={() => import("./SweepScreen.svelte")} {lab} {text} {player} {topic} />
    {:else if player.fix}
      <LazyComponent load={() => import("./FixScreen.svelte")} {lab} fix={player.fix} />
    {:else}
      <StoryPicture
        {lab}
        {text}
        {player}
        {view}
        onact={() => row?.advance()}
        onoffer={(isShown) => (hasOffer = isShown)}
      />
      <StoryNotes {text} isShown={isAnswered} />
    {/if}
  </div>
  <div class="bottom">
    <StoryButtons
      bind:this={row}
      {lab}
      {player}
      {screens}
      {statusId}
      {takesFocus}
      {hasOffer}
      {...buttons}
    />
  </div>
</section>

<style>
  .story {
    --switch-width: 0rem;
    display: grid;
    grid-template: "top" auto "middle" minmax(0, 1fr) "bottom" auto / minmax(0, 1fr);
    min-width: 0;
    border-width: var(--story-border, 1px);
    border-radius: var(--story-radius, var(--r-xl));
  }

  .top {
    grid-area: top;
    /* A user's text can have any length. */
    max-height: 45dvh;
    overflow-y: auto;
    padding: 0.75rem 1.5rem;
    border-bottom: 1px solid var(--hair);
    background: var(--surface);
  }

  .middle {
    grid-area: middle;
  }

  .bottom {
    grid-area: bottom;
  }

  @media (width < 45em) {
    .top {
      padding: 0.375rem 0.875rem;
    }
  }

  /* In a low, wide window, the text stands beside the picture. */
  @media (width >= 35em) and (height < 36em) {
    .story {
      grid-template: "top middle" minmax(0, 1fr) "bottom middle" auto / min(19rem, 42%) minmax(
          0,
          1fr
        );
    }

    .top {
      padding: 0.5rem 0.875rem;
      max-height: none;
      border-bottom: 0;
    }

    .middle {
      border-left: 1px solid var(--hair);
    }

    .bottom {
      background: var(--surface);
    }
  }
</style>
