<!-- The exercise with two quorums, for the protocol and the ensemble size of the lesson's run. -->
<script lang="ts">
  import type { LabView } from "../../../engine/model/api";
  import { MAJORITIES } from "../../../stage/quorum/exercise";
  import { isPaxosRun } from "../../../stage/quorum/overlaps";
  import QuorumExercise from "../../../stage/quorum/QuorumExercise.svelte";

  let { lab }: { lab: LabView } = $props();

  const voters = $derived(lab.stepPicture?.ensemble?.voters ?? 0);
</script>

<div>
  {#key voters}
    <QuorumExercise
      protocol={isPaxosRun(lab) ? "paxos" : "zab"}
      servers={MAJORITIES.has(voters) ? voters : 5}
      calm={lab.reducedMotion}
    />
  {/key}
</div>
