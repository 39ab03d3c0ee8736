<!-- The narration up to the cursor, as a text alternative to the animation. -->
<script lang="ts">
  import { transcriptLines, transcriptText } from "../../lab/export/transcript";
  import { bugWarning } from "../../i18n/bugs";
  import type { LabView } from "../../engine/model/api";
  import { t } from "../../i18n/t.svelte";
  import Dialog from "../../ui/Dialog.svelte";
  import { download } from "../../ui/download";

  let { lab, onclose }: { lab: LabView; onclose: () => void } = $props();

  /** The downloaded file has no limit. */
  const LINES_MAX = 2_000;
</script>

<Dialog title={t("embed.transcript")} {onclose}>
  {#if lab.bugs.length > 0}<p class="text-danger">{bugWarning(lab.bugs)}</p>{/if}
  <ol class="plain-list">
    {#each transcriptLines(lab, LINES_MAX) as { time, text }, index (index)}
      <li><span class="muted">{time}</span> {text}</li>
    {/each}
  </ol>
  <button
    class="button"
    onclick={() => download("transcript.txt", transcriptText(lab), "text/plain")}
  >
    {t("embed.download")}
  </button>
</Dialog>

<style>
  p {
    margin-bottom: 0.625rem;
    font-weight: 600;
  }

  ol {
    display: grid;
    gap: 0.375rem;
    margin-bottom: 0.875rem;
    font-size: 0.875rem;
  }

  li {
    display: grid;
    grid-template-columns: 4.5rem minmax(0, 1fr);
  }
</style>
