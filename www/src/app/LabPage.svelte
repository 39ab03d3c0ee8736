<!-- The lab: creates the model, opens runs, and shows them on the workbench or as a story. -->
<script lang="ts">
  import { onDestroy, tick, untrack } from "svelte";

  import { fetchOpening } from "../course/stories/fetch-opening";
  import { storyAt } from "../course/stories/stories";
  import { ahead, type Known } from "../engine/prerecorded-responses";
  import { startWorker } from "../engine/worker-client";
  import { t } from "../i18n/t.svelte";
  import { FREE_PLAY, type FreePlaySize } from "../engine/model/setups/free-play";
  import { Lab } from "../engine/model/lab.svelte";
  import { RunKeeper } from "../engine/model/storage/stored-runs";
  import { whatIfOf } from "../engine/model/reruns/what-if.svelte";
  import { type Arrangement, ARRANGEMENTS } from "../stage/ensemble/layout/types";
  import { viewport } from "../ui/breakpoints.svelte";
  import { takeWaitingFiles } from "../ui/file-drop.svelte";
  import Lazy from "../ui/Lazy.svelte";
  import LazyComponent from "../ui/LazyComponent.svelte";
  import LoadError from "../ui/LoadError.svelte";
  import type { Settings } from "../ui/settings.svelte";
  import DropZone from "./DropZone.svelte";
  import { firstRun, isNewVisit, opensAtDoor } from "./early-downloads";
  import type { Example, ExampleName } from "./example-runs";
  import { sweepIn } from "../lab/what-if/sweep-query";
  import HeaderButton from "../lab/workbench/HeaderButton.svelte";
  import { Launcher } from "./launcher.svelte";
  import { scenarioMenu } from "./scenario-menu";
  import { WORKBENCH_PLAYBACK } from "../lab/workbench/playback-options";
  import Workbench from "../lab/workbench/Workbench.svelte";
  import { Workspace } from "../lab/workbench/workspace.svelte";

  type Props = {
    settings: Settings;
    /** The address to open. */
    visit: { link: string | null };
    /** False while another page is shown. */
    visible: boolean;
  };
  let { settings, visit, visible }: Props = $props();

  const core = startWorker();
  const recorded = untrack(() => recordedAnswers(visit.link));
  const lab = new Lab(recorded ? ahead(core, recorded) : core, WORKBENCH_PLAYBACK);
  // For the browser tests and the developer console.
  Object.defineProperty(window, "zablab", { value: { lab }, configurable: true });
  const keeper = new RunKeeper(lab, isNewVisit);
  onDestroy(() => lab.dispose());

  const workspace = new Workspace(untrack(() => settings));
  let reopensEditor = !isNewVisit && workspace.restore();
  const launcher = new Launcher(lab, !isNewVisit, window.location.hash);

  let workbench = $state<Workbench>();
  let dropZone = $state<DropZone>();
  let hasFirstRun = $state(false);
  /** The arrangement that a link has asked for, and the run that it has opened. */
  let linked = $state.raw<{ run: number; arrangement: Arrangement } | null>(null);

  /** An earlier export would hold up playback until the simulator has loaded. */
  const canSave = $derived(hasFirstRun && lab.status === "ready");
  const { story, showsStory } = $derived(launcher);
  /** A scenario that is not a story has its text beside the stage. */
  const described = $derived(launcher.guide?.isStory === false ? launcher.guide : null);

  const items = $derived(
    scenarioMenu(workspace, {
      onfreeplay: () => void startFreePlay(FREE_PLAY),
      onexample: startExample,
      onprevious: lab.previousRun === null ? null : openPrevious,
      onfaults: (random) => workbench?.openFaults(random),
    }),
  );

  $effect(() => {
    whatIfOf(lab).storyQuestion = launcher.guide?.text.about;
    whatIfOf(lab).storyValue = launcher.guide?.text.sweep?.value;
    const isChanged = launcher.guide?.player.hasDiverged;
    whatIfOf(lab).storyFault = isChanged ? undefined : launcher.guide?.text.fault;
  });

  function recordedAnswers(address: string | null): Promise<readonly Known[]> | null {
    const id = storyAt(address ?? "");
    if (id) return fetchOpening(id).then((opening) => opening?.answers ?? []);
    return opensAtDoor ? null : firstRun;
  }

  /** Called when the user replaces the run by other means than a URL. */
  function leaveRun(): void {
    workspace.dialog = null;
    launcher.clearAddress();
    // On the stage, Space pauses the new run instead of pressing the button that started it.
    void tick().then(() => workbench?.focusView());
  }

  /** Called when the user's script, file or link has replaced the run. */
  function onopened(): void {
    leaveRun();
    void launcher.showOwnStory();
  }

  function start(setup: Example): void {
    leaveRun();
    workspace.show("servers");
    void launcher.start(setup);
  }

  function startFreePlay(size: FreePlaySize): Promise<void> {
    leaveRun();
    workspace.show("servers");
    return launcher.startFreePlay(size);
  }

  function openPrevious(): void {
    leaveRun();
    void lab.opener.openPreviousRun().then(() => launcher.showOwnStory());
  }

  function takeOver(): void {
    launcher.closeGuide();
    void tick().then(() => workbench?.focusView());
  }

  async function lookCloser(): Promise<void> {
    launcher.lookCloser();
    await tick();
    workbench?.focusView();
  }

  async function openStorySweep(): Promise<void> {
    const sweep = story?.player.sweep;
    await lookCloser();
    if (sweep) whatIfOf(lab).open(sweep);
  }

  /** It waits for the workbench, which closes What if? when a run opens. */
  async function openLinkedSweep(): Promise<void> {
    await tick();
    const topic = sweepIn(window.location.hash);
    if (topic && launcher.isOpen(visit.link)) whatIfOf(lab).open(topic);
  }

  function startExample(name: ExampleName): Promise<void> {
    leaveRun();
    workspace.show("servers");
    return launcher.startExample(name);
  }

  $effect(() => {
    const { guided } = launcher;
    untrack(() => workspace.setGuided(guided));
  });

  $effect(() => {
    const { link } = visit;
    untrack(() => {
      if (launcher.isOpen(link)) return launcher.followHistory();
      if (link !== null) {
        workspace.dialog = null;
        if (lab.picture) workspace.show("servers");
      }
      void launcher.visit(link).then(() => {
        if (reopensEditor && !lab.futureHidden) workspace.edit();
        reopensEditor = false;
        hasFirstRun = true;
        void openLinkedSweep();
      });
    });
  });

  $effect(() => {
    if (canSave) untrack(() => void keeper.start());
  });

  // The editor of a lecture offers the stored link.
  $effect(() => {
    if (canSave && !visible) untrack(() => void lab.opener.saveWithNewLink());
  });

  function onpagehide(): void {
    workspace.save();
    lab.opener.saveCursor();
  }

  // A file from another page waits for the first run, which would otherwise replace it.
  $effect(() => {
    if (!hasFirstRun || !dropZone) return;
    const [file, ...others] = takeWaitingFiles();
    if (file) untrack(() => void dropZone?.open(file, others));
  });

  $effect(() => (launcher.guide ?? story)?.player.follow());

  $effect(() => {
    const address = showsStory && story?.player.shown && launcher.screenAddress;
    if (address) launcher.replaceAddress(address);
  });

  $effect(() => {
    if (launcher.hasStaleAddress) launcher.closeGuide();
  });

  /** The bare address is that of free play. A run that the user has changed stays open. */
  function onhashchange(): void {
    if (window.location.hash !== "#/lab") return;
    lab.opener.supersede();
    if (!launcher.guide) return;
    if (!lab.canUndo) void startFreePlay(FREE_PLAY);
    else if (showsStory) launcher.closeGuide();
  }

  $effect(() => {
    const { linkView } = lab;
    if (!linkView) return;
    untrack(() => {
      workspace.showLinkView(linkView);
      const arrangement = ARRANGEMENTS.find((name) => name === linkView.arrangement);
      linked = arrangement ? { run: lab.runs, arrangement } : null;
    });
  });

  $effect.pre(() => {
    const look = story && (story.player.look ?? story.text.look);
    const ofLink = linked?.run === lab.runs ? linked.arrangement : null;
    workspace.arrangement = look?.arrangement ?? ofLink;
  });

  $effect(() => {
    if (visible) document.title = story ? `${launcher.name} · Zablab` : t("page.title");
  });
</script>

<svelte:window {onhashchange} {onpagehide} />
<svelte:document onvisibilitychange={() => lab.opener.saveCursor()} />

{#if showsStory}
  <LazyComponent
    load={() => import("./story/StoryPage.svelte")}
    isFirstView
    {lab}
    {settings}
    {workspace}
    {story}
    scenario={launcher.guide?.scenario}
    {visible}
    onlookcloser={lookCloser}
    onwhatif={openStorySweep}
  />
{:else}
  <Workbench
    bind:this={workbench}
    {lab}
    {settings}
    {workspace}
    {visible}
    {items}
    title={launcher.title}
    heading={t("header.lab")}
    guided={launcher.guided}
    suggests={launcher.suggests}
    onresize={launcher.isResizable ? startFreePlay : undefined}
  >
    {#snippet beforePresent()}
      <!-- A phone's header has no room for it, so the menu has it too. -->
      {#if launcher.isFreePlay && !viewport.phone}
        <HeaderButton
          icon="flag"
          label={t("example.paxos")}
          onclick={() => void startExample("paxos")}
        />
      {/if}
      <!-- The editor would compute the answer to an open exercise. -->
      {#if !lab.futureHidden}
        <HeaderButton icon="write" label={t("header.edit")} onclick={() => workspace.edit()} />
      {/if}
    {/snippet}
    {#snippet afterPresent()}
      <HeaderButton
        icon="share"
        label={t("header.share")}
        onclick={() => (workspace.dialog = "share")}
      />
    {/snippet}
    {#snippet side()}
      {#if launcher.hasColumn}
        <div class={["guide", { hidden: workspace.sheetOpen || workspace.presenting }]}>
          <Lazy load={() => import("../manual/ScenarioColumn.svelte")}>
            {#snippet children({ default: ScenarioColumn })}
              {#each described ? [described] : [] as open (open)}
                <ScenarioColumn {lab} {open} {workspace} onclose={takeOver} />
              {/each}
            {/snippet}
          </Lazy>
        </div>
      {/if}
    {/snippet}
    {#snippet notices()}
      {#if story}
        {const { player } = $derived(story)}
        <LazyComponent
          load={() => import("../course/story-player/BackToStory.svelte")}
          {player}
          onclick={() => void launcher.returnToStory()}
        />
      {/if}
      {#if lab.bugs.length > 0}
        <LazyComponent
          load={() => import("../lab/bugs/BugBar.svelte")}
          bugs={lab.bugs}
          oncompare={() => workspace.showDiagram("twin")}
        />
      {/if}
      {#if lab.exercise}
        <LazyComponent
          load={() => import("../lab/exercise/ExerciseCard.svelte")}
          {lab}
          exercise={lab.exercise}
          restores
        />
      {/if}
      {#if launcher.failedAddress !== null}
        {const address = $derived(launcher.failedAddress)}
        <LoadError retry={() => launcher.open(address)} />
      {/if}
    {/snippet}
  </Workbench>
{/if}

{#if visible}
  <DropZone
    bind:this={dropZone}
    {lab}
    ondrop={() => (workspace.dialog = null)}
    onopened={() => visible && onopened()}
    onedit={(start) => workspace.edit(start)}
  />
{/if}

{#if workspace.dialog}
  <LazyComponent
    load={() => import("./dialogs/Dialogs.svelte")}
    isDialog
    {lab}
    {settings}
    {workspace}
    name={launcher.name}
    storyAddress={launcher.screenAddress}
    viewElement={workbench?.viewElement()}
    onstart={start}
    {onopened}
    onclose={() => (workspace.dialog = null)}
  />
{/if}

<style>
  .guide {
    display: flex;
    flex: none;
    flex-direction: column;
    width: clamp(18.5rem, 28vw, 21rem);
    padding: 0.875rem 1rem;
    border-right: 1px solid var(--hair);
    background: var(--surface);
    overflow-y: auto;
  }

  .hidden {
    display: none;
  }

  @media (width < 45em) {
    .guide {
      width: auto;
      max-height: max(40dvh, 15rem);
      padding: 0.5rem 0.875rem 0.625rem;
      border-top: 1px solid var(--hair);
      border-right: 0;
    }
  }
</style>
