<!-- A plain track with a notch at each border, which is named by its step or its value. -->
<script lang="ts">
  import type { SweepResult } from "../../engine/types";
  import type { Scene } from "../../i18n/caption";
  import { rem } from "../../ui/measure";
  import { placeStepLabels, type StepScale } from "./moment-layout";
  import StepLabels from "./StepLabels.svelte";
  import { borderText, valueText } from "./wording";

  type Props = {
    scene: Scene;
    result: SweepResult;
    /** The points at which the outcome changes. */
    borders: readonly number[];
    scale: StepScale;
  };
  let { scene, result, borders, scale }: Props = $props();

  const labels = $derived.by(() => {
    const wanted = borders.map((point) => ({
      x: scale.edgeOf(point),
      text: borderText(scene, result, point),
      isBorder: true,
    }));
    if (result.unit) wanted.push({ x: 0, text: valueText(result, 0), isBorder: false });
    return placeStepLabels(wanted, scale.edgeOf(result.points.length));
  });
</script>

<div class="rail">
  {#each borders as point (point)}<i style:left={rem(scale.edgeOf(point))}></i>{/each}
</div>
<StepLabels {labels} />

<style>
  .rail {
    position: relative;
    height: 1.75rem;
    margin-top: var(--strip-gap);
  }

  .rail::before {
    position: absolute;
    inset: 0.625rem 0;
    border-radius: 0.25rem;
    background: var(--peg);
    content: "";
  }

  i {
    position: absolute;
    top: calc(-1 * var(--strip-gap));
    bottom: 0;
    border-left: 0.125rem solid var(--text);
    translate: -50%;
  }
</style>
