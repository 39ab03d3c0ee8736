<!-- A log entry: its tile, its zxid in hex, its operation and its state. -->
<script lang="ts">
  import type { LogEntry, ServerFrame } from "../../core/types";
  import { formatZxidHex } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import LogTile from "../../pieces/LogTile.svelte";
  import { formatOperation, isDamaged } from "../../logs/entries";

  let { server, entry }: { server: ServerFrame; entry: LogEntry } = $props();
  const damaged = $derived(isDamaged(server, entry));
</script>

<div class="entry">
  <LogTile zxid={entry.zxid} state={entry.state} {damaged} />
  <div>
    <div class="inspector-line">
      <b class="inspector-code">{formatZxidHex(entry.zxid)}</b>
      <span class="state">{t(`inspector.entry.${damaged ? "damaged" : entry.state}`)}</span>
    </div>
    <div class="inspector-code muted">{formatOperation(entry)}</div>
  </div>
</div>

<style>
  .entry {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: 0.625rem;
  }

  .inspector-line {
    flex-wrap: wrap;
    row-gap: 0;
  }

  .state {
    color: var(--muted);
    font-size: 0.7813rem;
  }
</style>
