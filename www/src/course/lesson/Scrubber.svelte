<!-- A slider over the captions of the player's clip. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { LabView } from "../../engine/model/api";
  import TickSlider from "../clips/TickSlider.svelte";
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

<TickSlider
  {ticks}
  {index}
  label={t("lesson.scrubber")}
  {valueText}
  onseek={(at) => player.seek(ticks[at]?.position ?? 0)}
/>
