<!-- Opens the sweeps of a story. An embed or a lecture has no dialog for them, and gets one that
  cannot replace its run. -->
<script lang="ts">
  import type { LabWith } from "../../engine/model/api";
  import type { DeclaredTopic } from "../../engine/model/reruns/parse-topic";
  import { whatIfOf } from "../../engine/model/reruns/what-if.svelte";
  import { t } from "../../i18n/t.svelte";
  import Dialog from "../../ui/Dialog.svelte";
  import LazyComponent from "../../ui/LazyComponent.svelte";

  let { lab, sweeps }: { lab: LabWith<"queries">; sweeps: readonly DeclaredTopic[] } = $props();

  let shown = $state.raw<DeclaredTopic | null>(null);

  const labelOf = ({ value }: DeclaredTopic): string => t(`story.try.${value ?? "moment"}`);

  function open(declared: DeclaredTopic): void {
    const topic = { ...declared, end: lab.preparedSteps };
    if (whatIfOf(lab).isOffered) whatIfOf(lab).open(topic);
    else shown = topic;
  }
</script>

<div class="sweeps">
  {#each sweeps as topic (topic)}
    <button class="button" data-try={topic.value ?? "moment"} onclick={() => open(topic)}>
      {labelOf(topic)}
    </button>
  {/each}
</div>
{#if shown}
  <Dialog title={labelOf(shown)} full onclose={() => (shown = null)}>
    <LazyComponent load={() => import("../../lab/what-if/SweepView.svelte")} {lab} topic={shown} />
  </Dialog>
{/if}

<style>
  .sweeps {
    display: flex;
    flex-wrap: wrap;
    gap: 0.375rem;
  }

  button {
    flex: auto;
    max-width: 20rem;
    padding-inline: 0.5rem;
    font-size: var(--t-13);
  }
</style>
