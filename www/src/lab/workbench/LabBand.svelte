<!-- The band of the workbench. At an ending, its evidence includes the causes. -->
<script lang="ts">
  import type { Host } from "../../engine/types";
  import type { LabWith } from "../../engine/model/api";
  import { causeSearchOf } from "../../engine/model/reruns/cause-search.svelte";
  import Band from "../band/Band.svelte";
  import { visiblePart } from "../band/evidence";
  import LogEnds from "../band/LogEnds.svelte";
  import { PRESENT_ZOOM } from "../band/size";
  import CauseSummary from "../inspector/causes/CauseSummary.svelte";
  import { followEnding } from "../inspector/causes/follow-ending.svelte";
  import type { Workspace } from "./workspace.svelte";

  type Props = {
    lab: LabWith<"player" | "queries">;
    workspace: Workspace;
    viewpoint: Host | null;
    hasLogs: boolean;
    hasRuleButton: boolean;
    /** If the band is folded, it shows only the ends of the logs until the user opens it. */
    fold: { isOpen: boolean; toggle: () => void } | undefined;
    onentry: () => void;
  };
  let { lab, workspace, viewpoint, hasLogs, hasRuleButton, fold, onentry }: Props = $props();

  const search = $derived(causeSearchOf(lab));
  const pending = followEnding(() => search);
  const explanation = $derived.by(() => {
    if (!lab.stepPicture?.ending || pending.isNew || search.causes.length === 0) return null;
    // After a harm has passed, later steps need the band for their own evidence.
    const { ending, hasNews, isEndingOutdated } = lab.stepPicture;
    if (isEndingOutdated || (ending.has_passed && hasNews)) return null;
    if (workspace.spotlight?.evidence) return null;
    // The side panel already lists the causes, and a single host cannot know them.
    if (workspace.openTab === "now" || viewpoint) return null;
    const state = search.current?.state;
    return state?.is === "done" ? state.explanation : null;
  });
</script>

{#snippet causes()}
  {#if explanation && lab.stepPicture}
    <CauseSummary scene={lab.stepPicture} {search} {explanation} onwithout={workspace.runWithout} />
  {/if}
{/snippet}

{#if fold && !fold.isOpen && lab.stepPicture}
  <LogEnds
    {lab}
    picture={visiblePart(lab.stepPicture, viewpoint)}
    {onentry}
    onevidence={fold.toggle}
    onrule={() => (workspace.ruleOpen = true)}
  />
{:else}
  <Band
    {lab}
    {viewpoint}
    spotlight={workspace.spotlight}
    {hasLogs}
    {hasRuleButton}
    bind:isRuleOpen={workspace.ruleOpen}
    zoom={workspace.presenting ? PRESENT_ZOOM : 1}
    causes={explanation ? causes : undefined}
    {onentry}
    onfold={fold?.toggle}
  />
{/if}
