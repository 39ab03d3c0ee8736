<!-- One sweep in place of a stage, for lessons and lectures. It reads `lab` and `topic` once. -->
<script lang="ts">
  import { onMount, untrack } from "svelte";

  import type { LabWith } from "../../engine/model/api";
  import { Sweep } from "../../engine/model/reruns/sweep.svelte";
  import type { Topic } from "../../engine/model/reruns/what-if.svelte";
  import type { StagePart } from "../../stage/ensemble/detail-levels";
  import SweepPanel from "./SweepPanel.svelte";
  import { sceneOf } from "./wording";

  type Props = {
    lab: LabWith<"queries">;
    topic: Topic;
    hidden?: readonly StagePart[] | undefined;
    /** Adds "Watch this run", and gets the link of the selected run. */
    onlink?: ((link: string) => void) | undefined;
  };
  let { lab, topic, hidden = [], onlink }: Props = $props();

  const sweep = untrack(() => new Sweep(lab));
  const scene = untrack(() => sceneOf(lab));

  onMount(() => {
    void sweep.open(topic);
    return () => sweep.stop();
  });

  async function watch(): Promise<void> {
    const link = await lab.queries.variantLink(sweep.selected);
    if (link !== null) onlink?.(link);
  }
</script>

<SweepPanel
  {lab}
  {sweep}
  {scene}
  {hidden}
  mode={topic.value ? "values" : "moments"}
  onwatch={onlink && watch}
/>
