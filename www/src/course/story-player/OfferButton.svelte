<!-- The action with which the next clip begins, as a button beside its host. -->
<script lang="ts">
  import { serverHost } from "../../engine/model/hosts";
  import type { Picture } from "../../engine/model/picture/picture";
  import type { ActionAt } from "../../engine/model/record/branch-record";
  import type { Host, NamedHosts } from "../../engine/types";
  import { actionLabel, capitalize } from "../../lab/timeline/action-label";
  import { cellOf } from "../../stage/ensemble/layout";
  import type { Scene, StageGeometry } from "../../stage/ensemble/scene-items";
  import type { Box } from "../../stage/pieces/marks";
  import { freePlace } from "./free-place";

  type Props = {
    action: ActionAt;
    picture: Picture;
    /** Without a stage, the button stands in a corner. */
    geometry: StageGeometry | undefined;
    onclick: () => void;
  };
  let { action, picture, geometry, onclick }: Props = $props();

  let width = $state(0);
  let height = $state(0);

  function hostOf(named: NamedHosts | undefined): Host | undefined {
    if (named?.is === "server") return serverHost(named.sid);
    if (named?.is === "range") return serverHost(named.first);
    if (named?.is !== "client") return undefined;
    return picture.clients.find(({ name }) => name === named.name)?.host;
  }

  /** The piece that the action names first, or its site, or else the partition. */
  function anchorIn({ layout, sites }: Scene): Box | undefined {
    const { target } = action.details;
    const named = "host" in target ? target.host : "hosts" in target ? target.hosts[0] : undefined;
    const host = hostOf(named);
    if (host) return cellOf(layout, host)?.zone;
    if (named?.is === "site") return sites.find(({ name }) => name === named.name)?.box;
    const [first, second] = layout.islands.map(({ box }) => box);
    return first && gapBetween(first, second ?? first);
  }

  function gapBetween(a: Box, b: Box): Box {
    const x = (Math.max(a.x, b.x) + Math.min(a.x + a.width, b.x + b.width)) / 2;
    const y = (Math.max(a.y, b.y) + Math.min(a.y + a.height, b.y + b.height)) / 2;
    return { x, y, width: 0, height: 0 };
  }

  const place = $derived.by(() => {
    const scene = geometry?.scene;
    const anchor = scene && anchorIn(scene);
    if (!geometry || !anchor || width === 0) return null;
    const { scale } = geometry;
    const size = { width: width / scale, height: height / scale };
    const box = freePlace(anchor, size, scene, picture.flights);
    return box && { left: `${box.x * scale}px`, top: `${box.y * scale}px` };
  });
</script>

<button
  class="button primary"
  class:in-corner={!geometry}
  class:without-room={geometry && !place}
  style:left={place?.left}
  style:top={place?.top}
  bind:offsetWidth={width}
  bind:offsetHeight={height}
  data-offer
  {onclick}
>
  {capitalize(actionLabel(action.details, action.message, picture))}
</button>

<style>
  button {
    position: absolute;
    z-index: 4;
    width: max-content;
    max-width: 90%;
  }

  /* Next does the same. */
  .without-room {
    visibility: hidden;
  }

  .in-corner {
    top: 0.5rem;
    right: 0.5rem;
  }
</style>
