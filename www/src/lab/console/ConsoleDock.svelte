<!-- The place of the console on a page. It loads the console when that is first opened. -->
<script lang="ts">
  import { onDestroy } from "svelte";

  import LazyComponent from "../../ui/LazyComponent.svelte";
  import { closeConsole, consolePanel } from "../actions/open-console.svelte";
  import type { LabWith } from "../../engine/model/api";
  import type { Settings } from "../../ui/settings.svelte";

  type Props = {
    lab: LabWith<"player" | "edits" | "queries" | "dismiss">;
    /** Stores the console's height. */
    settings?: Settings | undefined;
    /** Hides an open console without closing it. */
    covered?: boolean;
    /** False if the page plays the run after each action itself, as a task does. */
    plays?: boolean;
  };
  let { lab, settings, covered = false, plays = true }: Props = $props();

  const isPaxos = $derived(lab.stepPicture?.servers[0]?.paxos !== undefined);

  onDestroy(closeConsole);
</script>

{#if consolePanel.open && !covered && !isPaxos && !lab.futureHidden}
  <LazyComponent load={() => import("./Console.svelte")} {lab} {settings} {plays} />
{/if}
