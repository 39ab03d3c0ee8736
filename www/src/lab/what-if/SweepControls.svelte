<!-- The last row of a sweep: its switches, how many runs were made and within which limits, and its buttons. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import type { Sweep } from "../../engine/model/reruns/sweep.svelte";
  import type { SweepResult } from "../../engine/types";
  import { captionFor, joinSentences, type Scene } from "../../i18n/caption";
  import { phraseText } from "../../i18n/phrase";
  import { t } from "../../i18n/t.svelte";
  import FaultSwitches from "./FaultSwitches.svelte";
  import { asSentences, optionalText } from "./wording";

  type Props = { sweep: Sweep; result: SweepResult; scene: Scene; buttons: Snippet };
  let { sweep, result, scene, buttons }: Props = $props();

  const MEASURES = ["outage", "latency"] as const;
  const REQUESTS = ["previous", "next"] as const;

  const counts = $derived({ finished: result.finished, total: result.points.length });
  const isRunning = $derived(sweep.status === "running");
  const conclusion = $derived.by(() => {
    if (sweep.error !== null) return t("whatIf.failed", { error: sweep.error });
    if (sweep.status === "stopped") return t("whatIf.stopped", counts);
    if (isRunning) return "";

    const summary = asSentences([optionalText(scene, result.summary)]);
    if (!result.shared_ending) return summary;
    const ending = captionFor(scene, [result.shared_ending]).text;
    return joinSentences([summary, t("whatIf.sharedEnding", { ending })]);
  });
  const caveats = $derived.by(() => {
    const lines = result.caveats.map((caveat) => phraseText(scene, caveat));
    if (result.measure === "outage" && sweep.fault) lines.push(t("whatIf.outage.sinceFault"));
    return asSentences(lines);
  });
</script>

<div class="controls flex-row">
  <!-- Only clients write. -->
  {#if result.measure && scene.clients.length > 0}
    <div class="segment" role="group" aria-label={t("whatIf.measure")}>
      {#each MEASURES as measure (measure)}
        <button
          aria-pressed={measure === (sweep.request?.measure ?? result.measure)}
          onclick={() => sweep.adjust({ measure })}
        >
          {t(`whatIf.${measure}`)}
        </button>
      {/each}
    </div>
  {:else if result.switches && !result.unit}
    <FaultSwitches {sweep} {scene} switches={result.switches} />
  {/if}
  {#if result.during}
    <div class="segment" role="group" aria-label={t("whatIf.during")}>
      {#each REQUESTS as during (during)}
        <button
          aria-pressed={during === (sweep.request?.during ?? result.during)}
          onclick={() => sweep.adjust({ during })}
        >
          {t(`whatIf.during.${during}`)}
        </button>
      {/each}
    </div>
  {/if}
  <div class="progress">
    <!-- Screen readers announce the conclusion, but not every count. -->
    <p>
      {#if isRunning}{t("whatIf.running", counts)}{/if}
      <span role="status" class:text-danger={sweep.status === "failed"}>{conclusion}</span>
    </p>
    {#if isRunning || sweep.status === "stopped"}
      <button class="button" onclick={() => (isRunning ? sweep.stop() : sweep.resume())}>
        {t(isRunning ? "whatIf.stop" : "whatIf.resume")}
      </button>
    {/if}
  </div>
  <div class="buttons">{@render buttons()}</div>
  <p class="caveats muted">{caveats}</p>
</div>

<style>
  .controls {
    gap: 0.5rem 0.625rem;
  }

  .progress,
  .buttons {
    display: flex;
    align-items: center;
    gap: 0.625rem;
  }

  .progress {
    flex: 1 1 16rem;
    min-height: var(--control);
    font-size: 0.9375rem;
    font-variant-numeric: tabular-nums;
    line-height: 1.25;
  }

  .buttons {
    margin-left: auto;
  }

  .caveats {
    width: 100%;
    font-size: var(--t-12);
    line-height: 1.35;
  }

  @media (width < 45em) {
    .controls {
      gap: 0.375rem;
    }

    .progress {
      flex-basis: 11rem;
      font-size: var(--t-13);
    }

    .segment {
      width: 100%;
    }
  }
</style>
