<!-- The time of a step, as a link to it. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { goTo } from "./go";
  import { timeText } from "./words";

  let { lab, position }: { lab: LabApi; position: number } = $props();
  const time = $derived(timeText(lab.frameAt(position)?.at_us ?? 0));
</script>

<button type="button" aria-label={t("inspector.goTo", { time })} onclick={() => goTo(lab, position)}>{time}</button>

<style>
  button {
    flex: none; min-height: 24px; padding: 0; border: 0; background: none; color: var(--link); font-size: var(--t-12); font-weight: 600;
    text-decoration: underline; text-underline-offset: 3px; white-space: nowrap; cursor: pointer;
  }
  @media (pointer: coarse) { button { min-height: 44px; } }
</style>
