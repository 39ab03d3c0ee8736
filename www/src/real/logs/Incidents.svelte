<!-- The incidents, worst first, and the folded lines with all other findings. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Choices from "./Choices.svelte";
  import { type Fold, foldsOf } from "./folds";
  import { logs } from "./state.svelte";
  import { formatTime, parseTime } from "./time";
  import type { Finding, Incident, Summary } from "./types";
  import { durationOf, factLine, occurrencesOf, partOf, sentence } from "./wording";

  let { summary, onchoose }: { summary: Summary; onchoose: () => void } = $props();

  const { incidents, findings, unrecognized } = $derived(summary);
  const selectedFinding = $derived(logs.subject?.incident ? null : logs.subject?.finding);

  const isOpen = $state<Partial<Record<Fold["name"], boolean>>>({});
  const folds = $derived(foldsOf(summary));
  $effect.pre(() => {
    const fold = folds.find((one) => selectedFinding && one.findings.includes(selectedFinding));
    if (fold) isOpen[fold.name] = true;
  });
</script>

{#snippet incidentLabel(incident: Incident)}
  {const start = $derived(parseTime(incident.start))}
  {const cause = $derived(findings[incident.cause ?? -1])}
  <span
    class="reader-severity"
    role="img"
    data-severity={incident.severity}
    aria-label={t(`reader.severity.${incident.severity}`)}
  ></span>
  <span>
    <small class="muted">
      {factLine([start ? formatTime(start, "minute") : "", durationOf(incident)])}
    </small>
    <b>{sentence(incident.title)}</b>
    {#if cause}<span>{partOf(cause, "title")}</span>{/if}
  </span>
{/snippet}

{#snippet findingLabel(finding: Finding)}
  <span>
    <small class="muted">{occurrencesOf(finding)}</small>
    <b>{partOf(finding, "title")}</b>
  </span>
{/snippet}

<section class="reader-card reader-incidents" aria-label={t("reader.findings")}>
  {#if incidents.length > 0}
    <h2>{t("reader.incidents")}</h2>
    <Choices
      items={incidents}
      selected={logs.subject?.incident}
      label={incidentLabel}
      onselect={(incident) => logs.selectIncident(incident)}
      {onchoose}
    />
  {/if}
  {#each folds as { name, findings: folded } (name)}
    {const count = $derived(Math.max(folded.length, name === "unknown" ? unrecognized.kinds : 0))}
    <details bind:open={isOpen[name]}>
      <summary>{t(`reader.fold.${name}`, { count })}</summary>
      {#if isOpen[name]}
        <Choices
          items={folded}
          selected={selectedFinding}
          label={findingLabel}
          onselect={(finding) => logs.selectFinding(finding)}
          {onchoose}
        />
      {/if}
    </details>
  {/each}
</section>
