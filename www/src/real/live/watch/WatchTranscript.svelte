<!-- What `zablab watch` has observed, oldest first. It fills its parent, and follows the last line. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import "./states.css";
  import type { Watched } from "./watched-types";
  import { formatMoment, linesOf } from "./wording";

  let { watched, isPadded = false }: { watched: Watched; isPadded?: boolean } = $props();

  const lines = $derived(linesOf(watched));
  const { dropped } = $derived(watched.timeline);
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (The keyboard must be able to scroll it.) -->
<div
  class={["scroller", { padded: isPadded }]}
  role="log"
  aria-label={t("transcript.label")}
  tabindex="0"
>
  <div>
    <p class="muted">
      {t("watch.transcript.about")}
      {#if dropped > 0}{t("watch.transcript.dropped", { count: dropped })}{/if}
    </p>
    <ol class="plain-list">
      {#each lines as { key, at, state, text } (key)}
        <li>
          <time class="muted">{formatMoment(at)}</time>
          <span class="watch-state" data-state={state}></span>
          <span>{text}</span>
        </li>
      {/each}
    </ol>
  </div>
</div>

<style>
  /* In a reversed column, the browser keeps the end in view. */
  .scroller {
    display: flex;
    flex-direction: column-reverse;
    height: 100%;
    overflow: hidden auto;
    overscroll-behavior: contain;
    scrollbar-width: thin;
    outline-offset: -0.1875rem;
    font-size: var(--t-14);
    line-height: 1.3;
  }

  .padded {
    padding: 0.5rem 0.875rem;
  }

  .scroller > div {
    margin-bottom: auto;
  }

  p {
    margin-bottom: 0.5rem;
    font-size: var(--t-12);
  }

  li {
    display: grid;
    grid-template-columns: auto 0.25rem minmax(0, 1fr);
    gap: 0.5rem;
    padding-block: 0.1875rem;
    overflow-wrap: anywhere;
  }

  time {
    font-variant-numeric: tabular-nums;
  }

  .watch-state {
    border-radius: 0.125rem;
  }
</style>
