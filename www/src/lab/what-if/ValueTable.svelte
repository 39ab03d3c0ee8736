<!-- The values of the plot as a table. Each answer stands above the runs that have it. -->
<script lang="ts">
  import type { Sweep } from "../../engine/model/reruns/sweep.svelte";
  import type { SweepResult } from "../../engine/types";
  import type { Scene } from "../../i18n/caption";
  import { t } from "../../i18n/t.svelte";
  import OutcomeShape from "./OutcomeShape.svelte";
  import { fillOf } from "./plot-layout";
  import {
    answerText,
    bandAt,
    departuresAt,
    isMeasured,
    measurementText,
    valueText,
    type WordedBand,
  } from "./wording";

  type Props = {
    sweep: Sweep;
    result: SweepResult;
    scene: Scene;
    bands: readonly WordedBand[];
    axisName: string;
    measureName: string;
  };
  let { sweep, result, scene, bands, axisName, measureName }: Props = $props();

  const answers = $derived(
    result.points.map((tried, point) => answerText(scene, tried, bandAt(bands, point))),
  );
</script>

<table aria-label={axisName}>
  <thead>
    <tr>
      <th scope="col">{t("whatIf.value")}</th>
      <th scope="col">{measureName}</th>
      {#if result.has_waits}<th scope="col">{t("whatIf.wait.axis")}</th>{/if}
    </tr>
  </thead>
  <tbody>
    {#each result.points as tried, point (point)}
      {const band = $derived(bandAt(bands, point))}
      {#if band && answers[point] !== answers[point - 1]}
        <tr>
          <td class="outcome" colspan={result.has_waits ? 3 : 2}>
            <div class={{ "text-danger": band.tone === "broken" }}>
              {#if isMeasured(band)}<OutcomeShape fill={fillOf(tried)} />{/if}
              {answers[point]}
            </div>
          </td>
        </tr>
      {/if}
      <tr>
        <th scope="row">
          <button
            class="button quiet strong"
            aria-pressed={point === sweep.selected}
            onclick={() => sweep.select(point)}
          >
            {valueText(result, point)}{departuresAt(result, point) ? "*" : ""}
            {#if point === result.own}<small>{t("whatIf.own")}</small>{/if}
            {#if point === result.default}<small>{t("whatIf.default")}</small>{/if}
            {#if tried.shares.length > 0}<small>{t("whatIf.timing")}</small>{/if}
          </button>
        </th>
        <td>{isMeasured(band) ? measurementText(tried.measure) : ""}</td>
        {#if result.has_waits}<td>{isMeasured(band) ? measurementText(tried.wait) : ""}</td>{/if}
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
    padding: 0.375rem 0.5rem;
    color: var(--muted);
    font-size: var(--t-12);
  }

  td {
    padding-inline: 0.5rem;
  }

  .button {
    flex-wrap: wrap;
    justify-content: start;
    row-gap: 0;
    width: 100%;
  }

  small {
    color: var(--muted);
    font-size: var(--t-12);
    font-weight: 400;
  }

  .outcome {
    padding: 0.375rem 0.625rem;
    overflow-wrap: anywhere;
    background: var(--raised);
    font-weight: 600;
  }

  div {
    display: flex;
    gap: 0.4375rem;
  }
</style>
