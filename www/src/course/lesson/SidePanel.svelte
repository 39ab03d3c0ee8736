<!-- The inspector, opened at the section that a step names. -->
<script lang="ts">
  import { untrack } from "svelte";

  import Inspector from "../../lab/inspector/Inspector.svelte";
  import { openTarget } from "../../lab/inspector/targets";
  import type { LabWith } from "../../engine/model/api";
  import { isTab, type Show, type Tab } from "../../ui/views";
  import type { Panel } from "./directives";

  let {
    lab,
    panel,
    onshow,
  }: {
    lab: LabWith<"player" | "edits" | "queries" | "select" | "dismiss">;
    panel: Panel;
    onshow: Show;
  } = $props();

  let tab = $state<Tab>("details");

  $effect(() => untrack(open));

  function open(): void {
    if ("znode" in panel) return lab.select({ kind: "znode", path: panel.znode });
    lab.select(panel.sid === null ? null : { kind: "server", sid: panel.sid });
    tab = openTarget(lab, panel.target);
  }
</script>

<div class="panel flex-column boxed">
  <Inspector
    {lab}
    bind:tab
    onshow={(target) => (isTab(target) ? (tab = target) : onshow(target))}
  />
</div>

<style>
  .panel {
    flex: 1 0 20rem;
    overflow: clip;
  }
</style>
