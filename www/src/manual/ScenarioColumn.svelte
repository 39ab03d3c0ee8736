<!-- The text beside a scenario that is not a story. It also arranges the lab for its point. -->
<script lang="ts">
  import { untrack } from "svelte";

  import type { LabWith } from "../engine/model/api";
  import { openTarget } from "../lab/inspector/targets";
  import type { Workspace } from "../lab/workbench/workspace.svelte";
  import type { OpenScenario } from "./open-scenario";
  import ScenarioCard from "./ScenarioCard.svelte";

  type Props = {
    lab: LabWith<"player" | "select">;
    open: OpenScenario;
    workspace: Workspace;
    onclose: () => void;
  };
  let { lab, open, workspace, onclose }: Props = $props();

  const { player, entry } = $derived(open);

  $effect(() => {
    if (!entry) return untrack(() => workspace.arrange({ view: workspace.view, tab: null }));
    untrack(() => {
      const isZnode = lab.selection?.kind === "znode";
      const tab = isZnode ? "details" : openTarget(lab, entry.tab);
      workspace.arrange({ view: isZnode ? "data" : "servers", tab });
      workspace.show(tab);
    });
  });

  $effect(() => {
    const { look } = player;
    // The reader of an index entry stays in its view until the scenario's point.
    if (look && (!entry || player.isFinished)) workspace.view = look.view;
  });

  $effect(() => {
    workspace.spotlight = player.spotlight;
    workspace.viewWithoutBand = player.viewWithoutBand;
    return () => {
      workspace.spotlight = null;
      workspace.viewWithoutBand = null;
    };
  });

  $effect(() => {
    const { quiet, skipsReplication } = open;
    if (!quiet && !skipsReplication) return undefined;
    return untrack(() => {
      const previous = lab.showHeartbeats;
      lab.player.configure({ heartbeats: quiet });
      return () => lab.player.configure({ heartbeats: previous });
    });
  });
</script>

<ScenarioCard {lab} {open} {onclose} />
