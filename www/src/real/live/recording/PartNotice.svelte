<!-- Says which part of a long file the timeline shows, and goes to the others. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import { goToStep, loadingPart } from "./open-file.svelte";
  import type { RecordedLab } from "./recorded-lab";

  let { lab }: { lab: RecordedLab } = $props();

  const from = $derived(lab.backend.firstStep);
  const to = $derived(from + lab.backend.steps);
  const steps = $derived(lab.backend.summary?.steps ?? to);
</script>

{#snippet button(label: string, step: number)}
  <button class="button" aria-disabled={loadingPart()} onclick={() => goToStep(lab, step)}>
    {label}
  </button>
{/snippet}

{#if from > 0 || to < steps}
  <div class="part flex-row">
    <p role="status">
      {loadingPart() ? t("recording.part.loading") : t("recording.part", { from, to, steps })}
    </p>
    {#if from > 0}{@render button(t("recording.part.earlier"), from - 1)}{/if}
    {#if to < steps}
      {@render button(t("recording.part.later"), to + 1)}
      {@render button(t("recording.part.end"), steps)}
    {/if}
  </div>
{/if}

<style>
  .part {
    gap: 0.25rem 0.625rem;
    padding: 0.25rem 0.875rem 0.25rem 1.125rem;
    border-top: 1px solid var(--hair);
    background: var(--raised);
    font-size: var(--t-13);
  }

  p {
    flex: 1 1 12rem;
  }
</style>
