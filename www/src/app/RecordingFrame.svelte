<!-- The workbench for a run of real servers, which has no script to edit and no link to share. -->
<script lang="ts">
  import { type ComponentProps, type Snippet, tick } from "svelte";

  import { t } from "../i18n/t.svelte";
  import { type CustomPanels, setCustomPanels } from "../lab/inspector/custom-panels";
  import type { RecordedLab } from "../real/live/recording/recorded-lab";
  import RecordingBanner from "../real/live/recording/RecordingBanner.svelte";
  import LazyComponent from "../ui/LazyComponent.svelte";
  import type { MenuEntry } from "../ui/menu";
  import { pagesOf } from "../ui/navigation";
  import DropZone from "./DropZone.svelte";
  import HeaderButton from "../lab/workbench/HeaderButton.svelte";
  import Workbench from "../lab/workbench/Workbench.svelte";

  type Props = Omit<ComponentProps<typeof Workbench>, "lab" | "heading" | "items"> & {
    lab: RecordedLab;
    /** Above the timeline. */
    notice?: Snippet;
    panels?: CustomPanels;
    /** Replaces the banner of a saved recording. */
    fileBanner?: Snippet;
  };
  let { lab, panels = {}, banner: presentBanner, fileBanner, notice, ...props }: Props = $props();

  let workbench = $state<Workbench>();

  /** Keeps the keyboard shortcuts working when the focused button has been removed. */
  export function focusView(): void {
    void tick().then(() => workbench?.focusView());
  }

  setCustomPanels(() => panels);

  const menu: MenuEntry[] = $derived(
    pagesOf("real").map(([page, href]) => ({ label: t(`nav.${page}`), href })),
  );

  const onclose = (): void => void (props.workspace.dialog = null);

  $effect(() => {
    if (props.visible) document.title = `${props.title} · Zablab`;
  });
</script>

<Workbench bind:this={workbench} {...props} {lab} page="live" heading={props.title} items={menu}>
  {#snippet afterPresent()}
    {#if lab.backend.hasRecording && !fileBanner}
      <HeaderButton
        icon="download"
        label={t("recording.save")}
        onclick={() => (props.workspace.dialog = "share")}
      />
    {/if}
  {/snippet}
  {#snippet banner()}
    {#if lab.backend.atPresent}
      {@render presentBanner?.()}
    {:else if fileBanner && lab.backend.mode === "file"}
      {@render fileBanner()}
    {:else}
      <RecordingBanner
        {lab}
        oncompare={() => props.workspace.showDiagram("compare")}
        onleave={focusView}
      />
    {/if}
  {/snippet}
  {#snippet below()}<div class="notice">{@render notice?.()}</div>{/snippet}
</Workbench>

{#if props.visible}<DropZone {lab} ondrop={onclose} />{/if}

{#if props.workspace.dialog === "share" && lab.backend.hasRecording}
  <LazyComponent
    load={() => import("../real/live/recording/SaveDialog.svelte")}
    isDialog
    {lab}
    view={props.workspace.view}
    viewElement={workbench?.viewElement()}
    {onclose}
  />
{:else if props.workspace.dialog === "help"}
  <LazyComponent
    load={() => import("./dialogs/HelpDialog.svelte")}
    isDialog
    settings={props.settings}
    {onclose}
  />
{/if}

<style>
  .notice {
    grid-area: below;
  }
</style>
