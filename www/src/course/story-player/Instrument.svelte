<!-- What a screen shows besides its view: the clients' calls, or the rule that has just run. -->
<script lang="ts">
  import type { LabView } from "../../engine/model/api";
  import { followCards } from "../../lab/band/band-content.svelte";
  import BandCalls from "../../lab/band/BandCalls.svelte";
  import EvidenceCard from "../../lab/band/EvidenceCard.svelte";
  import { asksForCalls, type Spotlight } from "../../lab/band/spotlight";
  import { measure, UNMEASURED } from "../../ui/measure";

  let { lab, spotlight }: { lab: LabView; spotlight: Spotlight } = $props();

  let space = $state.raw(UNMEASURED);

  const cards = followCards(() => ({
    lab,
    viewpoint: null,
    needsCard: false,
    chosen: spotlight.evidence,
  }));
  const rule = $derived(cards.current.find(({ kind }) => kind === "rule"));
</script>

{#if asksForCalls(spotlight)}
  <BandCalls {lab} {spotlight} />
{:else if rule}
  <div class="rule flex-column" {@attach measure((size) => (space = size))}>
    <EvidenceCard {lab} card={rule} viewpoint={null} {space} />
  </div>
{/if}

<style>
  .rule {
    flex: 1;
    width: min(100%, 36rem);
    margin-inline: auto;
    font-size: var(--t-14);
  }
</style>
