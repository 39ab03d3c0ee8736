<!-- One record of one server's log, and the means to damage it. -->
<script lang="ts">
  import type { ServerFrame, LogEntry } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { zxidWords } from "../pieces/epoch";
  import { damageOf, isDamaged } from "./logs";
  import { serverName } from "./words";

  let { lab, server, tile }: { lab: LabApi; server: ServerFrame; tile: LogEntry } = $props();
  const damage = $derived(damageOf(server, tile));
  const names = $derived({ server: serverName(server.sid), zxid: zxidWords(tile.zxid) });
</script>

<div class="pane-card">
  <h3>{t("record.title", names)}<small>{isDamaged(server, tile) ? t("record.damaged") : t(`pane.tile.${tile.state}`)}</small></h3>
  {#if tile.op}<p class="mono" lang="en">{tile.op} {tile.path}</p>{/if}
  <div class="pane-row">
    <button
      type="button" class="button" aria-disabled={"why" in damage} aria-describedby="pane-damage"
      onclick={() => { if ("line" in damage) void lab.act(damage.line); }}
    >{t("record.damage")}</button>
  </div>
  <p id="pane-damage" class="muted" aria-live="polite">{t(`record.${"why" in damage ? damage.why : "hint"}`, names)}</p>
</div>
