<!-- One view of a run, loaded on demand, or the state of a simulator that has nothing to show. -->
<script lang="ts">
  import type { ComponentProps, Snippet } from "svelte";

  import type { LabWith } from "../../engine/model/api";
  import { t } from "../../i18n/t.svelte";
  import { focusedHosts } from "../../stage/dimming";
  import type DataView from "../../stage/znodes/DataView.svelte";
  import { NO_SUBJECT, type Subject } from "../../stage/subject";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import type { StageView } from "../../ui/views";
  import type { Spotlight } from "../band/spotlight";

  /** `children` draws the servers, or the parent's own picture if `view` is null. */
  type Props = {
    lab: LabWith<"player" | "edits" | "opener" | "queries">;
    view: StageView | null;
    captioned?: boolean;
    spotlight?: Spotlight | null;
    /** What the text beside the view names. By default, the spotlight. */
    subject?: Subject;
    children: Snippet;
  };
  let {
    view,
    captioned = false,
    spotlight = null,
    subject = spotlight ?? NO_SUBJECT,
    children,
    ...data
  }: Props & ComponentProps<typeof DataView> = $props();

  const { lab, focus, onselect } = $derived(data);
</script>

{#if lab.status === "failed" || lab.journal}
  <LazyComponent load={() => import("../../ui/SimulatorFailure.svelte")} {lab} />
{:else if !lab.stepPicture}
  <p class="cover muted" role="status">
    {#if !lab.problem}{t("load.core", { kb: Math.round(lab.loadedBytes / 1024) })}{/if}
  </p>
{:else if view === "logs"}
  <LazyComponent
    load={() => import("../../stage/logs/LogsView.svelte")}
    {lab}
    {captioned}
    {focus}
    {subject}
    {onselect}
  />
{:else if view === "quorum"}
  <LazyComponent
    load={() => import("../../stage/quorum/QuorumView.svelte")}
    {lab}
    focus={focusedHosts(subject)}
    zxids={subject.focus?.zxids}
  />
{:else if view === "data"}
  <LazyComponent load={() => import("../../stage/znodes/DataView.svelte")} {subject} {...data} />
{:else if view === "diagram"}
  <LazyComponent
    load={() => import("../../stage/diagram/SpaceTime.svelte")}
    {lab}
    {focus}
    {subject}
    {onselect}
    embedded
  />
{:else}
  {@render children()}
{/if}

<style>
  p {
    display: grid;
    place-content: center;
  }
</style>
