<!-- Strikes out each log entry that a server discards, and lets it fall. It belongs in an SVG image. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { discardedBetween } from "../../engine/model/picture/discarded-entries";
  import type { ServerFrame } from "../../engine/types";
  import { formatZxid } from "../../i18n/format";
  import Marks from "../pieces/Marks.svelte";
  import { at, type Mark } from "../pieces/marks";
  import { logTile } from "../pieces/tile";
  import type { TileFinder } from "./tile-finder";

  type Props = {
    servers: readonly ServerFrame[];
    /** Finds the tiles of these servers. It is called when they have changed again. */
    findTile: TileFinder;
    /** The step of these servers, and whether playback has led to it. */
    position: number;
    isPlayed: boolean;
    /** Whether to avoid animation. The tile is then only struck out. */
    reduced: boolean;
    /** True if the view itself draws what a synchronization discards. */
    isLossOnly?: boolean;
  };
  let { servers, findTile, position, isPlayed, reduced, isLossOnly = false }: Props = $props();

  const DISCARD_MS = 1400;
  /** The part of that time for which the tile stays in its place, so that it can be read. */
  const STRUCK = 0.5;

  type Falling = { marks: Mark[]; height: number };

  let falling = $state.raw<Falling[]>([]);
  let last = untrack(() => ({ servers, findTile, position }));

  function tilesSince(before: typeof last): Falling[] {
    const losers = isLossOnly ? servers.filter(({ up }) => !up) : servers;
    return discardedBetween(before.servers, losers).flatMap(({ sid, entry }) => {
      const box = before.findTile(sid, formatZxid(entry.zxid));
      if (!box) return [];
      const { x, y, width, height } = box;
      const size = height < 24 ? 12 : 14;
      const tile = logTile(entry.zxid, "truncated", { width, height, size, value: entry.value });
      return { marks: [at(x, y, tile.marks)], height };
    });
  }

  $effect.pre(() => {
    const before = last;
    last = { servers, findTile, position };
    untrack(() => {
      // An action or a single step also discards an entry, but a seek does not.
      const hasHappened = isPlayed || position === before.position + 1;
      const tiles = hasHappened ? tilesSince(before) : [];
      if (tiles.length > 0) falling = [...falling, ...tiles];
    });
  });

  function fall(element: Element, tile: Falling): void {
    const away = {
      transform: `translate(${tile.height / 2}px, ${2.5 * tile.height}px) rotate(20deg)`,
    };
    const keyframes = [
      { opacity: 1, transform: "none" },
      { opacity: 1, transform: "none", offset: STRUCK, easing: "ease-in" },
      { opacity: 0, ...(!untrack(() => reduced) && away) },
    ];
    element.animate(keyframes, { duration: DISCARD_MS, fill: "both" }).onfinish = () => {
      falling = falling.filter((one) => one !== tile);
    };
  }
</script>

{#each falling as tile (tile)}
  <g data-change="fall" data-export="skip" {@attach (element: Element) => fall(element, tile)}>
    <Marks marks={tile.marks} />
  </g>
{/each}

<style>
  g {
    transform-box: fill-box;
    transform-origin: center;
    pointer-events: none;
  }
</style>
