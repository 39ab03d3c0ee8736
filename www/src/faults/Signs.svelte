<!-- On the board, a sign for each fault that lasts: at the edge of its piece, or beside the beginning of its way. -->
<script lang="ts">
  import type { FaultsFrame, ServerFrame } from "../core/types";
  import { sidOf } from "../model/hosts";
  import { along, type Point } from "../pieces/board";
  import { fix } from "../pieces/marks";
  import { ICONS } from "../shell/icons";
  import { distance } from "../stage/geometry";
  import { lane, standing, trackBetween } from "../stage/links";
  import type { Layout } from "../stage/placed";
  import { type Shown, shownOf, wordsOf } from "./lasting";
  import { OFFERS } from "./offers";

  let { faults, servers, board }: { faults: FaultsFrame; servers: ServerFrame[]; board: Layout } = $props();

  const r = $derived(board.small ? 9 : 12);
  const shown = $derived(shownOf(faults));

  function placeOf(one: Shown): Point | null {
    const beside = shown.filter(({ host, to }) => host === one.host && to === one.to).indexOf(one) * (2 * r + 1);
    if (one.to !== null) {
      const track = trackBetween(board, one.host, one.to);
      return track && along(lane(track, r + 6), 0.25 + beside / distance(track.from, track.to));
    }
    const at = standing(board, one.host);
    if (!at) return null;
    if (at.half) return { x: at.x - at.half.x + r + beside, y: at.y - at.half.y - r / 2 };
    if (sidOf(one.host) === null) return { x: at.x - 2 * r, y: at.y + r };
    // From the lower left upwards: the disk has the lower right, and a crown the top.
    const angle = 0.7 * Math.PI + beside / board.r;
    return { x: at.x + board.r * Math.cos(angle), y: at.y + board.r * Math.sin(angle) };
  }
</script>

{#each shown as one (`${one.act} ${one.host} ${one.to}`)}
  {@const at = placeOf(one)}
  {#if at}
    <g transform="translate({fix(at.x)} {fix(at.y)}) scale({r / 13})" data-lasting={one.act} pointer-events="all">
      <title>{wordsOf(one, { servers })}</title>
      <circle r="13" fill="var(--danger)" stroke="var(--surface)" stroke-width="1.5" />
      <path
        d={ICONS[OFFERS[one.act].icon]} transform="translate(-10 -10)"
        fill="none" stroke="var(--surface)" stroke-width="2" stroke-linecap="round" stroke-linejoin="round"
      />
    </g>
  {/if}
{/each}
