<!-- A box that floats beside the selection, with an arrow that points at it. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import { remInPixels } from "../ui/viewport.svelte";
  import type { Anchor } from "../ui/views";
  import { type Dock, place, type Rect } from "./placement";

  type Props = {
    anchor: Anchor | null;
    /** Measures the stage, on which the box stays if it fits. */
    stage: () => Rect;
    dock?: Dock;
    /** True while obstacles are in motion. The box then ignores their changes. */
    frozen: boolean;
    children: Snippet;
  };
  let { anchor, stage, dock = "bottom", frozen, children }: Props = $props();

  const GAP_REM = 1.125;

  let width = $state(0);
  let height = $state(0);
  let viewportWidth = $state(window.innerWidth);
  let viewportHeight = $state(window.innerHeight);

  let hovered = false;
  let settled: Anchor | null = null;

  // The box must not jump during playback, or from under the pointer.
  const obstacles = $derived.by(() => {
    const isSameAnchor = anchor?.x === settled?.x && anchor?.y === settled?.y;
    if (!isSameAnchor || !(frozen || hovered)) settled = anchor;
    return settled?.obstacles ?? [];
  });

  const placement = $derived(
    place({ width, height }, anchor, {
      viewport: { x: 0, y: 0, width: viewportWidth, height: viewportHeight },
      stage: stage(),
      obstacles,
      gap: GAP_REM * remInPixels(),
      dock,
    }),
  );
</script>

<svelte:window bind:innerWidth={viewportWidth} bind:innerHeight={viewportHeight} />

<div
  class="floating"
  role="presentation"
  onpointerenter={() => (hovered = true)}
  onpointerleave={() => (hovered = false)}
  data-side={placement.side}
  data-export="skip"
  style:left="{Math.round(placement.x)}px"
  style:top="{Math.round(placement.y)}px"
  style:--arrow="{placement.arrow}px"
  bind:offsetWidth={width}
  bind:offsetHeight={height}
>
  {@render children()}
</div>

<style>
  .floating {
    position: fixed;
    z-index: 20;
    width: max-content;
    max-width: calc(100vw - 1.125rem);
    border: 0.125rem solid var(--ring);
    border-radius: 0.8125rem;
    background: var(--surface);
    box-shadow: 0 0.25rem 0 var(--shadow);
    font-size: var(--t-14);
    line-height: 1.35;
    pointer-events: auto;
  }

  [data-side]::before {
    --outside: -0.4688rem;
    --along: calc(var(--arrow) - 0.4688rem);
    content: "";
    position: absolute;
    width: 0.6875rem;
    height: 0.6875rem;
    border: solid var(--ring);
    border-width: 0 0 0.125rem 0.125rem;
    background: var(--surface);
  }

  [data-side="right"]::before {
    inset: var(--along) auto auto var(--outside);
    rotate: 45deg;
  }

  [data-side="left"]::before {
    inset: var(--along) var(--outside) auto auto;
    rotate: 225deg;
  }

  [data-side="below"]::before {
    inset: var(--outside) auto auto var(--along);
    rotate: 135deg;
  }

  [data-side="above"]::before {
    inset: auto auto var(--outside) var(--along);
    rotate: 315deg;
  }
</style>
