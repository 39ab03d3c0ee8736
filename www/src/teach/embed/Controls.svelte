<!-- The timeline and speed of an embed, and its keys, which include those of a presenter remote. -->
<script lang="ts">
  import { SPEEDS } from "../../engine/model/playback/playback-speed";
  import { formatSeconds } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import { Timeline } from "../../lab/timeline";

  type Props = {
    lab: LabWith<"player" | "edits" | "opener" | "queries">;
    keys: boolean;
  };
  let { lab, keys }: Props = $props();

  function onkeydown(event: KeyboardEvent): void {
    const { key, target, shiftKey: chapter } = event;
    const isIn = (selector: string): boolean =>
      target instanceof Element && target.closest(selector) !== null;
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    if (isIn("dialog, input, textarea, select, [role=menu]")) return;
    if (!keys && !isIn("[role=slider]")) return;
    if (["ArrowRight", "PageDown", "."].includes(key)) void lab.player.playStep({ chapter });
    else if (["ArrowLeft", "PageUp", ","].includes(key)) lab.player.stepBack({ chapter });
    else if (key === "Home") lab.player.toStart();
    else if (key === "End") lab.player.toEnd();
    else if (key === " " && !isIn("button:not([data-host]), a")) lab.player.toggle();
    else return;
    event.preventDefault();
  }
</script>

<svelte:window {onkeydown} />

<div class="controls">
  <div class="timeline"><Timeline {lab} compact /></div>
  <b>{formatSeconds(lab.picture?.at_us ?? 0)}</b>
  <select
    class="button quiet"
    aria-label={t("embed.speed")}
    value={lab.speed}
    onchange={(event) => lab.player.setSpeed(Number(event.currentTarget.value))}
  >
    {#each SPEEDS as speed (speed)}<option value={speed}>{speed}×</option>{/each}
  </select>
</div>

<style>
  .controls {
    display: flex;
    flex: none;
    align-items: center;
    padding-right: 0.375rem;
    background: var(--surface);
  }

  .timeline {
    flex: 1;
    min-width: 0;
  }

  b {
    font-size: 0.875rem;
    white-space: nowrap;
  }

  .controls select {
    padding: 0;
    appearance: none;
    text-align: center;
  }

  @media (width < 30em) {
    b {
      display: none;
    }
  }
</style>
