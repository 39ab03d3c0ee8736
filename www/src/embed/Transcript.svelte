<!-- All that was told up to the present moment, to be read instead of watched. -->
<script lang="ts">
  import { warningOf } from "../bugs/words";
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import Dialog from "../shell/Dialog.svelte";
  import { toldLines, toldSoFar } from "../shell/export/told";
  import { save } from "../shell/share";

  let { lab, onclose }: { lab: LabApi; onclose: () => void } = $props();

  /** The file has all of them. */
  const LINES_MAX = 2_000;
</script>

<Dialog title={t("embed.transcript")} {onclose}>
  {#if lab.bugs.length > 0}<p>{warningOf(lab.bugs)}</p>{/if}
  <ol>
    {#each toldLines(lab, LINES_MAX) as { time, text }, index (index)}<li><span class="muted">{time}</span> {text}</li>{/each}
  </ol>
  <button class="button" onclick={() => save("story.txt", toldSoFar(lab), "text/plain")}>{t("embed.save")}</button>
</Dialog>

<style>
  p { margin-bottom: 10px; color: var(--danger); font-size: var(--t-14); font-weight: 600; }
  ol { display: grid; gap: 6px; margin-bottom: 14px; padding: 0; font-size: var(--t-14); list-style: none; }
  li { display: grid; grid-template-columns: 4.5rem minmax(0, 1fr); }
</style>
