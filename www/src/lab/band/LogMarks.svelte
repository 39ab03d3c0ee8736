<!-- The band's logs, and the entries that fall out of them. It belongs in an SVG image. -->
<script lang="ts">
  import type { LabView } from "../../engine/model/api";
  import { serverHost } from "../../engine/model/hosts";
  import type { Picture } from "../../engine/model/picture/picture";
  import type { Sid } from "../../engine/types";
  import FallingTiles from "../../stage/ensemble/FallingTiles.svelte";
  import { tileFinder } from "../../stage/ensemble/tile-finder";
  import Marks from "../../stage/pieces/Marks.svelte";
  import type { Mark } from "../../stage/pieces/marks";

  type Props = { lab: LabView; picture: Picture; logs: ReadonlyMap<Sid, Mark[]> };
  let { lab, picture, logs }: Props = $props();

  const findTile = $derived(tileFinder(logs));
</script>

{#each logs as [sid, marks] (sid)}
  <g data-row={serverHost(sid)}><Marks {marks} /></g>
{/each}
<FallingTiles
  servers={picture.servers}
  {findTile}
  position={picture.frame.position}
  isPlayed={lab.picture?.isPlayed === true}
  reduced={lab.reducedMotion}
/>
