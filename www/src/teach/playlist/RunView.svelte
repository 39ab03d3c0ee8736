<!-- The stage of a run with its caption and timeline. Selecting a server offers the faults. -->
<script lang="ts">
  import ConsoleButton from "../../lab/actions/ConsoleButton.svelte";
  import type { Spotlight } from "../../lab/band/spotlight";
  import ConsoleDock from "../../lab/console/ConsoleDock.svelte";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import View from "../embed/View.svelte";
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import { Timeline } from "../../lab/timeline";
  import Caption from "../../ui/Caption.svelte";
  import Tabs from "../../ui/Tabs.svelte";
  import { type StageView, viewsOf } from "../../ui/views";

  /** Without `seekable`, there is no timeline and no diagram, which lead to other steps. */
  type Props = {
    lab: LabWith<"player" | "edits" | "opener" | "queries" | "select" | "dismiss">;
    view?: StageView;
    spotlight?: Spotlight | null | undefined;
    seekable?: boolean;
  };
  let { lab, view = "servers", spotlight, seekable = true }: Props = $props();

  const isPaxos = $derived(lab.stepPicture?.servers.some(({ paxos }) => paxos) === true);
  const tabs = $derived(
    [...new Set([...viewsOf(isPaxos), view])]
      .filter((id) => seekable || id !== "diagram")
      .map((id) => ({
        id,
        label: t(`view.${id}`),
      })),
  );

  // Selecting a tab overrides this value until `view` changes.
  let shown = $derived(view);
  let actionSlot = $state.raw<HTMLElement>();
</script>

<div class="playlist-run board-frame">
  {#if lab.bugs.length > 0}
    <LazyComponent load={() => import("../../lab/bugs/BugBar.svelte")} bugs={lab.bugs} compact />
  {/if}
  <div class="playlist-row playlist-tools">
    <Tabs
      label={t("view.label")}
      variant="segment"
      {tabs}
      selected={shown}
      onselect={(id) => (shown = id)}
    />
    <div class="playlist-grow" bind:this={actionSlot}></div>
    {#if !lab.futureHidden}<ConsoleButton compact />{/if}
  </div>
  <div class="playlist-stage">
    <View {lab} view={shown} {spotlight} {actionSlot} />
  </div>
  <ConsoleDock {lab} />
  <div class="playlist-caption"><Caption {lab} hints={false} /></div>
  {#if seekable}
    <div><Timeline {lab} compact /></div>
  {/if}
</div>
