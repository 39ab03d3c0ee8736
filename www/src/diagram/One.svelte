<!-- The present branch. The present moment stays where it is, and time is drawn past it: by playing, by dragging, or by a click. -->
<script lang="ts">
  import type { LabApi } from "../model/api";
  import type { Selection } from "../model/picture";
  import type { Arrow } from "../model/span";
  import type { Chosen } from "./chosen.svelte";
  import type { Find } from "./find.svelte";
  import Names from "./Names.svelte";
  import { hostsOf, rowsOf } from "./places";
  import Strip from "./Strip.svelte";

  let { lab, chosen, find, row, scale, onzoom, onselect, onchoose }: {
    lab: LabApi;
    chosen: Chosen;
    find: Find;
    row: number;
    scale: number;
    onzoom: (by: 1 | -1) => void;
    onselect: (selection: Selection) => void;
    onchoose: (arrow: Arrow) => void;
  } = $props();

  /** Where the present moment stands, as a share of the width. */
  const NOW = 0.72;

  let width = $state(0);
  const course = $derived(lab.course && { record: lab.course.record, times: lab.course.story });
  const rows = $derived(rowsOf(course ? hostsOf(course.record).filter((host) => find.keeps(host)) : [], row));
  const height = $derived(rows.size * row + 8);
  const before = $derived(Math.round(width * NOW) / scale);
  /** What is sent in a step that breaks an invariant is drawn to its end: it is what one looks for. */
  const seen = $derived.by(() => {
    const { position } = lab.cursor;
    if (!course || !lab.frameAt(position)?.broken.length) return lab.duration;
    const sent = course.record.around(position).filter((life) => life.sent === position);
    return Math.max(lab.duration, ...sent.map(({ end }) => course.times.at(end ?? position)));
  });
  /** As long as nothing is chosen, what is looked for is clear. */
  const clear = $derived.by(() => {
    if (chosen.clear || find.words.trim() === "") return chosen.clear;
    return new Set(find.matches.flatMap((index) => find.events[index]?.life?.flight.id ?? []));
  });

  const move = (story: number): void => {
    lab.pause();
    lab.seekStory(story);
  };

  const pick = (arrow: Arrow | null, story: number, shift: boolean): void => {
    if (!arrow) move(story);
    else if (!chosen.take(arrow.flight.id, shift)) onchoose(arrow);
  };
</script>

{#if course}
  <div class="one">
    <Names {lab} {rows} {height} {onselect} />
    <Strip
      {course} {rows} {height} {scale} left={lab.storyNow - before} bind:width {seen} now={lab.storyNow} heartbeats={lab.showHeartbeats}
      chosen={chosen.first?.flight.id ?? null} clear={clear} shows={(flight) => find.shows(flight)} order={chosen.order} folds={lab.folds}
      {onzoom} onmove={(left) => move(left + before)} onpick={pick}
    />
  </div>
{/if}

<style>
  .one { display: grid; grid-template-columns: 3.25rem minmax(0, 1fr); }
</style>
