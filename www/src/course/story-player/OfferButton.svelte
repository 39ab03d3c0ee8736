<!-- The action with which the next clip begins, as a button beside its host. -->
<script lang="ts">
  import type { Picture } from "../../engine/model/picture/picture";
  import type { StageGeometry } from "../../stage/ensemble/scene-items";
  import type { Offer } from "./beats/offer";
  import { freePlace } from "./free-place";
  import { offerAnchor, offerLabel } from "./offer-look";

  type Props = {
    offer: Offer;
    picture: Picture;
    geometry: StageGeometry;
    onclick: () => void;
    /** Called when the button appears and when it goes. A crowded stage has no room for it. */
    onshow: ((isShown: boolean) => void) | undefined;
  };
  let { offer, picture, geometry, onclick, onshow }: Props = $props();

  let width = $state(0);
  let height = $state(0);

  const place = $derived.by(() => {
    const { scene, scale, messageBoxes } = geometry;
    const anchor = scene && offerAnchor(offer, scene);
    if (!anchor || width === 0) return null;
    const size = { width: width / scale, height: height / scale };
    const box = freePlace(anchor, size, scene, messageBoxes, offer.request === undefined);
    return box && { left: `${box.x * scale}px`, top: `${box.y * scale}px` };
  });

  $effect(() => {
    if (!place) return;
    onshow?.(true);
    return () => onshow?.(false);
  });
</script>

<button
  class={["button primary", { "without-room": !place }]}
  style:left={place?.left}
  style:top={place?.top}
  bind:offsetWidth={width}
  bind:offsetHeight={height}
  data-offer
  {onclick}
>
  {offerLabel(offer, picture)}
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
</style>
