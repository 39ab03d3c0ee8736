<!-- The deadlines that are running out, as bars on one time axis. -->
<script lang="ts">
  import type { Picture } from "../../engine/model/picture/picture";
  import { notableDeadlines } from "../../engine/model/picture/timer-deadlines";
  import { describeDeadlines } from "../../stage/ensemble/panels/content";
  import { deadlineBars } from "../../stage/ensemble/panels/draw";
  import Figure from "./Figure.svelte";

  /** While the run plays, the times change too quickly for a screen reader. */
  type Props = { picture: Picture; width: number; height: number; isPlaying: boolean };
  let { picture, width, height, isPlaying }: Props = $props();

  const piece = $derived(
    deadlineBars(notableDeadlines(picture), picture.at_us, picture, { width, height }),
  );
</script>

{#if piece}<Figure {piece} text={isPlaying ? "" : describeDeadlines(picture).join(" ")} />{/if}
