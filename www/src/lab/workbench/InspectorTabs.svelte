<!-- The inspector with a first tab for Why?, while the run has an ending or the selection is waiting. -->
<script lang="ts">
  import type { LabWith } from "../../engine/model/api";
  import { causeSearchOf } from "../../engine/model/reruns/cause-search.svelte";
  import { selectedWait } from "../../engine/model/picture/why-waiting";
  import Causes from "../inspector/causes/Causes.svelte";
  import Inspector from "../inspector/Inspector.svelte";
  import WhyWaiting from "../inspector/WhyWaiting.svelte";
  import type { Workspace } from "./workspace.svelte";

  type Props = {
    lab: LabWith<"player" | "edits" | "opener" | "queries" | "select" | "dismiss">;
    workspace: Workspace;
  };
  let { lab, workspace }: Props = $props();

  let inspector = $state<Inspector>();

  const search = $derived(causeSearchOf(lab));
  const hasCauses = $derived(Boolean(search.questionAtCursor()) || search.isVisiting);
  const hasWait = $derived(
    !lab.futureHidden && Boolean(selectedWait(lab.stepPicture, lab.selection)),
  );

  export function focus(): void {
    inspector?.focus();
  }
</script>

{#snippet why()}
  {#if hasCauses}
    <Causes {lab} onshow={workspace.show} onwithout={workspace.runWithout} />
  {:else}
    <WhyWaiting {lab} />
  {/if}
{/snippet}

<Inspector
  bind:this={inspector}
  {lab}
  bind:tab={workspace.tab}
  onshow={workspace.show}
  why={hasCauses || hasWait ? why : undefined}
  explainsWaits
/>
