<!-- Saves the chosen lines of a run as an animated GIF. -->
<script lang="ts">
  import { onDestroy } from "svelte";

  import type { LabWith } from "../../engine/model/api";
  import { t } from "../../i18n/t.svelte";
  import { download, fileName } from "../../ui/download";
  import Icon from "../../ui/Icon.svelte";
  import StopList from "../transcript/StopList.svelte";
  import { dropPositions, droppedPositions, ownStops } from "../transcript/stops";
  import { exportGif } from "./export-gif.svelte";

  let { lab, title }: { lab: LabWith<"edits">; title: string } = $props();

  const LINES_MAX = 60;

  let task = $state.raw<AbortController | null>(null);
  let progress = $state(0);
  let error = $state("");

  const stops = $derived(lab.recording ? ownStops(lab.recording.record, lab.seenPosition) : []);
  const dropped = $derived(droppedPositions(lab, stops));
  const count = $derived(stops.length - dropped.length);

  async function save(): Promise<void> {
    const { signal } = (task = new AbortController());
    [progress, error] = [0, ""];
    try {
      const onprogress = (share: number): void => void (progress = share);
      const gif = await exportGif(lab, stops, dropped, { signal, onprogress });
      download(fileName(title, "run.gif"), gif);
    } catch (cause) {
      const message = cause instanceof Error ? cause.message : String(cause);
      if (!signal.aborted) error = t("problem.refused", { message });
    }
    task = null;
  }

  onDestroy(() => task?.abort());
</script>

<div class="flex-row">
  <button
    class="button primary"
    disabled={task !== null || count === 0 || count > LINES_MAX}
    onclick={save}
  >
    <Icon name="download" size={16} />{t("share.gif.save")}
  </button>
  {#if task}
    <progress value={progress} aria-label={t("share.gif")}></progress>
    <button class="button" onclick={() => task?.abort()}>{t("why.cancel")}</button>
  {:else if count > LINES_MAX}
    <p role="status">{t("share.gif.tooLong", { count: LINES_MAX })}</p>
  {/if}
</div>
{#if error}<p class="text-danger" role="alert">{error}</p>{/if}
<div inert={task !== null}>
  <StopList
    {stops}
    bind:dropped={() => dropped, (positions) => dropPositions(lab, stops, positions)}
  />
</div>

<style>
  .flex-row {
    gap: 0.5rem;
  }

  progress {
    flex: 1;
    min-width: 0;
  }
</style>
