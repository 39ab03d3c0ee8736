<!-- What a server waits for a quorum of: a slot for each voter, and what is known of each in a word. -->
<script lang="ts">
  import type { QuorumProgress } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import Piece from "../pieces/Piece.svelte";
  import { countedIn, slot } from "../pieces/tray";
  import TrayCount from "./TrayCount.svelte";
  import { serverName, zxidText } from "./words";

  let { tray }: { tray: QuorumProgress } = $props();
  const SIZE = 48;
  const of = $derived(countedIn(tray));
  const title = $derived(t(`pane.tray.${of}`, {
    zxid: zxidText(tray.zxid) ?? "", server: serverName(tray.candidate ?? 0), epoch: String(tray.epoch ?? ""),
  }));
</script>

<div class="pane-section">
  <h3>{title}</h3>
  <ul>
    {#each tray.slots as { sid, state } (sid)}
      <li data-about="slot.{state}">
        <Piece piece={{ marks: slot(of, tray.candidate, state, SIZE), box: { x: 0, y: 0, width: SIZE, height: SIZE } }} />
        <b>{serverName(sid)}</b>
        <span>{t(`pane.slot.${state}`)}</span>
      </li>
    {/each}
  </ul>
  <TrayCount {tray} />
</div>

<style>
  ul { display: flex; flex-wrap: wrap; gap: 8px; margin: 0; padding: 0; list-style: none; }
  li {
    display: grid; align-content: start; justify-items: center; width: 56px; font-size: var(--t-12); line-height: 1.35; text-align: center;
  }
  b { font-size: var(--t-14); margin-top: 2px; }
  span { color: var(--muted); }
</style>
