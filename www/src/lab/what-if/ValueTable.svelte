<!-- The values of the plot as a table. Neighboring runs with the same outcome share its cell. -->
<script lang="ts">
  import type { Sweep } from "../../engine/model/reruns/sweep.svelte";
  import type { SweepResult } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import OutcomeShape from "./OutcomeShape.svelte";
  import {
    bandAt,
    formatExactly,
    isMeasured,
    outcomeText,
    valueText,
    type WordedBand,
  } from "./wording";

  type Props = {
    sweep: Sweep;
    result: SweepResult;
    bands: readonly WordedBand[];
    axisName: string;
    /** Stands for a time that has no end. */
    neverText: string;
    measureName: string;
  };
  let { sweep, result, bands, axisName, neverText, measureName }: Props = $props();
</script>

<table aria-label={axisName}>
  <thead>
    <tr>
      <th scope="col">{t("whatIf.value")}</th>
      <th scope="col">{measureName}</th>
      <th scope="col">{t("whatIf.outcome")}</th>
    </tr>
  </thead>
  <tbody>
    {#each result.points as { measure_us }, point (point)}
      {@const band = bandAt(bands, point)}
      <tr class:first={point === band?.first}>
        <th scope="row">
          <button
            class="button quiet strong"
            aria-pressed={point === sweep.selected}
            onclick={() => sweep.select(point)}
          >
            {valueText(result, point)}
            {#if point === result.own}<small>{t("whatIf.own")}</small>{/if}
          </button>
        </th>
        <td>
          {#if isMeasured(band)}
            {measure_us === null ? neverText : formatExactly(measure_us)}
          {/if}
        </td>
        {#if !band}
          <td class="muted">…</td>
        {:else if point === band.first}
          <td class="outcome" rowspan={band.last - band.first + 1}>
            <div class:text-danger={band.tone === "broken"}>
              {#if isMeasured(band)}<OutcomeShape {band} />{/if}
              {outcomeText(band)}
            </div>
          </td>
        {/if}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--t-14);
    line-height: 1.25;
  }

  th {
    padding: 0;
    text-align: start;
  }

  thead th {
    padding: 0.375rem 0.625rem;
    color: var(--muted);
    font-size: var(--t-12);
  }

  td {
    padding-inline: 0.625rem;
    white-space: nowrap;
  }

  .first {
    border-top: 1px solid var(--hair);
  }

  .button {
    justify-content: start;
    width: 100%;
  }

  small {
    color: var(--muted);
    font-size: var(--t-12);
    font-weight: 400;
  }

  .outcome {
    width: 50%;
    padding: 0.375rem 0.625rem;
    overflow-wrap: anywhere;
    border-left: 1px solid var(--hair);
    background: var(--raised);
    vertical-align: top;
    white-space: normal;
  }

  div {
    display: flex;
    gap: 0.4375rem;
  }
</style>
