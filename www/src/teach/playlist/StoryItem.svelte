<!-- A story in a lecture or an assignment, in a simulator of its own. -->
<script lang="ts">
  import { onMount } from "svelte";

  import { ownLab } from "../../course/challenge/page-lab.svelte";
  import { getPresentation } from "../../course/lesson/lecture-context";
  import { type OpenStory, openOwnStory } from "../../course/story-player/own-story";
  import { SWEEP_SCREEN } from "../../course/stories/stories";
  import BackToStory from "../../course/story-player/BackToStory.svelte";
  import LookCloserButton from "../../course/story-player/LookCloserButton.svelte";
  import { plainTextOf, screensOf } from "../../course/story-player/screens";
  import StoryPlayer from "../../course/story-player/StoryPlayer.svelte";
  import { Lab } from "../../engine/model/lab.svelte";
  import { startWorker } from "../../engine/worker-client";
  import { readingTime } from "../../i18n/caption";
  import { t } from "../../i18n/t.svelte";
  import { openScenario } from "../../manual/open-scenario";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import RequestError from "../../ui/RequestError.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import { openSource } from "./open-source";
  import type { Item } from "./playlist-format";
  import RunView from "./RunView.svelte";

  type Props = {
    settings: Settings;
    item: Item & { is: "scenario" | "run" };
    /** Opens the last screen. */
    atEnd: boolean;
    /** Leads from the last screen to the next item. */
    onnext: (() => void) | undefined;
  };
  let { settings, item, atEnd, onnext }: Props = $props();

  const presentation = getPresentation();
  const lab = new Lab(startWorker(), { readingTime });
  ownLab(lab, () => settings.reduced);

  let story = $state.raw<OpenStory | null>(null);
  let looksCloser = $state(false);

  const player = $derived(story?.player);

  /** A lecture stores a screen as its position. */
  const stepOf = ({ player }: OpenStory, screen: number): string =>
    String(player.screens[screen]?.position ?? SWEEP_SCREEN);

  function firstScreen({ player }: OpenStory): number {
    const step = presentation?.start?.step;
    if (step === SWEEP_SCREEN || (step === undefined && atEnd)) return player.screenCount - 1;
    const reached = player.screens.findLastIndex(({ position }) => position <= Number(step));
    return Math.max(0, reached);
  }

  async function openItem(): Promise<OpenStory | null> {
    if (item.is === "scenario") return openScenario(lab, `#/scenario/${item.id}`);
    return (await openSource(lab, item.source)) ? openOwnStory(lab) : null;
  }

  async function open(): Promise<void> {
    const opened = await openItem();
    await opened?.player.goTo(firstScreen(opened));
    story = opened;
  }

  function lookCloser(): void {
    player?.suspend();
    looksCloser = true;
  }

  async function resume(): Promise<void> {
    await player?.resume();
    looksCloser = false;
  }

  onMount(() => {
    open().catch((error: unknown) => {
      console.warn(error);
      lab.refuse(t("playlist.failed"));
    });
  });

  $effect(() => player?.follow());

  $effect(() => {
    const open = story;
    if (!presentation || !open || open.player.hasDiverged) return;

    const outline = screensOf(open.text).map(({ title, parts }, screen) => ({
      step: stepOf(open, screen),
      answers: [],
      title,
      text: plainTextOf(parts),
    }));
    const step = stepOf(open, Math.max(0, open.player.screen));
    presentation.report({ outline, place: { step, answers: [] } });
  });

  /** Returns false if the lecture should move to another item. */
  function turn(direction: "next" | "back"): boolean {
    if (!player) return lab.problem === null;
    if (looksCloser) {
      void resume();
      return true;
    }
    if (!(direction === "next" ? player.hasNext : player.hasPrevious)) return false;
    void player[direction]();
    return true;
  }

  export const next = (): boolean => turn("next");
  export const back = (): boolean => turn("back");
  export const currentLab = (): Lab => lab;
</script>

<RequestError {lab} />
{#if story && looksCloser}
  <BackToStory player={story.player} onclick={resume} />
  <RunView {lab} view={story.player.look?.view ?? "servers"} />
{:else if story}
  {#if lab.bugs.length > 0}
    <LazyComponent load={() => import("../../lab/bugs/BugBar.svelte")} bugs={lab.bugs} compact />
  {/if}
  <StoryPlayer
    {lab}
    text={story.text}
    player={story.player}
    title={lab.ownStory?.title}
    showsText={!presentation?.isProjected || presentation.showsText}
    hasKeys={!presentation}
    sequel={onnext && { label: t("story.continue.playlist"), open: onnext }}
  >
    {#snippet tools()}<LookCloserButton onclick={lookCloser} />{/snippet}
  </StoryPlayer>
{:else if !lab.problem}
  <p class="playlist-slide muted" role="status">{t("playlist.loading")}</p>
{/if}
