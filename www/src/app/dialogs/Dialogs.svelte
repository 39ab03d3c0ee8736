<!-- Renders the dialog that is open. -->
<script lang="ts">
  import type { LabWith } from "../../engine/model/api";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import type { Example } from "../example-runs";
  import type { Workspace } from "../../lab/workbench/workspace.svelte";
  import HelpDialog from "./HelpDialog.svelte";
  import OpenDialog from "./OpenDialog.svelte";
  import ShareDialog from "./ShareDialog.svelte";

  type Props = {
    lab: LabWith<"player" | "edits" | "opener" | "queries" | "refuse" | "dismiss">;
    settings: Settings;
    workspace: Workspace;
    /** The name of the run, if it has one. */
    name?: string;
    /** The address of the open story's current screen. */
    storyAddress?: string | null;
    /** The element that contains the current view. */
    viewElement: HTMLElement | undefined;
    onstart: (setup: Example) => void;
    /** Called when another run has been opened. */
    onopened: () => void;
    onclose: () => void;
  };
  let {
    lab,
    settings,
    workspace,
    name = "",
    storyAddress = null,
    viewElement,
    onstart,
    onopened,
    onclose,
  }: Props = $props();
</script>

{#if workspace.dialog === "editor"}
  <LazyComponent
    load={() => import("../../lab/editor/ScenarioEditor.svelte")}
    isDialog
    {lab}
    start={workspace.editorStart}
    {onopened}
    {onclose}
  />
{:else if workspace.dialog === "open"}
  <OpenDialog {lab} {onopened} onedit={(start) => workspace.edit(start)} {onclose} />
{:else if workspace.dialog === "bugs"}
  <LazyComponent
    load={() => import("../../lab/bugs/BugsDialog.svelte")}
    isDialog
    {onstart}
    {onclose}
  />
{:else if workspace.dialog === "without" && workspace.omission}
  <LazyComponent
    load={() => import("../../lab/without/RunWithoutDialog.svelte")}
    isDialog
    {lab}
    omission={workspace.omission}
    level={workspace.level}
    oncontinued={() => workspace.closeWhy()}
    {onopened}
    {onclose}
  />
{:else if workspace.dialog === "share"}
  <ShareDialog {lab} {workspace} {name} {storyAddress} {viewElement} {onclose} />
{:else if workspace.dialog === "help"}
  <HelpDialog {settings} {onclose} />
{/if}
