<!-- The place of a lesson or a scenario in the lab: beside the stage, and on a phone below it. -->
<script lang="ts">
  import type { Host } from "../core/types";
  import type { LabApi } from "../model/api";
  import type { Tab } from "../shell/tabs";
  import type { Guide } from "../shell/visit";

  let { lab, open, onclose, ontab, onshow, onlight }: {
    lab: LabApi; open: Guide; onclose: () => void; ontab: (tab: Tab) => void; onshow: (tab: Tab) => void;
    onlight: (hosts: ReadonlySet<Host> | null) => void;
  } = $props();
</script>

<div class="guide">
  {#if "lesson" in open}
    <open.Card {lab} {open} {onclose} {ontab} {onshow} {onlight} />
  {:else}
    <open.Card {lab} {open} {onclose} {onshow} />
  {/if}
</div>

<style>
  .guide:has(:global(.lesson)) { display: grid; grid-template: minmax(0, 1fr) / minmax(0, 1fr); }
  .guide { background: var(--surface); overflow-y: auto; }
  /* The count of faults would answer some questions. */
  :global(.middle:has([data-answer]:enabled) .bears) { visibility: hidden; }
  /* What to do next, the card says alone. */
  :global(.middle:has([data-doing="reads"]) .narration small:not(.leapt)) { display: none; }

  @media (width >= 45em) {
    :global(.middle):has(> .guide) { --rail: clamp(18.5rem, 24.2vw, 24rem); position: relative; padding-inline-start: calc(var(--rail) + 12px) !important; }
    .guide { position: absolute; inset: 0 auto 0 0; width: var(--rail); padding: 18px 20px; border-inline-end: 1px solid var(--hair); }
  }

  /* There is no room for three: the drawer lies over the stage. */
  @media (45em <= width < 64em) {
    :global(.middle):has(> .guide) { margin-inline-end: 0 !important; }
  }

  /* The stage keeps its size. Below it is what one needs now: the words, or time, or the acts. */
  @media (width < 45em) {
    .guide { flex: 1 1 0; order: 1; min-height: 8.5rem; padding: 8px 14px 10px; border-top: 1px solid var(--hair); }

    :global {
      #app .middle:has(> .guide) > .board { flex: 0 1 38dvh; min-height: 8rem; }
      #app .middle:has(> .guide) > .telling { height: 5.5rem; }
      #app .middle:has([data-doing="acts"]) > .telling { height: 4.25rem; overflow: hidden; }
      #app .middle:has(> .guide):not(:has([data-doing="acts"])) > .hands,
      #app .app:has([data-doing="reads"]) :is(.telling, .foot),
      #app .app:has(.guide):has(> [data-sheet="1"]) :is(.telling, .lesson .head),
      #app .app:has(.lesson) .scrubber .under,
      #app .middle:has(.lesson) .board > .broken > :not(p),
      #app .middle:has([data-doing="acts"]) .board > .broken,
      #app [data-doing="acts"] .head { display: none; }
      #app .app:has(> [data-sheet="0"]) .guide:has([data-doing="acts"]) { flex: 1 0 auto; max-height: 24dvh; }
      #app .guide:has([data-doing="reads"]) { flex: 1 0 auto; max-height: calc(100% - 11rem); }
    }
  }
</style>
