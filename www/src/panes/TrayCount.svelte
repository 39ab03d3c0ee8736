<!-- "2 of 5, quorum is 3", with a pip for each that counts and a bar where the quorum is. The core has counted. -->
<script lang="ts">
  import type { QuorumProgress } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import { type Outline, pips } from "./pips";
  import Marks from "../pieces/Marks.svelte";

  let { tray }: { tray: QuorumProgress } = $props();
  const drawn: Outline = $derived(pips(tray));
</script>

<p class="count">
  <svg width={drawn.width} height="16" viewBox="0 0 {drawn.width} 16" aria-hidden="true" focusable="false">
    <Marks marks={drawn.marks} />
  </svg>
  <b>{t("pane.tray.count", { have: tray.have, all: tray.slots.length, need: tray.need })}</b>
</p>

<style>
  .count { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 12px; }
</style>
