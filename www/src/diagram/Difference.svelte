<!-- What happened first on one branch and not on the other, in words; a click goes there. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import { tellIn } from "../i18n/tell";
  import type { LabApi } from "../model/api";
  import type { Difference } from "../model/compare";
  import { timeText } from "../panes/words";

  let { lab, moment, ongo }: { lab: LabApi; moment: Difference | null; ongo: (position: number) => void } = $props();
</script>

{#if moment && lab.picture}
  <button class="difference" onclick={() => ongo(moment.position)}>
    <b>{t("diagram.only", { time: timeText(moment.at_us) })}</b>
    {tellIn(lab.picture, moment.told).text}
    {#if moment.breaks.length > 0}<strong>{t("diagram.breaks", { invariants: moment.breaks })}</strong>{/if}
  </button>
{:else}
  <p class="muted">{t("diagram.same")}</p>
{/if}

<style>
  button, p { display: block; width: 100%; padding: 1px 10px 5px; font-size: var(--t-14); line-height: 1.4; text-align: start; }
  button { border: 0; background: none; cursor: pointer; }
  strong { color: var(--danger); }
  button:hover { text-decoration: underline; text-underline-offset: 3px; }
  button:focus-visible { outline-offset: -3px; }

  @media (width < 45em) {
    button, p { font-size: var(--t-12); }
  }
</style>
