<!-- Two branches or runs beside each other, on one axis of time: what is the same moment on both lies at the same place. -->
<script lang="ts" module>
  import type { Difference as First, Times } from "../model/compare";
  import type { BranchRecord } from "../model/record";

  export type Side = {
    name: string;
    /** True for the one on the stage. */
    here: boolean;
    course: { record: BranchRecord; times: Times };
    /** Up to where on the axis it is drawn. */
    seen: number;
    /** What happens first on this side alone. */
    first: First | null;
  };
</script>

<script lang="ts" generics="S extends Side">
  import { type Snippet, untrack } from "svelte";
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { placeOn } from "../model/compare";
  import type { Selection } from "../model/picture";
  import type { Arrow } from "../model/span";
  import Difference from "./Difference.svelte";
  import Names from "./Names.svelte";
  import { hostsOf, rowsOf } from "./places";
  import Strip from "./Strip.svelte";

  let { lab, sides, fork, row, scale, head, onzoom, onselect, onpick }: {
    lab: LabApi;
    sides: readonly S[];
    /** Where on the axis they part; null as long as they do not. */
    fork: number | null;
    row: number;
    scale: number;
    head: Snippet<[S]>;
    onzoom: (by: 1 | -1) => void;
    onselect: (selection: Selection) => void;
    /** Somebody chooses a message of a side, or only one of its steps. */
    onpick: (side: S, arrow: Arrow | null, position: number) => void;
  } = $props();

  /** Where the fork stands, and how far the present moment goes before the rest moves, as shares of the width. */
  const FORK = 0.25;
  const NOW = 0.85;
  /** Two fit above each other. */
  const ROW = 28;

  const step = $derived(Math.min(row, ROW));
  const rows = $derived(rowsOf([...new Set(sides.flatMap(({ course }) => hostsOf(course.record)))], step));
  const height = $derived(rows.size * step + 8);

  const now = $derived.by(() => {
    const times = sides.find(({ here }) => here)?.course.times;
    return times && lab.course ? placeOn(times, lab.course.story, lab.cursor) : 0;
  });
  let width = $state(0);
  const span = $derived(width / scale);
  let moved = $state.raw<number | null>(null);
  const left = $derived(moved ?? (fork === null ? now - span * NOW : fork - span * FORK));

  const reveal = (story: number): void => {
    if (story > left + span * NOW) moved = story - span * NOW;
    else if (story < left) moved = story - span * FORK;
  };
  // It opens at the fork, and goes with the present once that moves.
  const opensAt = untrack(() => lab.cursor);
  $effect(() => { if (lab.cursor !== opensAt) untrack(() => reveal(now)); });
</script>

<div class="both">
  {#each sides as side, index (index)}
    {@const { name, here, course, seen, first } = side}
    <div class="part" role="group" aria-label={name}>
      <header>
        {@render head(side)}
        {#if here}<span class="chip">{t("diagram.here")}</span>{/if}
      </header>
      <Difference {lab} moment={first} ongo={(position) => { onpick(side, null, position); reveal(course.times.at(position)); }} />
      <div class="drawn">
        <Names {lab} {rows} {height} {onselect} />
        <Strip
          {course} {rows} {height} {scale} {left} bind:width {seen} {now} echo={!here} heartbeats={lab.showHeartbeats}
          chosen={here && lab.selection?.kind === "flight" ? lab.selection.id : null} marked={first && { story: course.times.at(first.position), at_us: first.at_us }}
          {fork} {onzoom} onmove={(to) => { moved = to; }} onpick={(arrow, story) => onpick(side, arrow, course.times.place(story).position)}
        />
      </div>
    </div>
  {/each}
</div>

<style>
  .both { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(26rem, 100%), 1fr)); gap: 1px; background: var(--line); }
  /* The lines of both are level, whichever has more to say above them. */
  .part { display: grid; grid-template: auto minmax(2.9rem, 1fr) auto / minmax(0, 1fr); align-items: start; background: var(--board); }
  header { display: flex; flex-wrap: wrap; align-items: center; gap: 2px 8px; min-height: 34px; padding: 4px 10px 0; }
  header > :global(h2) { font-size: var(--t-14); font-weight: 700; overflow-wrap: anywhere; }
  .chip { flex: none; padding-block: 0; }
  .drawn { display: grid; grid-template-columns: 3.25rem minmax(0, 1fr); border-block-start: 1px solid var(--hair); }
</style>
