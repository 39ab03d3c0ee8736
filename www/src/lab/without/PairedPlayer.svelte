<!-- The original run and the run without a cause, with one set of playback controls. -->
<script lang="ts">
  import { onMount, type Snippet, untrack } from "svelte";

  import type { LabView } from "../../engine/model/api";
  import { PairedPlayback } from "../../engine/model/reruns/paired-playback.svelte";
  import { type PairedRuns, SIDES } from "../../engine/model/reruns/paired-runs";
  import { formatSeconds } from "../../i18n/format";
  import type { Comparison } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import type { Level } from "../../stage/ensemble/detail-levels";
  import Icon from "../../ui/Icon.svelte";
  import { outcomeOf } from "./outcome";
  import RunPane from "./RunPane.svelte";

  type Props = {
    lab: LabView;
    pair: PairedRuns;
    /** The name of the second run. */
    name: string;
    /** The harm's measurement in the second run. */
    comparison: Comparison | null;
    level: Level;
    /** The buttons that leave the player. */
    children: Snippet;
  };
  let { lab, pair, name, comparison, level, children }: Props = $props();

  const playback = untrack(() => new PairedPlayback(pair.length, lab.speed));
  const KEYS: Record<string, (() => void) | undefined> = {
    " ": () => playback.toggle(),
    ArrowLeft: () => playback.stepBack(),
    PageUp: () => playback.stepBack(),
    ArrowRight: () => playback.stepForward(),
    PageDown: () => playback.stepForward(),
    Home: () => playback.seek(0),
    End: () => playback.seek(pair.length),
  };

  let playButton: HTMLButtonElement;

  const { progress, playing } = $derived(playback);
  const beat = $derived(Math.floor(progress));
  const toggle = $derived.by(() => {
    if (playing) return { icon: "pause", label: t("timeline.pause") } as const;
    if (playback.atEnd) return { icon: "restart", label: t("why.without.replay") } as const;
    return { icon: "play", label: t("timeline.play") } as const;
  });

  function onkeydown(event: KeyboardEvent): void {
    const command = KEYS[event.key];
    if (!command || event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.key === " " && event.target instanceof HTMLButtonElement) return;
    event.preventDefault();
    command();
  }

  onMount(() => {
    playButton.focus({ preventScroll: true });
    if (!lab.reducedMotion) playback.play();
    return () => playback.pause();
  });
</script>

<svelte:window {onkeydown} />

<div class="runs">
  {#each SIDES as side (side)}
    {const title = $derived(side === 0 ? t("why.without.original") : name)}
    {const outcome = $derived(outcomeOf(pair, side, comparison))}
    <RunPane {lab} {pair} {side} {title} {outcome} {progress} {playing} {level} />
  {/each}
</div>
<div class="controls">
  <div class="playback">
    <button
      class="button quiet icon"
      aria-label={t("timeline.back")}
      onclick={() => playback.stepBack()}
    >
      <Icon name="back" />
    </button>
    <button
      bind:this={playButton}
      class="button primary icon"
      aria-label={toggle.label}
      title={toggle.label}
      onclick={() => playback.toggle()}
    >
      <Icon name={toggle.icon} />
    </button>
    <button
      class="button quiet icon"
      aria-label={t("timeline.forward")}
      onclick={() => playback.stepForward()}
    >
      <Icon name="forward" />
    </button>
    <input
      type="range"
      max={pair.length}
      value={beat}
      aria-label={t("why.without.beats")}
      aria-valuetext={formatSeconds(pair.timeAt(beat))}
      oninput={({ currentTarget }) => playback.seek(currentTarget.valueAsNumber)}
    />
    <b>{formatSeconds(pair.timeAt(progress))}</b>
  </div>
  <div class="exits">{@render children()}</div>
</div>

<style>
  /* Each pane takes three rows, so that both stages have the same size. */
  .runs {
    display: grid;
    flex: 1;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    grid-template-rows: auto minmax(11rem, 1fr) auto;
    column-gap: 0.75rem;
  }

  .controls,
  .playback,
  .exits {
    display: flex;
    align-items: center;
    gap: 0.5rem;
  }

  .controls {
    position: sticky;
    bottom: 0;
    flex-wrap: wrap;
    justify-content: center;
    column-gap: 1.5rem;
    padding-block: 0.625rem 0.25rem;
    background: var(--surface);
  }

  .playback {
    flex: 1 1 18rem;
  }

  input {
    flex: 1;
    width: 0;
    height: var(--control);
    accent-color: var(--text);
  }

  b {
    min-width: 3.75em;
    text-align: end;
  }

  @media (orientation: portrait) {
    .runs {
      grid-template-rows: repeat(2, auto minmax(11rem, 1fr) auto);
    }

    .controls {
      padding-top: 0;
    }
  }
</style>
