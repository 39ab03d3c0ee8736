<!-- The layout of an embed. -->
<script lang="ts">
  import { untrack } from "svelte";

  import BackToStory from "../../course/story-player/BackToStory.svelte";
  import ConsoleDock from "../../lab/console/ConsoleDock.svelte";
  import { t } from "../../i18n/t.svelte";
  import Caption from "../../ui/Caption.svelte";
  import Icon from "../../ui/Icon.svelte";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import RequestError from "../../ui/RequestError.svelte";
  import type { StageView } from "../../ui/views";
  import Controls from "./Controls.svelte";
  import EmbeddedStory from "./EmbeddedStory.svelte";
  import type { ParentChannel } from "./parent-channel";
  import { reportToParent } from "./report-to-parent.svelte";
  import type { Options } from "./url-options";
  import type { EmbedSession } from "./embed-session.svelte";
  import View from "./View.svelte";

  type Props = { session: EmbedSession; options: Options; parent: ParentChannel };
  let { session, options, parent }: Props = $props();

  const { lab } = untrack(() => session);

  let actionSlot = $state.raw<HTMLElement>();
  let showsTranscript = $state(false);

  const lesson = $derived(options.rail ? session.lesson : null);

  const player = $derived(session.scenario?.player);
  /** True while the run of a story is shown without its texts. */
  let looksCloser = $derived.by(() => {
    void session.story;
    return false;
  });
  let scenarioView = $state<StageView>("servers");

  $effect(() => player?.follow());
  $effect.pre(() => {
    if (!player?.hasDiverged) scenarioView = player?.look?.view ?? "servers";
  });

  reportToParent(() => ({ parent, session, lesson }));

  function lookCloser(): void {
    player?.suspend();
    looksCloser = true;
  }

  async function resume(): Promise<void> {
    await player?.resume();
    looksCloser = false;
  }

  function openTranscript(): void {
    lab.player.pause();
    showsTranscript = true;
  }

  function closeTranscript(): void {
    showsTranscript = false;
  }
</script>

{#if lab.bugs.length > 0 && !lesson}
  <LazyComponent load={() => import("../../lab/bugs/BugBar.svelte")} bugs={lab.bugs} compact />
{/if}
{#if lab.exercise}
  <LazyComponent
    load={() => import("../../lab/exercise/ExerciseCard.svelte")}
    {lab}
    exercise={lab.exercise}
  />
{/if}
{#if session.story && !looksCloser}
  <EmbeddedStory {session} story={session.story} hasKeys={options.keys} onlookcloser={lookCloser} />
{:else if session.sweep}
  {#key session.sweep}
    <LazyComponent
      load={() => import("../../lab/what-if/InlineSweep.svelte")}
      {lab}
      topic={session.sweep}
    />
  {/key}
{:else}
  {#if session.story}
    <div class="way-back"><BackToStory player={session.story.player} onclick={resume} /></div>
  {/if}
  <div class="scene">
    {#if lesson}
      {#key lesson}
        <lesson.View {lab} lesson={lesson.lesson} embed={{ view: session.view }} />
      {/key}
    {:else}
      <View {lab} view={session.view ?? scenarioView} {actionSlot} />
    {/if}
    <div class="problem"><RequestError {lab} /></div>
  </div>
  {#if !lesson}<ConsoleDock {lab} />{/if}
  <div class="caption-bar">
    <div class="action-slot" bind:this={actionSlot}></div>
    <div class="text">
      {#if !lesson}<Caption {lab} hints={false} />{/if}
    </div>
    <button
      class="button quiet icon"
      aria-label={t("embed.transcript")}
      title={t("embed.transcript")}
      onclick={openTranscript}
    >
      <Icon name="list" />
    </button>
    <a
      class="button quiet icon"
      href={session.pageLink}
      target="_blank"
      rel="noopener"
      aria-label={t("embed.open")}
    >
      <span>{t("embed.open")}</span><Icon name="expand" size={16} />
    </a>
  </div>
  <Controls {lab} keys={options.keys} />
{/if}

{#if showsTranscript}
  <LazyComponent
    load={() => import("./Transcript.svelte")}
    isDialog
    {lab}
    onclose={closeTranscript}
  />
{/if}

<style>
  .way-back {
    padding: 0.25rem 0.5rem;
  }

  .scene {
    position: relative;
    display: flex;
    flex: 1;
    min-height: 0;
  }

  .problem {
    position: absolute;
    z-index: 5;
    inset: auto 0.5rem 0.5rem;
  }

  .caption-bar {
    display: flex;
    flex: none;
    align-items: center;
    gap: 0.25rem;
    min-height: 2.75rem;
    padding: 0 0.75rem;
    border-top: 1px solid var(--hair);
    background: var(--surface);
  }

  .action-slot {
    min-width: 0;
  }

  .text {
    display: grid;
    flex: 1;
    align-content: center;
    min-width: 0;
    font-size: clamp(0.75rem, 2vw, 1.125rem);
    font-weight: 600;
    line-height: 1.2;
  }

  @media (width < 45em) {
    .caption-bar {
      gap: 0;
      min-height: 3rem;
      padding-right: 0.25rem;
    }

    .action-slot:not(:empty) ~ *,
    a span {
      display: none;
    }
  }
</style>
