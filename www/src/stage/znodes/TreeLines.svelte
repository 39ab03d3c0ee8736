<!-- The lines under the cards: tree edges, ownership and watches. -->
<script lang="ts">
  import { rem } from "../../ui/measure";
  import type { Scene, WatchArrow } from "./scene";

  let { scene }: { scene: Scene } = $props();

  /** The distance from the edge of an owner's box to its pawn. */
  const PAWN_MARGIN = 11;

  function ownership({ item, box }: Scene["owners"][number]): string {
    const card = scene.nodes.find((node) => node.item === item)?.box ?? box;
    // The line would show through a dimmed card or pawn.
    if (scene.vertical) {
      return `M${card.x + card.width} ${box.y + box.height / 2 + 10}H${box.x + PAWN_MARGIN}`;
    }
    return `M${box.x + box.width / 2} ${card.y + card.height}V${box.y + PAWN_MARGIN}`;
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

  .ownership {
    stroke: var(--peg);
    stroke-width: 8;
    stroke-linecap: butt;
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
