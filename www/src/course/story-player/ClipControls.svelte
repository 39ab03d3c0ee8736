<!-- Pause or Replay, and the scrubber, for the clip that leads to a story's screen. -->
<script lang="ts">
  import type { LabWith } from "../../engine/model/api";
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { IconName } from "../../ui/icons";
  import TickSlider from "../clips/TickSlider.svelte";
  import type { ScreenPlayer } from "./screen-player.svelte";
  import { plainTextOf } from "./screens";
  import StorySpeed from "./StorySpeed.svelte";

  let { lab, player }: { lab: LabWith<"player">; player: ScreenPlayer } = $props();

  const { captions } = $derived(player);
  const isPlayable = $derived(player.isWatching && !player.showsStills);
  const button = $derived.by((): { icon: IconName; name: string } => {
    if (lab.reducedMotion) return { icon: "restart", name: t("story.stills") };
    if (!isPlayable) return { icon: "restart", name: t("story.replay") };
    return lab.playing
      ? { icon: "pause", name: t("story.pause") }
      : { icon: "play", name: t("story.play") };
  });
  const valueText = $derived(plainTextOf(captions[player.beatIndex]?.() ?? [t("story.beats.end")]));

  function onclick(): void {
    if (!isPlayable) return player.replay();
    if (lab.playing) return lab.player.pause();
    lab.player.play();
  }
</script>

<!-- One element serves all states, so that it keeps the keyboard focus. -->
<button
  class="button quiet"
  aria-label={button.name}
  data-pause={isPlayable || undefined}
  {onclick}
>
  <Icon name={button.icon} size={16} /><span>{button.name}</span>
</button>
{#if captions.length > 0}
  <div class="slider">
    <TickSlider
      ticks={[...captions.map(() => ({})), { isAction: true }]}
      index={player.beatIndex}
      label={t("story.beats")}
      {valueText}
      onseek={(index) => player.showBeat(index)}
    />
  </div>
{/if}
{#if !lab.reducedMotion}<StorySpeed {lab} />{/if}

<style>
  button {
    flex: none;
  }

  span {
    min-width: 3em;
    text-align: start;
  }

  .slider {
    display: flex;
    flex: 0 1 10rem;
    min-width: 1.5rem;
  }

  @media (width < 64em), (height < 36em) {
    span {
      display: none;
    }
  }
</style>
