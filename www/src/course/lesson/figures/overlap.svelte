<!-- The last election's voters, and the servers that had logged the winner's last transaction. -->
<script lang="ts">
  import type { LabView } from "../../../engine/model/api";
  import QuorumView from "../../../stage/quorum/QuorumView.svelte";

  let { lab }: { lab: LabView } = $props();
</script>

<QuorumView {lab} inherited />
