<!-- One message: what it is for, what is in it, and what can be done to it; and all that are under way, to choose from. -->
<script lang="ts">
  import { isKey, t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import Piece from "../pieces/Piece.svelte";
  import { actsFor } from "../shell/acts";
  import ActButtons from "./ActButtons.svelte";
  import MessageList from "./MessageList.svelte";
  import MessageName from "./MessageName.svelte";
  import { messageToken, stateOf, trayOf } from "./messages";
  import "./panes.css";
  import TraySlots from "./TraySlots.svelte";
  import { nameIn } from "./words";

  let { lab }: { lab: LabApi } = $props();
  const name = (host: string): string => nameIn(lab.picture, host);
  const id = $derived(lab.selection?.kind === "flight" ? lab.selection.id : null);
  const flights = $derived(lab.picture?.flights ?? []);
  const chosen = $derived(flights.find(({ flight }) => flight.id === id) ?? null);
  const COMMON: readonly string[] = ["hold", "release", "drop", "deliver"];
  const more = $derived(actsFor(lab.selection, lab.picture).filter((act) => !COMMON.includes(act)));
  const tray = $derived(chosen && trayOf(chosen.flight, lab.picture?.servers ?? []));

  function purpose(kind: string): string {
    const key = `packet.${kind}`;
    return isKey(key) ? t(key) : t("packet.other");
  }
</script>

<section class="pane-body" aria-label={t("pane.message")}>
  {#if chosen}
    {@const { flight } = chosen}
    <div class="pane-head">
      <Piece piece={messageToken(chosen, 20)} box={{ x: -26, y: -32, width: 60, height: 64 }} />
      <div>
        <h2><MessageName {flight} /></h2>
        <p>{name(flight.from)} → {name(flight.to)} · {t(`pane.message.${stateOf(chosen)}`)}</p>
      </div>
    </div>
    <p class="purpose">{purpose(flight.kind)}</p>
    <ActButtons {lab} acts={[chosen.held ? "release" : "hold", "drop", "deliver"]} primary="release" />
    <details><summary>{t("flights.acts")}</summary><ActButtons {lab} acts={more} /></details>
    <div class="pane-section">
      <h3>{t("pane.message.fields")}<small>{t("pane.message.bytes", { count: flight.bytes })}</small></h3>
      {#if flight.fields.length > 0}
        <dl class="pane-pairs">
          {#each flight.fields as { name, value }, i (i)}
            <dt class="mono" lang="en">{name}</dt><dd class="mono">{value}</dd>
          {/each}
        </dl>
      {:else}
        <p class="muted">{t("pane.message.noFields")}</p>
      {/if}
    </div>
    {#if tray}<TraySlots {tray} />{/if}
  {:else}
    <h2 class="aside">{t("pane.message")}</h2>
    <p class="pane-empty">{t(id === null ? "pane.message.pick" : "pane.message.gone")}</p>
  {/if}

  <MessageList {lab} />
</section>

<style>
  .purpose::first-letter { text-transform: uppercase; }
  summary { padding-block: 4px; font-size: var(--t-14); font-weight: 600; cursor: pointer; }
  @media (pointer: coarse) { summary { padding-block: 12px; } }
</style>
