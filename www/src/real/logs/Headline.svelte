<!-- The worst incident, and what the logs cover. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { logs } from "./state.svelte";
  import { formatDate, formatDays, formatTime, parseTime } from "./time";
  import type { Summary } from "./types";
  import { durationOf, factLine, paragraph, sentence } from "./wording";

  let { summary }: { summary: Summary } = $props();

  const worst = $derived(summary.incidents[0]);
  const outcome = $derived(paragraph(summary.headline.map(sentence)));
  const day = $derived.by(() => {
    const start = parseTime(worst?.start ?? null);
    if (!start) return "";
    return start.hasDate ? formatDate(start, "long") : formatTime(start, "minute");
  });
</script>

<div>
  <h1
    class={{ "text-danger": worst?.severity === "violation" }}
    tabindex="-1"
    {@attach (heading) => heading.focus()}
  >
    {#if worst}
      {sentence(worst.title)}
      <span>{factLine([day, durationOf(worst)])}</span>
    {:else}
      {outcome || t("reader.findings")}
    {/if}
  </h1>
  <p class="muted">
    {factLine([
      t("reader.files", { count: logs.files.length }),
      formatDays(summary.from, summary.to),
      ...(worst ? [t("reader.incidents.count", { count: summary.incidents.length }), outcome] : []),
    ])}
  </p>
</div>
