<script lang="ts">
  // Play, step, scrub, branches: where the cursor is, and how to move it.
  import type { View } from "../diagram/view";
  import { currentLanguage, t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import Icon from "./Icon.svelte";
  import Scrubber from "./Scrubber.svelte";
  import { pressing } from "./touch";

  let { lab, diagram = $bindable() }: { lab: LabApi; diagram: View } = $props();

  const SPEEDS = [0.25, 0.5, 1, 2, 4];

  const numbers = $derived(
    new Intl.NumberFormat(currentLanguage(), { minimumFractionDigits: 3, maximumFractionDigits: 3 }),
  );
  const at_us = $derived(lab.picture?.at_us ?? 0);
  const seconds = $derived(numbers.format(at_us / 1_000_000));
  const lane = $derived(lab.lanes.find(({ current }) => current));
  /** Who is at the end already wants to get on. */
  const toEnd = (): void => {
    if (lab.storyNow < lab.duration) lab.toEnd();
    else void lab.stepForward({ chapter: true });
  };
</script>

<section class="time" aria-label={t("time.title")}>
  <div class="buttons">
    <button class="button turn edge" aria-label={t("time.start")} onclick={() => lab.toStart()}>
      <Icon name="start" />
    </button>
    <button class="button turn" aria-label={t("time.back")} title={t("time.back.what")} {@attach pressing((chapter) => lab.stepBack({ chapter }))}>
      <Icon name="back" />
    </button>
    <button
      class="button primary play"
      aria-label={lab.playing ? t("time.pause") : t("time.play")}
      onclick={() => lab.toggle()}
    >
      <Icon name={lab.playing ? "pause" : "play"} size={20} />
    </button>
    <button class="button turn" aria-label={t("time.forward")} title={t("time.forward.what")} {@attach pressing((chapter) => lab.stepForward({ chapter }))}>
      <Icon name="forward" />
    </button>
    <button class="button turn edge" aria-label={t("time.end")} title={t("time.end.what")} onclick={toEnd}>
      <Icon name="end" />
    </button>
  </div>
  <Scrubber {lab} {seconds} bind:diagram />
  <div class="side">
    <p class="clock">
      <b data-at-us={at_us}>{t("time.seconds", { seconds })}</b>
      <span class="muted">{lab.working ? t("time.working") : t("time.position", { now: lab.cursor.position, all: lane?.seen ?? 0 })}</span>
      <span class="aside" role="status">{lab.working ? t("time.working") : ""}</span>
    </p>
    <div class="more">
      <label class="speed">
        <span class="aside">{t("time.speed")}</span>
        <select
          class="button"
          onchange={(event) => lab.setSpeed(Number(event.currentTarget.value))}
        >
          {#each SPEEDS as speed (speed)}
            <option value={speed} selected={speed === lab.speed}>{t("time.story", { speed })}</option>
          {/each}
        </select>
      </label>
      <button
        class="button"
        aria-label={t("time.undo")}
        aria-disabled={!lab.canUndo}
        title={lab.canUndo ? t("time.undo") : t("none.undo")}
        onclick={() => { if (lab.canUndo) void lab.undo(); }}
      ><Icon name="undo" /></button>
      <button
        class="button"
        aria-label={t("time.redo")}
        aria-disabled={!lab.canRedo}
        title={lab.canRedo ? t("time.redo") : t("none.redo")}
        onclick={() => { if (lab.canRedo) void lab.redo(); }}
      ><Icon name="redo" /></button>
    </div>
  </div>
</section>

<style>
  .time {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: 22px;
    height: 100%;
    padding: 8px 22px;
    border-top: 1px solid var(--hair);
    background: var(--surface);
  }

  .buttons {
    display: flex;
    align-items: center;
    gap: 10px;
  }

  .turn {
    width: 40px;
    height: 40px;
    padding: 0;
    border-radius: var(--r-m);
  }

  .play {
    width: 60px;
    height: 52px;
    border-radius: var(--r-l);
  }

  /* As wide as the clock of a long run: its buttons never move. */
  .side {
    display: grid;
    gap: 8px;
    width: 16rem;
    font-size: var(--t-14);
  }

  .clock {
    display: flex;
    gap: 8px;
    white-space: nowrap;
  }

  .clock .muted {
    align-self: center;
    font-size: var(--t-12);
  }

  .more {
    display: flex;
    gap: 8px;
  }

  .speed {
    position: relative;
  }

  .speed select {
    appearance: none;
    padding-inline: 12px 28px;
  }

  /* There is more to choose from. */
  .speed::after {
    content: "";
    position: absolute;
    inset: calc(50% - 5px) 13px auto auto;
    width: 6px;
    height: 6px;
    border: solid currentcolor;
    border-width: 0 1.75px 1.75px 0;
    transform: rotate(45deg);
    pointer-events: none;
  }

  @media (width < 68.75em) {
    .time {
      gap: 14px;
      padding: 8px 14px;
    }

    .side {
      width: 15rem;
    }
  }

  @media (width < 45em) {
    .time {
      display: flex;
      flex-wrap: wrap;
      gap: 4px 10px;
      padding: 2px 12px 8px;
    }

    .time > :global(.scrubber) {
      flex: 1 1 60%;
      order: -2;
    }

    .buttons {
      display: grid;
      flex: 1;
      grid-template-columns: 1fr 1.4fr 1fr;
      gap: 6px;
    }

    .turn,
    .play {
      width: auto;
      height: 46px;
    }

    .side {
      display: contents;
    }

    .clock {
      order: -1;
      min-width: 5.5rem;
      align-self: center;
      justify-content: end;
    }

    .clock .muted,
    .edge {
      display: none;
    }

    .more {
      gap: 6px;
    }

    .more .button {
      height: 46px;
      padding: 0 8px;
    }

    .speed::after {
      display: none;
    }
  }

  /* A phone on its side. */
  @media (width >= 45em) and (height < 32.5em) {
    .time {
      padding-block: 0 4px;
    }

    .play {
      height: 44px;
    }
  }
</style>
