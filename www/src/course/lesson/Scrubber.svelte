<!-- A slider over the captions of the player's clip. -->
<script lang="ts">
  import { textOf } from "../../i18n/parts";
  import { t } from "../../i18n/t.svelte";
  import type { LabView } from "../../engine/model/api";
  import TickSlider from "../clips/TickSlider.svelte";
  import type { ClipPlayer } from "./clip-player.svelte";

  let { lab, player }: { lab: LabView; player: ClipPlayer } = $props();

  const ticks = $derived.by(() => {
    const { clip, captions } = player;
    // The clip becomes null just before this component is removed.
    if (!clip) return [];
    const positions = new Set([clip.from, ...captions.map(({ position }) => position), clip.to]);
    return [...positions].map((position) => {
      const caption = captions.find((one) => one.position === position);
      return { position, text: textOf(caption?.parts() ?? []), isAction: !!caption?.isAction };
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
