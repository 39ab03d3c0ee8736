<!-- The page of a story. It shares its run with the lab, which Look closer shows instead. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { MediaQuery } from "svelte/reactivity";

  import { activityAddress, activityLabel, nextActivity } from "../../course/outline/next-activity";
  import { savedScreen, saveScreen } from "../../course/lesson/saved-progress";
  import { routeLink } from "../../course/outline/short-routes";
  import type { OpenStory } from "../../course/story-player/own-story";
  import { markSeen } from "../../course/stories/seen-stories";
  import { nextStory, TOUR } from "../../course/stories/stories";
  import LookCloserButton from "../../course/story-player/LookCloserButton.svelte";
  import StoryPlayer from "../../course/story-player/StoryPlayer.svelte";
  import type { LabApi } from "../../engine/model/api";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import { followPresentation } from "../../lab/workbench/presentation.svelte";
  import type { Workspace } from "../../lab/workbench/workspace.svelte";
  import LessonLink from "../../manual/LessonLink.svelte";
  import type { Scenario } from "../../manual/scenarios";
  import { setPlainPicture } from "../../stage/plain-picture";
  import Icon from "../../ui/Icon.svelte";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import RequestError from "../../ui/RequestError.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import StoryHeader from "./StoryHeader.svelte";

  type Props = {
    lab: LabApi;
    settings: Settings;
    workspace: Workspace;
    /** Null while the story is loading. */
    story: OpenStory | null;
    /** Undefined for the user's own story. */
    scenario: Scenario | undefined;
    /** False while another page is shown. */
    visible: boolean;
    onlookcloser: () => void;
    /** Opens the sweep of the last screen in the lab. */
    onwhatif: () => void;
  };
  let { lab, settings, workspace, story, scenario, visible, onlookcloser, onwhatif }: Props =
    $props();

  const roomy = new MediaQuery("(min-width: 50em) and (min-height: 36em)");

  // The user may choose another route while this page is hidden.
  const sequel = $derived(story && scenario && visible ? sequelOf(scenario.id) : undefined);
  const route = $derived(scenario && visible ? routeLink(scenario.id) : undefined);
  const isOnRoute = $derived(route !== undefined || scenario?.id === TOUR);
  const hasKeys = $derived(visible && workspace.dialog === null);

  function sequelOf(id: string): { label: string; open: () => void } {
    const next = nextActivity(id);
    return {
      label: activityLabel(next),
      open: () => (window.location.hash = activityAddress(next)),
    };
  }

  function recordScreen(id: string, { player }: OpenStory): void {
    const keys = player.screens.map(({ text }) => text.key);
    const key = keys[player.index];
    if (key && player.index > keys.indexOf(savedScreen(id) ?? "")) saveScreen(id, key);
    if (player.isFinished) markSeen(id);
  }

  function onkeydown({ key, defaultPrevented, target }: KeyboardEvent): void {
    const isInMenu = target instanceof Element && target.closest("[role=menu]") !== null;
    if (hasKeys && key === "Escape" && !defaultPrevented && !isInMenu) workspace.escape();
  }

  setPlainPicture();
  followPresentation(() => visible && workspace.presenting);

  $effect(() => lab.player.configure({ reducedMotion: settings.reduced }));

  // Only turning to the next screen counts, because a link or a search hit can open any of them.
  let shown: { story: OpenStory; index: number } | undefined;
  $effect(() => {
    if (!scenario || !story) return;
    const { index } = story.player;
    const hasTurned = shown?.story === story && shown.index >= 0 && index === shown.index + 1;
    shown = { story, index };
    if (hasTurned) untrack(() => recordScreen(scenario.id, story));
  });

  // Look closer and Share begin with the screen's view.
  $effect(() => {
    const view = story?.player.isTrying ? "servers" : story?.player.look?.view;
    if (view) untrack(() => workspace.show(view));
  });

  $effect(() => {
    // A hidden modal dialog would block the page that is shown.
    if (!visible) workspace.dialog = null;
    if (!hasKeys) untrack(() => story?.player.suspend());
  });
</script>

<svelte:window {onkeydown} />

{#snippet presenterTools()}
  <LookCloserButton onclick={onlookcloser} />
  <button
    class="button quiet icon"
    aria-label={t("header.exit")}
    title={t("header.exit")}
    onclick={() => workspace.togglePresentation()}
  >
    <Icon name="close" size={16} />
  </button>
{/snippet}

{#snippet ending()}
  {const following = $derived(scenario && nextStory(scenario.id))}
  {#if scenario}<LessonLink id={scenario.lesson} brief />{/if}
  {#if following}
    <a class="following" href="#/scenario/{following}">
      {t("story.nextScenario")}
    </a>
  {/if}
{/snippet}

<div class={["page flex-column", { bare: workspace.presenting || !roomy.current }]}>
  {#if !workspace.presenting}
    <StoryHeader
      {settings}
      {workspace}
      {story}
      lesson={scenario?.lesson}
      {route}
      {isOnRoute}
      isCompact={!roomy.current}
      {onlookcloser}
      {onwhatif}
    />
  {/if}
  <main class="flex-column">
    {#if workspace.presenting}
      <h1 class="visually-hidden">{story?.text[currentLanguage()].title}</h1>
    {/if}
    <RequestError {lab} />
    {#if story && lab.bugs.length > 0}
      <LazyComponent load={() => import("../../lab/bugs/BugBar.svelte")} bugs={lab.bugs} compact />
    {/if}
    {#if story}
      {#key story}
        {#key workspace.presenting}
          <StoryPlayer
            {lab}
            text={story.text}
            player={story.player}
            showsQuestion={workspace.presenting || !roomy.current}
            takesFocus
            tools={workspace.presenting ? presenterTools : undefined}
            ending={workspace.presenting || isOnRoute ? undefined : ending}
            {hasKeys}
            {sequel}
          />
        {/key}
      {/key}
    {:else if lab.status === "failed"}
      <LazyComponent load={() => import("../../ui/SimulatorFailure.svelte")} {lab} />
    {:else}
      <p class="loading board-frame muted" role="status">
        {#if lab.status === "loading"}
          {t("load.core", { kb: Math.round(lab.loadedBytes / 1024) })}
        {/if}
      </p>
    {/if}
  </main>
</div>

<style>
  .following {
    white-space: nowrap;
  }

  .page {
    /* In a very low window, the page scrolls. */
    height: max(100dvh, 16rem);
  }

  main {
    position: relative;
    flex: 1;
    gap: 0.5rem;
    padding: 0.5rem 0.75rem 0.625rem;
  }

  .bare main {
    --story-border: 0;
    --story-radius: 0;
    padding: 0;
  }

  .loading {
    align-items: center;
    justify-content: center;
  }
</style>
