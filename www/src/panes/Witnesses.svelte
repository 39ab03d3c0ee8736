<!-- The witnesses of a break. Each leads to its moment, and selects what it speaks of. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import type { Selection } from "../model/picture";
  import { goTo } from "./go";
  import MessageName from "./MessageName.svelte";
  import type { Break } from "./witnesses";
  import { nameIn, serverName, timeText, zxidText } from "./words";

  let { lab, of, brief = false, ongo }: { lab: LabApi; of: Break; brief?: boolean; ongo: () => void } = $props();
  const time = (position: number): string => timeText(lab.frameAt(position)?.at_us ?? 0);
  const where = $derived(of.violation.servers[0]);
  const chosen = $derived(lab.selection?.kind === "flight" ? lab.selection.id : null);

  function go(position: number, selection: Selection): void {
    ongo();
    goTo(lab, position, selection);
  }
</script>

<ul class:brief aria-label={t("checks.witnesses", { id: of.violation.invariant })}>
  {#each of.messages as { is, position, flight } (flight.id)}
    <li>
      <button type="button" data-witness={is} aria-current={chosen === flight.id} onclick={() => go(position, { kind: "flight", id: flight.id })}>
        <span class="is" class:guilty={is === "early" || is === "wrong"}>{t(`checks.${is}`)}</span>
        <b><MessageName {flight} /> <span class="way">{nameIn(lab.picture, flight.from)} → {nameIn(lab.picture, flight.to)}</span></b>
        <span class="when">{time(position)}</span>
      </button>
    </li>
  {/each}
  {#if of.logged}
    {@const { zxid, sid, position, kept } = of.logged}
    <li>
      <button type="button" data-witness="record" onclick={() => go(position, { kind: "server", sid })}>
        <span class="is">{t("checks.record")}</span>
        <b>{t("checks.logged", { zxid: zxidText(zxid) ?? "", server: serverName(sid) })}</b>
        <span class="when">{time(position)}</span>
        {#if !brief && kept.length > 0}
          <small>{t("checks.kept", { list: kept.map((one) => t("checks.keptOn", { server: serverName(one.sid), state: t(`pane.tile.${one.state}`) })) })}</small>
        {/if}
      </button>
    </li>
  {/if}
  {#if !brief || of.messages.length === 0}
    <li>
      <button type="button" data-witness="step" onclick={() => go(of.position, where === undefined ? null : { kind: "server", sid: where })}>
        <span class="is">{t("checks.step")}</span>
        <b>{t("checks.position", { position: of.position })}</b>
        <span class="when">{time(of.position)}</span>
      </button>
    </li>
  {/if}
</ul>

<style>
  ul { display: grid; gap: 6px; margin: 0; padding: 0; list-style: none; }
  button {
    display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: 0 8px; width: 100%; padding: 5px 10px; border: 1.5px solid var(--hair);
    border-radius: var(--r-m); background: var(--surface); font-size: var(--t-14); line-height: 1.4; text-align: start; cursor: pointer;
  }
  button:hover { border-color: var(--line); }
  button[aria-current="true"] { border-color: var(--text); }
  b, small { grid-column: 1 / -1; }
  b { color: var(--link); font-weight: 650; overflow-wrap: anywhere; }
  .is, .when, small { color: var(--muted); font-size: var(--t-12); }
  .way { margin-inline-start: 4px; color: var(--text); font-weight: 400; white-space: nowrap; }
  .when { grid-area: 1 / 2; }
  .guilty { color: var(--danger); font-weight: 750; }
  .brief { display: flex; flex-wrap: wrap; }
  .brief button { display: flex; flex-wrap: wrap; align-items: center; padding-block: 3px; }
  .brief .when { display: none; }
  @media (pointer: coarse) { button { min-height: 44px; } }
</style>
