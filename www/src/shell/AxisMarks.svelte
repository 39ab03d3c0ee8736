<!-- The marks over the time axis. Each leads to its moment; where several lie on one place they are one button, which opens a
     list. With the keys they are one stop, and the arrows go from mark to mark. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { LabApi, MarkAt } from "../model/api";
  import { called } from "../model/hosts";
  import { timeText } from "../panes/words";
  import { markName, MARKS, RANK, signsOf } from "./axis-marks";

  let { lab, share, place, known }: {
    lab: LabApi;
    /** The last step whose marks keep their places: somebody aims at one of them. Later ones join them. */
    known: number;
    /** Where a story time lies on the axis: as a share of it, and as a length. */
    share: (story: number) => number; place: (story: number) => string;
  } = $props();

  /** Pixels from one mark to the next, for a pointer and for a finger. */
  const APART = window.matchMedia("(pointer: coarse)").matches ? 40 : 24;
  let width = $state(0);
  let reached = $state(0);
  let opened = $state.raw<{ all: MarkAt[]; x: number; y: number } | null>(null);

  type Group = { top: MarkAt; at: number; all: MarkAt[] };
  const groups = $derived.by((): Group[] => {
    const made: Group[] = [];
    const gap = APART / Math.max(APART, width - 24);
    const rank = ({ mark, position }: MarkAt): number => RANK.indexOf(mark) + (position > known ? RANK.length : 0);
    for (const one of [...lab.marks].sort((a, b) => rank(a) - rank(b))) {
      const at = share(one.story);
      const near = made.find((group) => Math.abs(group.at - at) < gap);
      if (near) near.all.push(one);
      else made.push({ top: one, at, all: [one] });
    }
    for (const { all } of made) all.sort((a, b) => a.position - b.position);
    return made.sort((a, b) => a.top.position - b.top.position);
  });

  // The same from one step to the next, though the picture is another one each frame.
  const servers = $derived(lab.picture?.servers ?? []);
  const clients = $derived(lab.picture?.clients ?? []);
  const nameOf = (mark: MarkAt): string => {
    const host = (one: string): string => clients.find((client) => client.host === one)?.name.toUpperCase() ?? called(one, servers);
    return t("stage.mark.at", { what: markName(mark, host), time: timeText(mark.frame?.at_us ?? 0) });
  };
  const groupName = ({ top, all }: Group): string =>
    all.length === 1 ? nameOf(top) : t("stage.mark.more", { what: nameOf(top), count: all.length - 1 });

  const goTo = ({ position }: MarkAt): void => {
    lab.pause();
    lab.seekPosition(position);
  };
  const choose = (event: MouseEvent, { top, all }: Group): void => {
    const button = event.currentTarget as HTMLElement;
    if (all.length === 1) {
      goTo(top);
      // Who pointed at it goes on with the arrows from there.
      if (event.detail > 0) button.closest(".scrubber")?.querySelector<HTMLElement>("[type=range]")?.focus();
      return;
    }
    const box = button.getBoundingClientRect();
    opened = { all, x: box.x + box.width / 2, y: box.y };
  };

  const stepOf = (event: KeyboardEvent, back: string, on: string): number =>
    event.shiftKey ? 0 : event.key === on ? 1 : event.key === back ? -1 : 0;
  /** To the next of some buttons, in a circle. */
  const walk = (event: KeyboardEvent, step: number): void => {
    if (step === 0) return;
    event.preventDefault();
    event.stopPropagation();
    const all = [...(event.currentTarget as HTMLElement).querySelectorAll("button")];
    all[(all.findIndex((one) => one === document.activeElement) + step + all.length) % all.length]?.focus();
  };
  /** Over everything; the browser closes it, and gives the focus back. */
  const open = (list: HTMLElement): void => {
    list.showPopover();
    const { width, height } = list.getBoundingClientRect();
    const { x, y } = opened ?? { x: 0, y: 0 };
    list.style.left = `${Math.max(8, Math.min(x - width / 2, window.innerWidth - width - 8))}px`;
    list.style.top = `${Math.max(8, y - height - 8)}px`;
    list.querySelector("button")?.focus();
  };
</script>

<div
  class="marks" role="toolbar" aria-label={t("stage.marks")} tabindex="-1" bind:clientWidth={width}
  onkeydown={(event) => walk(event, stepOf(event, "ArrowLeft", "ArrowRight"))}
>
  {#each groups as group, i (i)}
    {@const { mark, story } = group.top}
    {@const signs = signsOf(group.all.map((one) => one.mark), mark)}
    <button
      type="button" class="mark" class:several={group.all.length > signs.length} style:inset-inline-start={place(story)} data-about="" data-mark={mark}
      tabindex={i === Math.min(reached, groups.length - 1) ? 0 : -1} aria-label={groupName(group)}
      aria-haspopup={group.all.length > 1 ? "menu" : undefined}
      onfocus={() => { reached = i; }} onclick={(event) => choose(event, group)}
    >
      {#each signs as sign (sign)}
        <svg class={sign} viewBox="0 0 20 20" aria-hidden="true" focusable="false"><path d={MARKS[sign]} /></svg>
      {/each}
    </button>
  {/each}
</div>

{#if opened}
  <div class="list" popover="auto" ontoggle={(event) => { if (event.newState === "closed") opened = null; }} {@attach open}>
    <div class="menu" role="menu" tabindex="-1" aria-label={t("stage.marks")} onkeydown={(event) => walk(event, stepOf(event, "ArrowUp", "ArrowDown"))}>
      {#each opened.all as one (one.position)}
        <button type="button" role="menuitem" onclick={(event) => { goTo(one); event.currentTarget.closest<HTMLElement>(".list")?.hidePopover(); }}>
          <svg viewBox="0 0 20 20" aria-hidden="true" focusable="false"><path d={MARKS[one.mark]} /></svg>{nameOf(one)}
        </button>
      {/each}
    </div>
  </div>
{/if}

<style>
  .marks {
    position: relative;
  }

  .mark {
    position: absolute;
    display: flex;
    align-items: center;
    justify-content: center;
    min-width: 24px;
    height: 24px;
    padding: 0;
    border: 0;
    border-radius: var(--r-s);
    background: none;
    color: var(--text);
    transform: translateX(-50%);
    cursor: pointer;
  }

  .mark:hover {
    background: var(--raised);
  }

  svg {
    flex: none;
    width: 1rem;
    height: 1rem;
    fill: none;
    stroke: currentcolor;
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .mark svg:not(:only-child) {
    width: 0.875rem;
    height: 0.875rem;
    margin-inline: 0.5px;
  }

  /* More lie under it. */
  .several::before {
    content: "";
    position: absolute;
    bottom: 0;
    width: 12px;
    height: 2px;
    border-radius: 1px;
    background: currentcolor;
  }

  .elected,
  .committed,
  .established {
    color: var(--ok);
  }

  .crashed,
  .broken,
  .halted {
    color: var(--danger);
  }

  .list {
    inset: auto;
    margin: 0;
    padding: 0 0 6px;
    border: 0;
    background: none;
    color: inherit;
  }

  .list .menu {
    max-height: min(22rem, 60dvh);
    overflow: auto;
  }

  @media (pointer: coarse) {
    .mark::after {
      content: "";
      position: absolute;
      inset: -10px -8px;
    }

    .menu button {
      min-height: 44px;
    }
  }
</style>
