<!-- What stands out on the lines of the hosts: elections, crashes, broken invariants, and from far away commits. -->
<script lang="ts">
  import type { Host } from "../core/types";
  import type { Times } from "../model/compare";
  import { signsOf } from "../model/density";
  import type { BranchRecord } from "../model/record";
  import { MARKS } from "../shell/axis-marks";

  let { course, rows, from, to, scale, far }: {
    course: { record: BranchRecord; times: Times };
    rows: ReadonlyMap<Host, number>;
    /** Story times, and pixels of a story millisecond. */
    from: number;
    to: number;
    scale: number;
    /** Otherwise they stand above the line: on it are the messages, the commits among them. */
    far: boolean;
  } = $props();

  /** Pixels of a sign with its air. */
  const APART = 22;
  const ABOVE = 9;
  /** The message that is sent in the same step stays readable. */
  const BEFORE = 16;

  const signs = $derived(
    signsOf(course.record, course.times, from, to, APART / scale).filter(({ host, mark }) => rows.has(host) && (far || mark !== "committed")),
  );
</script>

{#each signs as { mark, host, story } (`${host} ${story} ${mark}`)}
  <g
    class="sign" class:grave={mark === "broken" || mark === "crashed" || mark === "halted"} data-story={story}
    transform="translate({(story - from) * scale - (far ? 0 : BEFORE)} {(rows.get(host) ?? 0) - (far ? 0 : ABOVE)})"
  >
    <circle r="8" /><path transform="translate(-6 -6) scale(0.6)" d={MARKS[mark]} />
  </g>
{/each}

<style>
  .sign { cursor: pointer; }
  circle { fill: var(--surface); stroke: var(--line); }
  path { fill: none; stroke: var(--text); stroke-width: 2.4; stroke-linejoin: round; stroke-linecap: round; }
  .grave path { stroke: var(--danger); }
</style>
