<!-- The wait for a better vote after a quorum agrees, as an arc that runs out. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { Wait } from "./votes";
  import { spanText } from "./words";

  let { server, wait, now }: { server: string; wait: Wait; now: number } = $props();
  const whole = $derived(wait.due_us - wait.since_us);
  const left = $derived(Math.max(0, wait.due_us - now));
</script>

<div class="pane-card waiting">
  <svg viewBox="-22 -22 44 44" role="img" aria-label={t("votes.left", { left: spanText(left) })}>
    <circle r="19" />
    <circle class="arc" r="19" pathLength="1" stroke-dasharray="{left / whole} 1" transform="rotate(-90)" />
    <text y="4">{Math.ceil(left / 1000)}</text>
  </svg>
  <p><b>{t("votes.quorum")}</b> {t("votes.waits", { server, whole: spanText(whole).replace(" ", "\u00a0") })}</p>
</div>

<style>
  .waiting { flex-direction: row; align-items: center; gap: 12px; }
  svg { flex: none; width: 2.75rem; height: 2.75rem; }
  circle { fill: none; stroke: var(--groove); stroke-width: 5; }
  .arc { stroke: var(--m-election); }
  text { fill: var(--text); font-size: 12px; font-weight: 750; text-anchor: middle; }
</style>
