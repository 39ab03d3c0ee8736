<!-- The stops of an author's run in the editor. A story or an exercise has none to choose. -->
<script lang="ts">
  import { onMount } from "svelte";

  import { ownLab } from "../../course/challenge/page-lab.svelte";
  import { Lab } from "../../engine/model/lab.svelte";
  import StopList from "../../lab/transcript/StopList.svelte";
  import { ownStops } from "../../lab/transcript/stops";
  import RequestError from "../../ui/RequestError.svelte";
  import { openSource, reachEnd } from "../playlist/open-source";

  type Props = { source: string; dropped: readonly number[] };
  let { source, dropped = $bindable() }: Props = $props();

  const lab = new Lab();
  ownLab(lab, () => true);

  let isReady = $state(false);

  onMount(async () => {
    if (!(await openSource(lab, source)) || lab.ownStory || lab.exercise) return;
    await reachEnd(lab, source);
    isReady = true;
  });
</script>

<RequestError {lab} />
{#if isReady && lab.recording}
  <div><StopList stops={ownStops(lab.recording.record, lab.position)} bind:dropped /></div>
{/if}
