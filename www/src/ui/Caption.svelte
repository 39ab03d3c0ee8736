<script lang="ts">
  // The current step's caption, with a note on skipped idle time or stopped playback.
  import type { Snippet } from "svelte";

  import { captionOf } from "../i18n/caption";
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { createSkipNotice } from "./idle-skip";

  /** `children` are controls at the right end, such as Undo. */
  let { lab, children }: { lab: LabApi; children?: Snippet } = $props();

  /** The minimum interval between two announcements to a screen reader. */
  const ANNOUNCE_MS = 1500;
  const SWIPE_PX = 48;
  /** Host names and zxids. The capture group makes `split` keep them, at the odd indexes. */
  const EMPHASIZED = /(\b[SCPAL]\d+\b|\b\d+:\d+\b)/;

  const text = $derived(lab.picture ? captionOf(lab.picture).text : "");
  const skipNotice = createSkipNotice();
  const skipped = $derived(skipNotice(lab));
  const note = $derived.by(() => {
    if (lab.resting) return t("caption.idle");
    if (lab.acted) return t("caption.paused");
    return skipped === null ? "" : t("caption.skipped", { count: skipped });
  });

  let announced = $state("");
  let announcedAt = 0;
  let swipeStart = 0;

  $effect(() => {
    const next = text;
    const delay = Math.max(0, announcedAt + ANNOUNCE_MS - performance.now());
    const timer = setTimeout(() => {
      announced = next;
      announcedAt = performance.now();
    }, delay);
    return () => clearTimeout(timer);
  });

  /** Announces the caption again, or another text. */
  export function repeat(message: string = text): void {
    announced = "";
    setTimeout(() => (announced = message), 50);
  }

  /** A swipe to the left steps forward, and one to the right steps back. */
  function endSwipe({ clientX, pointerType }: PointerEvent): void {
    if (pointerType !== "touch" || Math.abs(clientX - swipeStart) <= SWIPE_PX) return;
    if (clientX < swipeStart) void lab.stepForward();
    else lab.stepBack();
  }
</script>

<div class="caption">
  <p
    class="narration"
    data-at={lab.picture?.moment?.position}
    onpointerdown={({ clientX }) => (swipeStart = clientX)}
    onpointerup={endSwipe}
  >
    <span class="text">
      {#each text.split(EMPHASIZED) as part, index (index)}
        {#if index % 2 === 1}<b>{part}</b>{:else}{part}{/if}
      {/each}
    </span>
    {#if note}<small>{note}</small>{/if}
  </p>
  {@render children?.()}
  <p class="announcement" role="status" aria-live="polite">{announced}</p>
</div>

<style>
  .caption {
    position: relative;
    display: flex;
    flex: none;
    gap: 0.75rem;
    align-items: center;
    height: 3.625rem;
    padding: 0 0.75rem 0 1.375rem;
    border-top: 1px solid var(--hair);
    background: var(--surface);
    font-size: 1.1875rem;
  }

  .narration {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    gap: 0 0.875rem;
    place-content: safe center space-between;
    align-items: baseline;
    align-self: stretch;
    min-width: 0;
    margin: 0;
    overflow: hidden;
    font-weight: 600;
    line-height: 1.25;
    overflow-wrap: anywhere;
    touch-action: pan-y pinch-zoom;
  }

  b {
    font-weight: 800;
  }

  small {
    color: var(--muted);
    font-size: 0.8125rem;
    font-weight: 500;
  }

  .announcement {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
    white-space: nowrap;
  }

  @media (max-width: 1023px) {
    .caption {
      font-size: 1rem;
    }
  }

  @media (max-width: 719px) {
    .caption {
      height: 4rem;
      padding: 0 0.5rem 0 0.875rem;
      font-size: 0.9375rem;
    }

    small {
      font-size: 0.75rem;
    }
  }

  :global([data-present]) .caption {
    height: 5.25rem;
    font-size: 1.9375rem;
  }

  :global([data-present]) .narration {
    justify-content: center;
    text-align: center;
  }
</style>
