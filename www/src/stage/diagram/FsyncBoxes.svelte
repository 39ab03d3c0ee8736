<!-- A box on a server's lane for each fsync, named if the name fits. -->
<script lang="ts">
  import { textWidth } from "../pieces/text";
  import { boxAround, type Extent, overlaps } from "./box";
  import { DISK_HEIGHT, type Plot } from "./plot";
  import { unclipped } from "./unclipped.svelte";

  let { plot, view }: { plot: Plot; view: Extent } = $props();

  const NAME = "fsync";
  const NAME_WIDTH = textWidth(NAME, { size: 12, weight: 500 });
  /** Room for the arrows that end and start at the edges of a box. */
  const PADDING = 2;

  /** Keyed by place, so that scrolling changes only the boxes that come and go. */
  const boxes = $derived(new Map(plot.disks.map(({ box }) => [JSON.stringify(box), box])));
  const names = $derived(
    [...boxes]
      .filter(([, box]) => box.right - box.left >= NAME_WIDTH + 2 * PADDING)
      .map(([key, box]) => {
        const center = { x: (box.left + box.right) / 2, y: box.top + DISK_HEIGHT / 2 };
        return { key, ...center, box: boxAround(center, NAME_WIDTH, DISK_HEIGHT) };
      })
      .filter(({ box }) => !plot.milestones.some((milestone) => overlaps(box, milestone.box))),
  );
  const visible = unclipped(
    () => names,
    () => view,
  );
</script>

{#each boxes as [key, box] (key)}
  <rect x={box.left} y={box.top} width={box.right - box.left} height={DISK_HEIGHT} rx="3" />
{/each}
{#each visible.current as { key, x, y } (key)}
  <text {x} y={y + 4} text-anchor="middle">{NAME}</text>
{/each}

<style>
  rect {
    fill: var(--groove);
    stroke: var(--muted);
  }

  text {
    fill: var(--text);
    font-size: 12px;
  }
</style>
