<!-- The stage in one of its views, with the view switch above and the caption below. -->
<script lang="ts">
  import { type Snippet, tick } from "svelte";

  import type { ActionController } from "../actions/action-controller.svelte";
  import { captionOf } from "../../i18n/caption";
  import { t } from "../../i18n/t.svelte";
  import { truncatedAt } from "../inspector/details/truncated";
  import type { LabWith } from "../../engine/model/api";
  import { serverHost } from "../../engine/model/hosts";
  import type { Selection } from "../../engine/model/picture";
  import { textWidth } from "../../stage/pieces/text";
  import DockedStage from "../../stage/ensemble/DockedStage.svelte";
  import type { Dragged } from "../../stage/ensemble/drag-to-partition-or-delay";
  import { setLook } from "../../stage/ensemble/export-appearance";
  import { hiddenAt } from "../../stage/ensemble/detail-levels";
  import type { Overlay } from "../../stage/ensemble/scene";
  import Stage from "../../stage/ensemble/Stage.svelte";
  import { buffered } from "../../ui/buffered.svelte";
  import Caption from "../../ui/Caption.svelte";
  import Lazy from "../../ui/Lazy.svelte";
  import Tabs from "../../ui/Tabs.svelte";
  import { remInPixels, viewport } from "../../ui/breakpoints.svelte";
  import { STAGE_VIEWS, type StageView } from "../../ui/views";
  import CurrentView from "./CurrentView.svelte";
  import ViewpointMenu from "./ViewpointMenu.svelte";
  import type { Workspace } from "./workspace.svelte";

  type Props = {
    lab: LabWith<"player" | "edits" | "opener" | "queries" | "select" | "dismiss">;
    workspace: Workspace;
    /** Null until the module has loaded. */
    actions: ActionController | null;
    /** True while a scenario is open. */
    guided: boolean;
    /** Replaces the view switch in presentation mode. */
    title: string;
    onlogs: () => void;
    overlay?: Overlay | undefined;
    /** The views that the user can choose from. */
    views?: readonly StageView[] | undefined;
    /** Replaces the narration, and with it the highlight of the hosts that it names. */
    customCaption?: Snippet | undefined;
  };
  let {
    lab,
    workspace,
    actions,
    guided,
    title,
    onlogs,
    overlay,
    views = STAGE_VIEWS,
    customCaption,
  }: Props = $props();

  /** A title that is wider than this, in em, takes two smaller lines. */
  const TITLE_WIDTH = 16;

  /** From this width in rem, what a host knows stands beside what really happens. */
  const SPLIT_WIDTH = 56;
  const TRUTH_WIDTH = 9;

  const panelId = $props.id();
  let panel = $state<HTMLElement>();
  let stage = $state<Stage>();
  let caption = $state<Caption>();
  let captionSlot = $state.raw<HTMLElement>();
  let toolsWidth = $state(0);
  let cornerWidth = $state(0);
  let stageWidth = $state(0);
  let diagramBarHeight = $state(0);

  const truncated = $derived(truncatedAt(lab, lab.position));
  const violated = $derived(lab.stepPicture?.ending?.breaks_guarantee === true);
  const ended = $derived(Boolean(lab.stepPicture?.ending) && !customCaption);
  const hints = $derived(!guided && !workspace.presenting);
  const tabs = $derived(
    [...new Set([...views, workspace.view])].map((id) => ({ id, label: t(`view.${id}`) })),
  );
  /** The width in rem that the views leave free at the top left. */
  const reserve = $derived(
    viewport.phone || cornerWidth === 0 ? 0 : cornerWidth / remInPixels() + 1.5,
  );

  const hasTools = $derived(workspace.view === "servers" && !workspace.presenting);
  const toolsReserve = $derived(hasTools ? toolsWidth / remInPixels() + 1 : 0);
  /** A host that has left the run has no view. */
  const viewpoint = $derived.by(() => {
    if (workspace.viewpoint === null) return null;
    const { servers = [], clients = [] } = lab.stepPicture ?? {};
    const hosts = [
      ...servers.map(({ sid }) => serverHost(sid)),
      ...clients.map(({ host }) => host),
    ];
    return hosts.find((host) => host === workspace.viewpoint) ?? null;
  });

  // During playback, captions change too quickly for the highlight to follow them.
  const focus = $derived.by(() => {
    if (actions?.highlighted) return actions.highlighted;
    if (lab.playing || lab.futureHidden || customCaption || !lab.stepPicture) return undefined;
    return new Set(captionOf(lab.stepPicture).hosts);
  });

  const isSplit = $derived(viewpoint !== null && stageWidth >= SPLIT_WIDTH * remInPixels());
  // Getters, so that a change of one prop does not make the stage compute everything again.
  const { bugs } = $derived(lab);
  const shownPath = buffered(() => lab.shownPath);
  const common = {
    get path() {
      return shownPath.current;
    },
    get truncated() {
      return truncated;
    },
    get overlay() {
      return overlay;
    },
    get bugs() {
      return bugs;
    },
    get reduced() {
      return lab.reducedMotion;
    },
    get present() {
      return workspace.presenting;
    },
    get focus() {
      return focus;
    },
    onselect: select,
    onmenu: openMenu,
    ondrag: (drag: Dragged) => actions?.drag(drag),
    onlog: () => onlogs(),
  };

  /** Returns false if a pending action consumed the selection. */
  function select(selection: Selection): boolean {
    if (actions?.pick(selection)) return false;
    lab.select(selection);
    return true;
  }

  function openMenu(selection: Selection): void {
    if (select(selection)) actions?.openMenu();
  }

  $effect(() => setLook(lab, { level: workspace.level, viewpoint }));

  export function announceCaption(): void {
    caption?.repeat();
  }

  /** Has a screen reader announce the state of all servers and clients. */
  export async function announceState(): Promise<void> {
    workspace.show("servers");
    await tick();
    caption?.repeat(stage?.describe());
  }

  export function focusServer(sid: number): void {
    stage?.focusServer(sid);
  }

  export function focusView(): void {
    panel?.focus({ preventScroll: true });
  }

  export function viewElement(): HTMLElement | undefined {
    return panel;
  }
</script>

<div
  class="frame flex-column"
  class:presenting={workspace.presenting}
  style:--switch-width="{reserve}rem"
>
  <div class="corner" bind:offsetWidth={cornerWidth}>
    {#if !workspace.presenting}
      {#if tabs.length > 1}
        <Tabs
          label={t("view.label")}
          variant="segment"
          {tabs}
          selected={workspace.view}
          onselect={workspace.show}
          {panelId}
        />
      {/if}
      {#if viewport.phone}<ViewpointMenu {lab} {viewpoint} {workspace} />{/if}
      {#if viewport.phone && actions && !lab.stepPicture?.servers[0]?.paxos}
        <Lazy load={() => import("../actions")}>
          {#snippet children({ ConsoleButton })}<ConsoleButton compact />{/snippet}
        </Lazy>
      {/if}
    {:else if workspace.view !== "diagram"}
      <h2 class:long={textWidth(title, { size: 1, weight: 800 }) > TITLE_WIDTH}>{title}</h2>
    {/if}
  </div>
  <div class="board board-frame" class:violated>
    <div
      bind:this={panel}
      id={panelId}
      class="view"
      class:dotted={workspace.view !== "diagram" && !workspace.presenting && !stage}
      class:picking={actions?.pending}
      role="tabpanel"
      tabindex="-1"
      aria-label={t(`view.${workspace.view}`)}
    >
      <CurrentView
        {lab}
        view={workspace.view === "diagram" ? null : workspace.view}
        {focus}
        onselect={select}
      >
        {#if workspace.view === "servers" && lab.stepPicture}
          <DockedStage
            picture={lab.picture ?? lab.stepPicture}
            selection={lab.selection}
            hidden={hiddenAt(workspace.level, lab.futureHidden)}
            {viewpoint}
            docked={!workspace.docksInInspector && !workspace.sheetOpen && !lab.futureHidden}
            present={workspace.presenting}
          >
            {#snippet children(shown)}
              {@const left = viewport.phone ? 0 : reserve}
              {@const right = viewport.phone ? 0 : toolsReserve}
              <div class="halves" bind:clientWidth={stageWidth}>
                {#if isSplit}
                  <section aria-label={t("viewpoint.truth")} data-export="skip">
                    <Stage {...shown} {...common} viewpoint={null} corners={[left, TRUTH_WIDTH]} />
                    <p class="truth" aria-hidden="true">{t("viewpoint.truth")}</p>
                  </section>
                {/if}
                <div data-known>
                  <Stage
                    bind:this={stage}
                    {...shown}
                    {...common}
                    corners={[isSplit ? 0 : left, right]}
                  />
                </div>
              </div>
              {#if hasTools && !viewport.phone}
                <div class="tools" data-export="skip" bind:offsetWidth={toolsWidth}>
                  <ViewpointMenu {lab} {viewpoint} {workspace} />
                </div>
              {/if}
            {/snippet}
          </DockedStage>
        {:else}
          <Lazy
            load={() =>
              Promise.all([import("../../stage/diagram/SpaceTime.svelte"), import("../timeline")])}
          >
            {#snippet children([{ default: SpaceTime }, { branchName }])}
              <SpaceTime
                {lab}
                bind:mode={workspace.diagramMode}
                bind:barHeight={diagramBarHeight}
                branchName={(lane) => branchName(lane, lab.picture)}
                onselect={select}
              />
            {/snippet}
          </Lazy>
        {/if}
      </CurrentView>
      {#if actions}
        <Lazy load={() => import("../actions")}>
          {#snippet children({ SelectionActions, WhyButton })}<WhyButton
              {lab}
              barHeight={workspace.view === "diagram" ? diagramBarHeight : 0}
              openTab={workspace.inspectorOpen ? workspace.tab : null}
              onopen={() => workspace.show("now")}
            /><SelectionActions
              {lab}
              {actions}
              holder={workspace.docksInInspector ? workspace.actionSlot : captionSlot}
              roomy={workspace.docksInInspector}
            />{/snippet}
        </Lazy>
      {/if}
    </div>
    <div class="caption-bar" class:ended>
      <div class="action-slot" bind:this={captionSlot}></div>
      <div class="text">
        {#if customCaption}{@render customCaption()}{:else}<Caption
            bind:this={caption}
            {lab}
            {hints}
          />{/if}
      </div>
      {#if actions && !workspace.presenting}
        <Lazy load={() => import("../actions")}>
          {#snippet children({ CaptionActions })}<CaptionActions {lab} {actions} />{/snippet}
        </Lazy>
      {/if}
    </div>
  </div>
</div>

<style>
  .frame {
    position: relative;
    flex: 1;
    gap: 0.5rem;
  }

  .corner {
    position: absolute;
    z-index: 3;
    top: 0.75rem;
    left: 0.875rem;
    display: grid;
  }

  .halves {
    display: flex;
    height: 100%;
  }

  .halves > * {
    position: relative;
    flex: 1;
    min-width: 0;
  }

  section {
    border-right: 1px solid var(--line);
  }

  .truth {
    position: absolute;
    top: 1.25rem;
    right: 0.875rem;
    font-weight: 700;
  }

  .tools {
    position: absolute;
    top: 0.75rem;
    right: 0.875rem;
    display: flex;
    /* A layer shared with the caption would span the stage, and be blended in every frame. */
    will-change: opacity;
  }

  .violated .caption-bar {
    border-top: 0.125rem solid var(--danger);
  }

  .view {
    position: relative;
    flex: 1;
    min-height: 0;
    outline: none;
  }

  .dotted {
    background: radial-gradient(circle, var(--hair) 0.0625rem, transparent 0.0875rem) 0 0 / 1.625rem
      1.625rem;
  }

  .picking {
    cursor: crosshair;
  }

  .caption-bar {
    display: flex;
    flex: none;
    align-items: center;
    gap: 0.75rem;
    height: 3.625rem;
    padding: 0 0.75rem 0 1.375rem;
    border-top: 1px solid var(--hair);
    background: var(--surface);
    container-type: inline-size;
    /* A new caption does not repaint the stage. */
    will-change: opacity;
  }

  .action-slot {
    order: 1;
    min-width: 0;
  }

  .action-slot:empty {
    display: none;
  }

  .text {
    display: grid;
    flex: 1;
    align-content: center;
    min-width: 0;
    height: 100%;
    font-size: clamp(0.9375rem, 2cqi, 1.1875rem);
    font-weight: 600;
    line-height: 1.25;
  }

  .presenting .corner {
    top: 0.375rem;
    left: 1.5rem;
    align-content: center;
    min-height: 2.75rem;
    max-width: 38%;
    pointer-events: none;
  }

  h2 {
    font-size: min(1.625rem, 2.25vw);
    font-weight: 800;
    letter-spacing: -0.02em;
    line-height: 1.15;
  }

  .long {
    max-width: 22em;
    font-size: min(1.125rem, 1.7vw);
    text-wrap: balance;
  }

  .presenting .board {
    border: 0;
    border-radius: 0;
  }

  .presenting .caption-bar {
    height: 4.25rem;
    padding: 0.25rem 1.5rem 0;
  }

  .presenting .text {
    font-size: clamp(1rem, 2.7cqi, 1.9375rem);
    line-height: 1.05;
    text-align: center;
  }

  /* The taller switch must still fit into the space that the views reserve. */
  @media (pointer: coarse) {
    .corner {
      top: 0.25rem;
      left: 0.5rem;
    }
  }

  @media (width < 45em) {
    .corner {
      position: static;
      grid-auto-flow: column;
      grid-template-columns: 1fr;
    }

    .corner :global([role="tab"]) {
      padding-inline: 0.3125rem;
    }

    .presenting .corner {
      display: none;
    }

    .board {
      border-radius: var(--r-l);
    }

    .caption-bar {
      gap: 0.25rem;
      height: 4.25rem;
      padding: 0 0.25rem 0 0.875rem;
    }

    .action-slot:not(:empty) ~ :global(*) {
      display: none;
    }
  }

  /* The minimum fits most endings, so that the stage keeps its size while captions change. */
  .frame .caption-bar.ended {
    height: auto;
    min-height: 5.25rem;
    padding-block: 0.375rem;
  }
</style>
