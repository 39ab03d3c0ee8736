<!-- Chooses the fault to move, or the number to vary. -->
<script lang="ts">
  import type { SweepChoice } from "../../engine/model/record/branching-run";
  import { movableFaults, valueChoice } from "../../engine/model/reruns/sweep-choice";
  import type { Sweep } from "../../engine/model/reruns/sweep.svelte";
  import type { Scene } from "../../i18n/caption";
  import { formatSeconds } from "../../i18n/format";
  import { phraseText } from "../../i18n/phrase";
  import { t } from "../../i18n/t.svelte";
  import { faultName } from "./wording";

  type Props = { sweep: Sweep; scene: Scene; mode: "moments" | "values" };
  let { sweep, scene, mode }: Props = $props();

  const options = $derived.by((): { text: string; choice: SweepChoice }[] => {
    const { offered, values = [] } = sweep.variables ?? {};
    const faults = sweep.variables ? movableFaults(sweep.variables) : [];
    const faultTexts = faults.map((fault) =>
      fault === offered
        ? t("whatIf.offered")
        : t("whatIf.faultAt", {
            fault: faultName(scene, sweep, fault),
            time: formatSeconds(fault.at_us),
          }),
    );
    if (mode === "moments") return faultTexts.map((text, fault) => ({ text, choice: { fault } }));
    return values.map((value) => {
      const parts = [phraseText(scene, value.label), faultTexts[value.fault ?? -1]];
      return { text: parts.filter(Boolean).join(" · "), choice: valueChoice(value) };
    });
  });
  const chosen = $derived(
    options.findIndex(
      ({ choice }) =>
        choice.fault === sweep.request?.fault && choice.value === sweep.request?.value,
    ),
  );
</script>

{#if options.length > 1}
  <label>
    {t(`whatIf.${mode}.subject`)}
    <select
      class="input ellipsis"
      bind:value={() => chosen, (index) => sweep.start(options[index]?.choice ?? null)}
    >
      {#each options as { text }, index (index)}<option value={index}>{text}</option>{/each}
    </select>
  </label>
{/if}

<style>
  label {
    display: flex;
    flex: 1 1 14rem;
    align-items: center;
    gap: 0.5rem;
    min-width: 0;
    max-width: 30rem;
    font-size: var(--t-14);
    font-weight: 600;
    white-space: nowrap;
  }

  select {
    min-width: 0;
  }
</style>
