<!-- A slider over the captions of the player's clip. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { LabView } from "../../engine/model/api";
  import { cueText } from "./caption-cues";
  import type { Clip } from "./playback-pace";
  import type { ClipPlayer } from "./clip-player.svelte";

  // The clip becomes null just before this component is removed.
  let { lab, player, clip }: { lab: LabView; player: ClipPlayer; clip: Clip | null } = $props();

  const record = $derived(lab.recording?.record);
  const positions = $derived(
    clip ? [...new Set([clip.from, ...clip.cues.map(({ position }) => position), clip.to])] : [],
  );
  const ticks = $derived.by(() => {
    if (!clip) return [];
    const { cues, pace } = clip;
    return positions.map((position) => {
      const cue = cues.find((one) => one.position === position);
      const text = cue && record ? cueText(record, cue, pace) : "";
      return { position, text, isAction: !!cue?.actions.length };
    });
  });
  const last = $derived(ticks.length - 1);
  const index = $derived(
    Math.max(
      0,
      ticks.findLastIndex(({ position }) => position <= lab.position),
    ),
  );
  const valueText = $derived.by(() => {
    const caption = ticks[index]?.text;
    if (caption) return caption;
    if (index === 0) return t("lesson.clipStart");
    return index === last ? t("lesson.clipEnd") : undefined;
  });
</script>

<div class="scrubber" style:--ticks={ticks.length}>
  <input
    class="cover"
    type="range"
    min="0"
    max={last}
    value={index}
    data-scrubber
    aria-label={t("lesson.scrubber")}
    aria-valuetext={valueText}
    oninput={({ currentTarget }) => player.seek(ticks[currentTarget.valueAsNumber]?.position ?? 0)}
  />
  <div class="ticks" aria-hidden="true">
    {#each ticks as { position, isAction }, at (position)}
      <div class="tick" class:past={at <= index} class:now={at === index} class:action={isAction}>
        <i></i>
      </div>
    {/each}
  </div>
</div>

<style>
  .scrubber {
    position: relative;
    flex: 1;
    min-width: 0;
    max-width: calc(var(--ticks) * 4.5rem);
    height: 2.75rem;
    margin-inline: auto;
    container-type: inline-size;
  }

  /* The input takes the pointer and the keys. Its thumb is as wide as a tick, so that both line up. */
  input {
    z-index: 1;
    padding: 0;
    border: 0;
    opacity: 0;
    cursor: pointer;
    appearance: none;
    touch-action: pan-y;
  }

  input::-webkit-slider-thumb {
    width: calc(100cqw / var(--ticks));
    height: 2.75rem;
    appearance: none;
  }

  input::-moz-range-thumb {
    width: calc(100cqw / var(--ticks));
  }

  .ticks {
    display: flex;
    height: 100%;
    border-radius: var(--r-s);
    isolation: isolate;
  }

  input:focus-visible + .ticks {
    outline: 0.1875rem solid var(--ring);
  }

  .tick {
    position: relative;
    display: grid;
    flex: 1 1 0;
    grid-template: 2.75rem / minmax(0, 1fr);
    place-items: center;
    align-content: start;
    min-width: 0;
  }

  .tick + .tick::before {
    position: absolute;
    z-index: -1;
    grid-area: 1 / 1 / 2;
    top: calc(50% - 0.125rem);
    right: 50%;
    width: 100%;
    height: 0.25rem;
    background: var(--groove);
    content: "";
  }

  .tick.past::before {
    background: var(--line);
  }

  i {
    width: min(0.75rem, 80%);
    aspect-ratio: 1;
    border: 0.125rem solid var(--line);
    border-radius: 50%;
    background: var(--surface);
  }

  .past i {
    background: var(--line);
  }

  .action i {
    border-radius: 0.125rem;
  }

  .now i {
    width: 0.75rem;
    height: 1.375rem;
    border-color: var(--text);
    border-radius: 0.3125rem;
    background: var(--text);
    aspect-ratio: auto;
  }
</style>
