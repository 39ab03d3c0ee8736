<!-- Shows a sweep over moments or values, or why there is none. It fills its parent. -->
<script lang="ts">
  import type { LabView } from "../../engine/model/api";
  import type { Sweep } from "../../engine/model/reruns/sweep.svelte";
  import type { Scene } from "../../i18n/caption";
  import { t } from "../../i18n/t.svelte";
  import type { StagePart } from "../../stage/ensemble/detail-levels";
  import Icon from "../../ui/Icon.svelte";
  import { measure, UNMEASURED } from "../../ui/measure";
  import EveryMoment from "./EveryMoment.svelte";
  import EveryValue from "./EveryValue.svelte";
  import SweepControls from "./SweepControls.svelte";

  type Props = {
    lab: LabView;
    sweep: Sweep;
    scene: Scene;
    mode: "moments" | "values";
    hidden: readonly StagePart[];
    onwatch: () => void;
    onclose: () => void;
  };
  let { lab, sweep, scene, mode, hidden, onwatch, onclose }: Props = $props();

  const NARROW_WIDTH = 760;
  const LOW_HEIGHT = 580;

  let size = $state.raw(UNMEASURED);

  const { result } = $derived(sweep);
  const isNarrow = $derived(size.width < NARROW_WIDTH);
  const isLow = $derived(size.height < LOW_HEIGHT);
</script>

<div
  class={["sweep flex-column", { narrow: isNarrow }]}
  data-sweep={sweep.status}
  {@attach measure((measured) => (size = measured))}
>
  {#if sweep.isChoosing}
    <div class="choosing flex-column">
      <p role="status">{t(`whatIf.${mode}.choosing`)}</p>
      <button class="button" onclick={() => sweep.stopChoosing()}>
        {t("whatIf.stopChoosing")}
      </button>
    </div>
  {:else if result}
    {#snippet controls()}
      <SweepControls {sweep} {result} {scene}>
        {#snippet buttons()}
          {#if !isNarrow}
            <button class="button" onclick={onclose}>{t("dialog.close")}</button>
          {/if}
          <button class="button primary" disabled={!sweep.hasPoints} onclick={onwatch}>
            <Icon name="play" size={12} />{t("whatIf.watch")}
          </button>
        {/snippet}
      </SweepControls>
    {/snippet}
    {#if result.unit}
      <EveryValue {sweep} {result} {scene} {isNarrow} {controls} />
    {:else}
      <EveryMoment {lab} {sweep} {result} {scene} {hidden} {isNarrow} {isLow} {controls} />
    {/if}
  {:else if sweep.error !== null}
    <p class="text-danger" role="alert">{t("whatIf.failed", { error: sweep.error })}</p>
  {:else}
    <p role="status">{t(sweep.status === "done" ? `whatIf.${mode}.none` : "whatIf.preparing")}</p>
  {/if}
</div>

<style>
  .sweep {
    --inset: 1.25rem;
    position: relative;
    flex: 1;
    height: 100%;
    overflow: hidden auto;
  }

  .narrow {
    --inset: 0.5rem;
  }

  .choosing {
    align-items: center;
    margin: auto;
  }

  p {
    max-width: 32rem;
    margin: auto;
    padding: 1rem;
    font-size: var(--t-18);
    text-align: center;
  }
</style>
