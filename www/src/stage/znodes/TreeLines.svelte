<!-- The lines under the cards: tree edges, ownership and watches. -->
<script lang="ts">
  import { rem } from "../../ui/measure";
  import type { Point, Scene, WatchArrow } from "./scene";
  import type { TreeSource } from "./tree-source.svelte";

  let { scene, source }: { scene: Scene; source: TreeSource } = $props();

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

  function head(control: Point, to: Point): string {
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
    <path class={["edge", { dashed }]} {d} />
  {/each}
  {#each scene.arrows as arrow, index (index)}
    {const [client, start, end, znode] = $derived(arrow.curve)}
    {const isFiring = $derived(source.isFiring(arrow.clients, arrow.target.path))}
    <path class={["watch", { firing: isFiring }]} d={curve(arrow)} data-watch={arrow.target.path} />
    <!-- The notification goes the other way. -->
    <path
      class="head"
      d={isFiring ? "M5 0l-16 9v-18z" : "M3 0l-11 6v-12z"}
      transform={isFiring ? head(start, client) : head(end, znode)}
    />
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

  .firing {
    stroke-width: 5;
    stroke-dasharray: 14 9;
  }

  @media (prefers-reduced-motion: no-preference) {
    .firing {
      animation: notify 400ms linear 4;
    }
  }

  @keyframes notify {
    to {
      stroke-dashoffset: 23;
    }
  }

  .head {
    fill: var(--m-client);
  }
</style>
