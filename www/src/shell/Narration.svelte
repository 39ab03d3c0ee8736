<script lang="ts">
  // What was told last: for the eye at once, for the ear at most every second and a half. With it, whether a silence was
  // leapt over before it, and whether nothing more comes by itself.
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { tellOnce } from "./silence";
  import { swiping } from "./touch";

  let { lab, text }: { lab: LabApi; text: string } = $props();

  const leaptOver = tellOnce();
  const leapt = $derived(leaptOver(lab));

  /** Milliseconds between two sentences that are read out. */
  const PAUSE_MS = 1500;

  let said = $state("");
  let last = 0;
  let room = $state.raw(new DOMRectReadOnly());
  let needed = $state(0);

  $effect(() => {
    const next = text;
    const wait = Math.max(0, last + PAUSE_MS - performance.now());
    const timer = setTimeout(() => {
      said = next;
      last = performance.now();
    }, wait);
    return () => clearTimeout(timer);
  });

  /** Reads the last sentence out again, or another text. */
  export const repeat = (now = text): void => {
    said = "";
    setTimeout(() => { said = now; }, 50);
  };
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keys) -->
<p
  class="narration" tabindex={needed > room.height + 1 ? 0 : undefined} bind:contentRect={room} data-at={lab.picture?.moment?.position}
  {@attach swiping((onwards) => (onwards ? lab.stepForward() : lab.stepBack()))}
>
  <span bind:clientHeight={needed}>
    {text}
    {#if leapt !== null}
      <small class="leapt">
        <!-- The sign that it has on the time axis, too. -->
        <svg width="22" height="14" viewBox="0 0 22 14" aria-hidden="true"><path d="M1 7 4 2l4 10 4-10 4 10 4-10 1 5" /></svg>
        {t("time.leapt", { count: leapt })}
      </small>
    {/if}
    {#if lab.resting}<small>{t("time.rests")}</small>{:else if lab.acted}<small>{t("time.stands")}</small>{/if}
  </span>
</p>
<p class="aside" role="status" aria-live="polite">{said}</p>

<style>
  .narration {
    display: flex;
    flex: 1;
    align-items: start;
    min-height: 0;
    padding: 6px 6px 0;
    overflow: auto;
    touch-action: pan-y pinch-zoom;
    font-size: 1.0625rem;
    font-weight: 600;
    line-height: 1.4;
    overflow-wrap: anywhere;
  }

  small {
    color: var(--muted);
    font-size: var(--t-14);
    font-weight: 500;
  }

  .leapt svg {
    display: inline;
    vertical-align: -2px;
    fill: none;
    stroke: currentcolor;
    stroke-width: 1.6;
  }

  @media (width < 80em) {
    .narration {
      font-size: var(--t-16);
    }
  }

  @media (width < 45em) {
    .narration {
      padding-inline: 14px;
      font-size: var(--t-14);
      line-height: 1.4;
    }
  }
</style>
