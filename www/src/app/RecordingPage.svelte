<!-- The page at `#/recording`: a saved recording on the workbench, or a way to open one. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { isolate } from "../i18n/format";
  import { openedRecording } from "../real/live/recording/open-file.svelte";
  import NoRecording from "../real/live/recording/NoRecording.svelte";
  import PartNotice from "../real/live/recording/PartNotice.svelte";
  import RecordingNotice from "../real/live/recording/RecordingNotice.svelte";
  import { RECORDED_OVERLAY } from "../real/live/stage/overlay";
  import type { Settings } from "../ui/settings.svelte";
  import RecordingFrame from "./RecordingFrame.svelte";
  import { Workspace } from "../lab/workbench/workspace.svelte";

  let { settings }: { settings: Settings } = $props();

  const workspace = new Workspace(untrack(() => settings));
  const opened = $derived(openedRecording());

  let frame = $state<RecordingFrame>();

  $effect(() => {
    if (!opened) return;
    // Another part of a file replaces the frame, and with it the focused button.
    untrack(() => frame?.focusView());
    const { lab } = opened;
    // For the browser tests and the developer console.
    Object.defineProperty(window, "zablabRecording", { value: { lab }, configurable: true });
    return () => lab.player.pause();
  });
</script>

{#if opened}
  {#key opened}
    {const { lab, file } = $derived(untrack(() => opened))}
    <RecordingFrame
      bind:this={frame}
      {lab}
      {settings}
      {workspace}
      visible
      overlay={RECORDED_OVERLAY}
      title={isolate(file.name)}
    >
      {#snippet notice()}<RecordingNotice {lab} /><PartNotice {lab} />{/snippet}
    </RecordingFrame>
  {/key}
{:else}
  <NoRecording {settings} />
{/if}
