<!-- The lines under the cards: tree edges, ownership and watches. -->
<script lang="ts">
  import { rem } from "../../ui/measure";
  import type { Marks, Scene, WatchArrow } from "./scene";

  let { scene, focus }: { scene: Scene; focus: Marks["focus"] } = $props();

  function ownership({ item, box }: Scene["owners"][number]): string {
    const card = scene.nodes.find((node) => node.item === item)?.box ?? box;
    const x = box.x + box.width / 2;
    const y = box.y + box.height / 2;
    return scene.vertical ? `M${card.x + card.width} ${y + 10}H${x}` : `M${x} ${card.y + 10}V${y}`;
  }

  function curve({ curve: [from, ...rest] }: WatchArrow): string {
    return `M${from.x} ${from.y}C${rest.map(({ x, y }) => `${x} ${y}`).join(" ")}`;
  }

  function head({ curve: [, , control, to] }: WatchArrow): string {
    const degrees = (Math.atan2(to.y - control.y, to.x - control.x) * 180) / Math.PI;
    return `translate(${to.x} ${to.y}) rotate(${degrees})`;
  }
</script>

<svg
  viewBox="0 0 {scene.width} {scene.height}"
  style:width={rem(scene.width)}
  style:height={rem(scene.height)}
  aria-hidden="true"
>
  {#each scene.owners as owner (owner.item.path)}
    {#if focus?.has(owner.client.host)}
      {@const { x, y, width, height } = owner.area}
      <rect class="spot" {x} {y} {width} {height} rx="20" />
    {/if}
    {#if owner.item.znode}<path class="ownership" d={ownership(owner)} />{/if}
  {/each}
  {#each scene.edges as { d, dashed }, index (index)}
    <path class="edge" class:dashed {d} />
  {/each}
  {#each scene.arrows as arrow, index (index)}
    <path class="watch" d={curve(arrow)} data-watch={arrow.target.path} />
    <path class="head" d="M3 0l-11 6v-12z" transform={head(arrow)} />
  {/each}
</svg>

<style>
  svg {
    position: absolute;
    overflow: visible;
    fill: none;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .spot {
    fill: var(--spot);
  }

  .ownership {
    stroke: var(--peg);
    stroke-width: 8;
  }

  .edge {
    stroke: var(--line);
    stroke-width: 2;
  }

  .dashed {
    stroke-dasharray: 2 7;
  }

  .watch {
    stroke: var(--m-client);
    stroke-width: 2.5;
    stroke-dasharray: 7 6;
  }

  .head {
    fill: var(--m-client);
  }
</style>
