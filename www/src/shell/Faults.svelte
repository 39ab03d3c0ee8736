<script lang="ts">
  // The bar of faults under the stage.
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { type ActId, ACT_ICONS, hasTarget, isHarmed, nameOf, possible, type Tool, TOOLS } from "./acts";
  import Icon from "./Icon.svelte";
  import type { Palette } from "./palette.svelte";

  let { lab, palette, onwrite }: { lab: LabApi; palette: Palette; onwrite: () => void } = $props();

  /** What an act would be done to at once, by name; of a cut, its first end. */
  const targetOf = (act: ActId): string => {
    const { picture, selection } = lab;
    if (!picture || !selection || act === "wall") return "";
    if (act === "cut" && selection.kind === "server" && palette.tool !== "cut" && picture.servers.length > 1) {
      return nameOf(selection, picture);
    }
    return "doing" in possible(act, selection, picture) ? nameOf(selection, picture) : "";
  };
  /** Why a tool has nothing to work on, in words; null if it has. */
  const hindrance = (tool: Tool): string | null => {
    const { picture, selection, playing } = lab;
    // While it plays, the next message comes soon.
    const soon = playing && !["crash", "start", "cut", "wall", "release"].includes(tool);
    if (!picture || soon || hasTarget(tool, picture) || "doing" in possible(tool, selection, picture)) return null;
    return t(`none.${tool}`);
  };
  const anyCut = $derived(lab.picture !== null && isHarmed(lab.picture));
  const faults = $derived(lab.picture?.faults);
  const writes = $derived(!lab.picture?.servers.some(({ paxos }) => paxos));
  const more = $derived(TOOLS.length + (writes ? 2 : 1));
  const take = (tool: Tool): void => {
    if (hindrance(tool) === null) palette.take(tool);
  };

  /** The bar is one stop for Tab; within it the arrows go on, for whoever came by keys. */
  let stop = $state(0);
  let walks = false;
  const arrive = ({ target, currentTarget }: FocusEvent): void => {
    const buttons = [...(currentTarget as HTMLElement).querySelectorAll("button")];
    stop = Math.max(0, buttons.indexOf(target as HTMLButtonElement));
    walks = (target as HTMLElement).matches(":focus-visible");
  };
  const walk = (event: KeyboardEvent): void => {
    const step = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? -1 : 0;
    if (step === 0 || event.shiftKey || !walks) return;
    event.preventDefault();
    event.stopPropagation();
    const buttons = [...(event.currentTarget as HTMLElement).querySelectorAll("button")];
    buttons[(stop + step + buttons.length) % buttons.length]?.focus();
  };
</script>

<div class="faults" role="toolbar" aria-label={t("faults.title")} tabindex="-1" onfocusin={arrive} onkeydown={walk}>
  {#each TOOLS as act, index (act)}
    {@const why = hindrance(act)}
    {@const target = targetOf(act)}
    <button
      class="button"
      data-act={act}
      tabindex={index === stop ? 0 : -1}
      aria-pressed={palette.tool === act}
      aria-disabled={why !== null}
      title={why ?? t(`act.${act}.what`)}
      onclick={() => take(act)}
    >
      <Icon name={ACT_ICONS[act]} size={16} />{t(act === "deliver" ? "faults.deliver" : `act.${act}`)}
      {#if target}<b class="target">{target}</b>{/if}
    </button>
  {/each}
  <button
    class="button"
    data-act="healAll"
    tabindex={stop === TOOLS.length ? 0 : -1}
    aria-disabled={!anyCut}
    title={anyCut ? t("act.healAll.what") : t("none.heal")}
    onclick={() => { if (anyCut) palette.healAll(); }}
  >
    <Icon name="heal" size={16} />{t("act.healAll")}
  </button>
  {#if writes}
    <button class="button" data-act="write" tabindex={stop === TOOLS.length + 1 ? 0 : -1} title={t("act.write.what")} onclick={onwrite}>
      <Icon name="write" size={16} />{t("act.write")}
    </button>
  {/if}
  <button class="button" data-act="more" tabindex={stop >= more ? 0 : -1} aria-haspopup="dialog" title={t("act.more.what")} onclick={() => palette.take("more")}>
    <Icon name="more" size={16} />{t("faults.more")}
  </button>
  {#if faults}
    <p class="bears" class:lost={!faults.quorum} title={t("faults.bears.what")}>
      <b>{t("faults.away", { count: faults.away.length })}</b>
      {faults.quorum ? t("faults.tolerated", { count: faults.tolerated }) : t("faults.noQuorum")}
    </p>
  {/if}
</div>
{#if palette.showsAll}
  {#await import("../faults") then { FaultsDialog }}<FaultsDialog {lab} {palette} />{/await}
{/if}

<style>
  .faults {
    display: flex;
    gap: 6px;
    padding: 4px 4px 6px;
  }

  .faults .button {
    position: relative;
    gap: 4px;
    padding-inline: 7px;
  }

  /* As wide as its longest words, so that no button moves. */
  .bears {
    display: grid;
    flex: none;
    align-content: center;
    min-width: 4.5rem;
    margin-inline-start: auto;
    font-size: var(--t-12);
    line-height: 1.3;
    text-align: end;
    white-space: nowrap;
  }

  .lost {
    color: var(--danger);
  }

  /* On the edge, so that it covers no word and no button moves when one selects something. */
  .target {
    position: absolute;
    inset: auto -5px -10px auto;
    padding: 0 5px;
    border-radius: var(--r-s);
    background: var(--text);
    color: var(--surface);
    font-size: var(--t-12);
    line-height: 1.4;
  }

  /* All of them are always to be seen: where they do not fit beside each other, the words go under the signs. */
  @container (width < 66em) {
    .faults {
      flex-wrap: wrap;
      gap: 6px 4px;
      padding-top: 9px;
    }

    .faults .button {
      flex: 1 1 auto;
      flex-direction: column;
      gap: 3px;
      min-width: 0;
      min-height: 44px;
      padding: 4px 2px;
      font-size: var(--t-12);
    }

    /* Above the sign. */
    .target {
      inset: -13px -3px auto auto;
    }
  }

  @container (width < 41em) {
    /* Six, and below them five and the count. */
    .faults {
      gap: 12px 4px;
      padding: 6px 8px 8px;
    }

    .faults .button {
      flex: 1 0 auto;
      min-width: 44px;
    }

    .faults .button:nth-child(-n + 6) {
      min-width: 14%;
    }
  }
</style>
