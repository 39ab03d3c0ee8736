<!-- A story's run beside that of its fix, on one clock. Both begin at their ends. A narrow window
  shows one at a time. -->
<script lang="ts">
  import { onMount, untrack } from "svelte";
  import { MediaQuery } from "svelte/reactivity";

  import type { LabView } from "../../engine/model/api";
  import { NO_PATH } from "../../engine/model/commands/selection-state.svelte";
  import type { Picture } from "../../engine/model/picture/picture";
  import { PairedPlayback } from "../../engine/model/reruns/paired-playback.svelte";
  import { type Side, SIDES } from "../../engine/model/reruns/paired-runs";
  import { formatSeconds } from "../../i18n/format";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import Stage from "../../stage/ensemble/Stage.svelte";
  import Icon from "../../ui/Icon.svelte";
  import Tabs from "../../ui/Tabs.svelte";
  import { hiddenParts, withChosenViolations, withoutDrawn } from "./calm-picture";
  import DrawingFrame from "./DrawingFrame.svelte";
  import type { FixComparison } from "./fix-comparison";
  import { labelOverlay } from "./host-labels";

  let { lab, comparison }: { lab: LabView; comparison: FixComparison } = $props();

  const TITLES = ["story.fix.without", "story.fix.with"] as const;

  const { pair, texts, lastScreens } = untrack(() => comparison);
  const { look } = texts[0];
  const hidden = hiddenParts(texts[0], undefined, false);
  const playback = untrack(() => new PairedPlayback(pair.length, lab.speed));
  playback.seek(pair.length);
  const wide = new MediaQuery("min-width: 60em");

  let chosen = $state<Side>(1);

  const beat = $derived(Math.floor(playback.progress));
  const tabs = $derived(TITLES.map((id) => ({ id, label: t(id) })));

  function calm(whole: Picture, side: Side): Picture {
    const picture = withoutDrawn(whole, lastScreens[side]);
    const flights = playback.atEnd ? [] : picture.flights;
    return { ...withChosenViolations(picture, look), flights };
  }

  /** The labels of a run's last screen may tell its outcome. */
  const overlays = texts.map(({ screens }, side) => ({
    atEnd: labelOverlay(lastScreens[side]?.labels),
    before: labelOverlay(screens.length > 1 ? screens[0]?.labels : lastScreens[side]?.labels),
  }));
  const overlayOf = (side: Side) => overlays[side]?.[playback.atEnd ? "atEnd" : "before"];

  onMount(() => () => playback.pause());
</script>

<div class="runs">
  {#each wide.current ? SIDES : [chosen] as side (side)}
    {const picture = $derived(pair.pictureAt(side, playback.progress, lab.reducedMotion))}
    <section class="flex-column" aria-label={t(TITLES[side])}>
      {#if wide.current}
        <h3>
          <span class="muted">{t(TITLES[side])}</span>
          <span class={[side === 0 ? "text-danger" : "text-ok", { pending: !playback.atEnd }]}>
            {lastScreens[side]?.[currentLanguage()].title}
          </span>
        </h3>
      {/if}
      <DrawingFrame
        isAlone={texts[0].sweepText?.look.hidesView ?? false}
        screen={lastScreens[side]}
        {picture}
        record={pair.runs[side].record}
      >
        <div class="picture">
          {#if picture}
            <div class="cover">
              <Stage
                picture={calm(picture, side)}
                overlay={overlayOf(side)}
                {hidden}
                selection={null}
                onselect={() => false}
                path={look.path === NO_PATH ? null : look.path}
                arrangement={look.arrangement}
                bugs={lab.bugs}
                reduced={lab.reducedMotion}
              />
            </div>
          {/if}
        </div>
      </DrawingFrame>
    </section>
  {/each}
</div>
<div class="controls">
  <button class="button" onclick={() => playback.toggle()}>
    <Icon name={playback.playing ? "pause" : "play"} size={12} />
    {t(playback.playing ? "timeline.pause" : "timeline.play")}
  </button>
  {#if wide.current}
    <input
      type="range"
      max={pair.length}
      value={beat}
      aria-label={t("why.without.beats")}
      aria-valuetext={formatSeconds(pair.timeAt(beat))}
      oninput={({ currentTarget }) => playback.seek(currentTarget.valueAsNumber)}
    />
    <b>{formatSeconds(pair.timeAt(playback.progress), 1)}</b>
  {:else}
    <Tabs
      label={t("story.fix.runs")}
      {tabs}
      selected={TITLES[chosen]}
      onselect={(id) => (chosen = id === TITLES[0] ? 0 : 1)}
      variant="segment"
    />
  {/if}
</div>

<style>
  .runs {
    display: flex;
    flex: 1;
    min-height: 0;
  }

  section {
    flex: 1;
    min-width: 0;
  }

  section + section {
    border-left: 1px solid var(--hair);
  }

  h3 {
    display: flex;
    justify-content: center;
    gap: 0.75rem;
    padding-top: 0.25rem;
    font-size: var(--t-16);
  }

  .pending {
    visibility: hidden;
  }

  .picture {
    position: relative;
    flex: 1;
    overflow: clip;
  }

  .controls {
    display: flex;
    align-items: center;
    align-self: center;
    justify-content: center;
    gap: 0.75rem;
    width: min(100% - 1.75rem, 40rem);
  }

  input {
    flex: 1;
    width: 0;
    height: var(--control);
    accent-color: var(--text);
  }

  b {
    min-width: 3.5em;
    text-align: end;
  }
</style>
