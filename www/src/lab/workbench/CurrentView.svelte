<!-- One view of a run, loaded on demand, or the state of a simulator that has nothing to show. -->
<script lang="ts">
  import type { ComponentProps, Snippet } from "svelte";

  import type { LabWith } from "../../engine/model/api";
  import type { FlightNow } from "../../engine/model/picture/picture";
  import { t } from "../../i18n/t.svelte";
  import { focusedHosts } from "../../stage/dimming";
  import type DataView from "../../stage/znodes/DataView.svelte";
  import { NO_SUBJECT, type Subject } from "../../stage/subject";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import type { StageView } from "../../ui/views";
  import type { Spotlight } from "../band/spotlight";
  import { VIEW_LOADERS } from "./view-loaders";

  /** `children` draws the servers, or the parent's own picture if `view` is null. */
  type Props = {
    lab: LabWith<"player" | "edits" | "opener" | "queries">;
    view: StageView | null;
    captioned?: boolean;
    spotlight?: Spotlight | null;
    /** What the text beside the view names. By default, the spotlight. */
    subject?: Subject;
    /** The messages of the Logs view, if the parent chooses them, and whether they are in a clip. */
    flights?: FlightNow[] | undefined;
    inClip?: boolean;
    children: Snippet;
  };
  let {
    view,
    captioned = false,
    spotlight = null,
    subject = spotlight ?? NO_SUBJECT,
    flights,
    inClip = false,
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
    load={VIEW_LOADERS.logs}
    {lab}
    {captioned}
    {flights}
    {inClip}
    {focus}
    {subject}
    {onselect}
  />
{:else if view === "quorum"}
  <LazyComponent
    load={VIEW_LOADERS.quorum}
    {lab}
    focus={focusedHosts(subject)}
    zxids={subject.focus?.zxids}
  />
{:else if view === "data"}
  <LazyComponent load={VIEW_LOADERS.data} {subject} {...data} />
{:else if view === "diagram"}
  <LazyComponent load={VIEW_LOADERS.diagram} {lab} {focus} {subject} {onselect} embedded />
{:else}
  {@render children()}
{/if}

<style>
  p {
    display: grid;
    place-content: center;
  }
</style>
