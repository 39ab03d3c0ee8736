<!-- The inspector's first tab: the dock, the phases of the last write, and the overlap of quorums. -->
<script lang="ts">
  import WritePhases from "../actions/WritePhases.svelte";
  import type { Host } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import { causeSearchOf } from "../../engine/model/cause-search.svelte";
  import { stuckHost } from "../../engine/model/why-waiting";
  import { hasQuorumPair } from "../../stage/quorum/find-overlapping-quorums";
  import Dock from "../../stage/ensemble/dock/Dock.svelte";
  import { HIDDEN_AT, type Level } from "../../stage/ensemble/detail-levels";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import type { Show } from "../../ui/views";

  type Props = {
    lab: LabWith<"player" | "edits" | "opener" | "queries">;
    level: Level;
    viewpoint: Host | null;
    onshow: Show;
    oncompare: () => void;
  };
  let { lab, level, viewpoint, onshow, oncompare }: Props = $props();

  const search = $derived(causeSearchOf(lab));
  const hasCauses = $derived(Boolean(lab.stepPicture?.ending ?? search.trial) || search.isVisiting);
</script>

{#if hasCauses}
  <LazyComponent
    load={() => import("../inspector/causes/Causes.svelte")}
    {lab}
    {onshow}
    {oncompare}
  />
{/if}
<div class="now">
  {#if lab.futureHidden}
    <p class="muted">{t("now.hidden")}</p>
  {:else if lab.stepPicture}
    <div class="panels">
      <Dock
        picture={lab.picture ?? lab.stepPicture}
        selection={lab.selection}
        hidden={HIDDEN_AT[level]}
        {viewpoint}
      />
    </div>
    <!-- While the ensemble is stuck, Why? takes the place of this button. -->
    {#if hasQuorumPair(lab) && !stuckHost(lab.stepPicture)}
      <button class="button" onclick={() => onshow("quorum")}>{t("now.quorums")}</button>
    {/if}
    {#if lab.stepPicture.real}<p class="muted">{t("now.real")}</p>{:else}<WritePhases {lab} />{/if}
  {/if}
</div>

<style>
  .now {
    display: flex;
    flex-direction: column;
    gap: 0.5rem;
    min-height: 100%;
  }

  .panels {
    position: relative;
    flex: 1 0 17rem;
  }

  .panels > :global(*) {
    position: absolute;
  }
</style>
