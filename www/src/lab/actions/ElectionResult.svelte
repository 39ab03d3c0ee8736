<!-- Once a run rests, goes back to the beat that says why its new leader won. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import { viewport } from "../../ui/breakpoints.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { winAfterLastAction } from "./election-result";

  let { lab }: { lab: LabWith<"player"> } = $props();

  const win = $derived(lab.playing ? null : winAfterLastAction(lab));
</script>

{#if win}
  {@const label = t("actions.election.why", { server: win.host.toUpperCase() })}
  <button
    class="button quiet strong"
    class:icon={!viewport.wide}
    aria-label={label}
    onclick={() => lab.player.seekBeat(win.position)}
  >
    <Icon name="crown" size={16} />{#if viewport.wide}{label}{/if}
  </button>
{/if}
