<!-- The report on the open logs: the incidents, the selected one, and on request its lines. -->
<script lang="ts">
  import { tick } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import Headline from "./Headline.svelte";
  import Incidents from "./Incidents.svelte";
  import LogInput from "./LogInput.svelte";
  import LogLines from "./LogLines.svelte";
  import ServersAtLine from "./ServersAtLine.svelte";
  import SkippedFiles from "./SkippedFiles.svelte";
  import { logs } from "./state.svelte";
  import SubjectView from "./SubjectView.svelte";
  import type { Summary } from "./types";
  import { factLine } from "./wording";

  let { summary }: { summary: Summary } = $props();

  let isAdding = $state(false);
  let subjectView = $state<{ focus: () => void; reveal: () => void }>();
  let lines = $state<{ focus: () => Promise<void> }>();
  let evidence = $state<HTMLElement>();
  /** The control that opened the lines. It gets the focus back when they close. */
  let opener: Element | null = null;

  async function focusLines(): Promise<void> {
    opener = document.activeElement;
    await tick();
    evidence?.scrollIntoView({ block: "nearest" });
    await lines?.focus();
  }

  function closeLines(): void {
    logs.showsLines = false;
    if (opener instanceof HTMLElement && opener.isConnected) opener.focus();
    else subjectView?.focus();
  }
</script>

<div class="reader-headline">
  <Headline {summary} />
  <div class="reader-bar">
    <button class="button" aria-expanded={isAdding} onclick={() => (isAdding = !isAdding)}>
      {t("reader.add")}
    </button>
    <button class="button quiet" onclick={() => logs.clear()}>{t("reader.clear")}</button>
  </div>
</div>
{#if summary.skipped.length > 0}<SkippedFiles skipped={summary.skipped} />{/if}
{#if isAdding}<LogInput />{/if}
{#if summary.incidents.length > 0 || summary.findings.length > 0}
  <div class="reader-columns">
    <Incidents {summary} onchoose={() => subjectView?.reveal()} />
    {#if logs.subject}
      <SubjectView bind:this={subjectView} {summary} subject={logs.subject} onlines={focusLines} />
    {/if}
  </div>
{/if}
{#if logs.showsLines}
  <div bind:this={evidence} class="reader-evidence">
    <LogLines bind:this={lines} {summary} onclose={closeLines} />
    {#if logs.moment?.servers.length}<ServersAtLine moment={logs.moment} />{/if}
  </div>
{/if}
<p class="muted">
  <small>
    {factLine([
      ...summary.versions.map((version) => `ZooKeeper ${version}`),
      t("reader.size", { lines: summary.lines, explained: summary.explained }),
      summary.is_reversed ? t("reader.reversed") : "",
      t("reader.private"),
    ])}
  </small>
</p>
