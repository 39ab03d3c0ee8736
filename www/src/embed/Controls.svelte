<!-- Time in one row, and the keys for it: those of the lab, and those of a presenter's clicker. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { timeText } from "../panes/words";
  import Icon from "../shell/Icon.svelte";

  let { lab, keys }: { lab: LabApi; keys: boolean } = $props();

  const SPEEDS = [0.25, 0.5, 1, 2, 4];
  /** Marks lie on so many places of the axis. */
  const PLACES = 48;

  const whole = $derived(Math.max(1, lab.duration));
  const time = $derived(timeText(lab.picture?.at_us ?? 0));
  const marks = $derived(new Set(lab.marks.map(({ story }) => Math.round((story / whole) * PLACES) / PLACES)));
  const place = (share: number): string => `calc(10px + (100% - 20px) * ${share})`;

  const onkeydown = (event: KeyboardEvent): void => {
    const { key, target, shiftKey: chapter } = event;
    const isIn = (what: string): boolean => target instanceof Element && target.closest(what) !== null;
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    if (isIn("dialog, select, [role=menu]") || !(keys || isIn("[type=range]"))) return;
    if (["ArrowRight", "PageDown", "."].includes(key)) void lab.stepForward({ chapter });
    else if (["ArrowLeft", "PageUp", ","].includes(key)) lab.stepBack({ chapter });
    else if (key === "Home") lab.toStart();
    else if (key === "End") lab.toEnd();
    else if (key === " " && !isIn("button:not([data-host]), a")) lab.toggle();
    else return;
    event.preventDefault();
  };
</script>

<svelte:window {onkeydown} />

<section aria-label={t("time.title")}>
  <button class="button" aria-label={t("time.back")} onclick={() => lab.stepBack()}><Icon name="back" /></button>
  <button class="button primary" aria-label={t(lab.playing ? "time.pause" : "time.play")} onclick={() => lab.toggle()}>
    <Icon name={lab.playing ? "pause" : "play"} size={20} />
  </button>
  <button class="button" aria-label={t("time.forward")} onclick={() => lab.stepForward()}><Icon name="forward" /></button>
  <div class="axis">
    <span class="past" style:width={place(lab.storyNow / whole)}></span>
    {#each marks as share (share)}<span class="mark" style:left={place(share)}></span>{/each}
    <span class="thumb" style:left={place(lab.storyNow / whole)}></span>
    <input
      type="range" min="0" max={whole} step="any" value={lab.storyNow} aria-label={t("time.axis")} aria-valuetext={time}
      oninput={(event) => { lab.pause(); lab.seekStory(Number(event.currentTarget.value)); }}
    />
  </div>
  <b>{time}</b>
  <select class="button" aria-label={t("time.speed")} value={lab.speed} onchange={(event) => lab.setSpeed(Number(event.currentTarget.value))}>
    {#each SPEEDS as speed (speed)}<option value={speed}>{t("time.story", { speed })}</option>{/each}
  </select>
</section>

<style>
  section { display: flex; grid-column: 1 / -1; align-items: center; gap: 10px; }
  .button { flex: none; width: 40px; height: 38px; padding: 0; border-radius: var(--r-m); }
  .primary { width: 56px; }
  select.button { width: 3.25rem; appearance: none; text-align: center; }
  b { min-width: 3.75rem; font-size: var(--t-14); text-align: end; white-space: nowrap; }

  .axis { position: relative; flex: 1; height: 12px; border-radius: 6px; outline: 1px solid transparent; background: var(--groove); }
  .axis > * { position: absolute; }
  .past { height: 100%; border-radius: 6px; background: var(--line); opacity: 0.6; }
  .mark, .thumb { top: 50%; transform: translate(-50%, -50%); }
  .mark { width: 10px; height: 10px; border: 2px solid var(--text); border-radius: 50%; background: var(--surface); }
  .thumb { width: 20px; height: 30px; border: solid var(--ink-btn); border-width: 8px 9px; border-radius: 7px; background: var(--ink-btn-text) padding-box; }
  input { inset: -14px 0; width: 100%; height: 40px; opacity: 0; cursor: pointer; touch-action: pan-y; }
  .axis:has(:focus-visible) .thumb { outline: 3px solid var(--ring); outline-offset: 2px; }

  @media (width < 30em) {
    section { gap: 5px; }
    .button { width: 34px; min-width: 0; height: 34px; min-height: 0; }
    .primary, select.button { width: 42px; }
    b, select.button { min-width: 0; font-size: var(--t-12); }
    .mark { display: none; }
  }
</style>
