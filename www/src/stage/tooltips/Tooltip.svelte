<!-- A tooltip next to a box of the viewport. It stays in place until its text or target changes. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { showInTopLayer } from "../../ui/top-layer";
  import type { Box } from "../pieces/marks";
  import { placeTooltip } from "./place";
  import type { Explanation } from "./texts";

  type Props = { explanations: Explanation[]; target: Box; obstacles: Box[]; gap: number };
  let { explanations, target, obstacles, gap }: Props = $props();

  let width = $state(0);
  let height = $state(0);
  const view = { width: window.innerWidth, height: window.innerHeight };
  const place = $derived(placeTooltip(target, { width, height }, view, obstacles, gap));
</script>

<div style:display="contents">
  <div
    {@attach showInTopLayer}
    role="tooltip"
    data-export="skip"
    bind:offsetWidth={width}
    bind:offsetHeight={height}
    style:left="{place.x}px"
    style:top="{place.y}px"
    style:visibility={width ? undefined : "hidden"}
  >
    {#each explanations as { name, text } (name)}
      <p><b>{t("explain.name", { name })}</b>{text}</p>
    {/each}
  </div>
</div>

<style>
  [role="tooltip"] {
    position: fixed;
    z-index: 25;
    inset: auto;
    display: grid;
    gap: 0.375rem;
    width: max-content;
    /* Safari would stretch a popover's default, `fit-content`, to the height of the window. */
    height: auto;
    max-width: min(21rem, calc(100vw - 16px));
    padding: 0.5625rem 0.8125rem;
    border: 1px solid var(--line);
    border-radius: var(--r-m);
    background: var(--surface);
    box-shadow: 0 0.25rem 0 var(--shadow);
    color: inherit;
    font-size: var(--t-14);
    line-height: 1.5;
    overflow-wrap: anywhere;
  }

  b {
    font-weight: 700;
  }
</style>
