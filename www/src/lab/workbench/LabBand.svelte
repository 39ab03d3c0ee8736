<!-- The band of the workbench. -->
<script lang="ts">
  import type { Host } from "../../engine/types";
  import type { LabWith } from "../../engine/model/api";
  import Band from "../band/Band.svelte";
  import { visiblePart } from "../band/evidence";
  import LogEnds from "../band/LogEnds.svelte";
  import { PRESENT_ZOOM } from "../band/size";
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
</script>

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
    {onentry}
    onfold={fold?.toggle}
  />
{/if}
