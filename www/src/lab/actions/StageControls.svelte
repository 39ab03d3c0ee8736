<!-- The controls that stand on the stage: the clients' color buttons, and the place for the selection's actions. It covers the stage. -->
<script lang="ts">
  import { untrack } from "svelte";

  import type { LabView } from "../../engine/model/api";
  import { t } from "../../i18n/t.svelte";
  import { deduplicator } from "../../ui/cache";
  import { placeControls } from "../../stage/ensemble/control-placement";
  import type { StageGeometry } from "../../stage/ensemble/scene-items";
  import type { Box } from "../../stage/pieces/marks";
  import type { ActionController } from "./action-controller.svelte";
  import ColorButtons from "./ColorButtons.svelte";

  type Props = {
    lab: LabView;
    actions: ActionController;
    geometry: StageGeometry;
    /** The element for `SelectionActions`, while the selection is on the stage. */
    holder?: HTMLElement | undefined;
  };
  let { lab, actions, geometry, holder = $bindable() }: Props = $props();

  let width = $state(0);
  let height = $state(0);

  const { scale } = $derived(geometry);
  const layout = $derived(geometry.scene?.layout);
  const keepBox = deduplicator<Box | null>();
  const anchor = $derived(keepBox(geometry.selectedBox));
  /** Links come and go while the run plays, but the actions must not move under the pointer. */
  const place = $derived.by(() => {
    if (!anchor || !layout) return null;
    const links = untrack(() => geometry.scene?.links ?? []);
    return placeControls(
      anchor,
      { width: width / scale, height: height / scale },
      { layout, links },
    );
  });
</script>

<div class="layer cover" data-export="skip">
  {#each layout?.clients ?? [] as [host, { buttons }] (host)}
    {const client = $derived(buttons && lab.stepPicture?.clients.find((one) => one.host === host))}
    {#if buttons && client}
      <div
        class="colors"
        role="group"
        aria-label={t("actions.colors", { client: client.name.toUpperCase() })}
        style:left="{buttons.x * scale}px"
        style:top="{buttons.y * scale}px"
        style:width="{buttons.width * scale}px"
      >
        <ColorButtons
          disabled={client.paused}
          onwrite={(color) => void actions.run({ access: "write", client: host, color })}
        />
      </div>
    {/if}
  {/each}
  {#if place}
    <div
      class="holder"
      style:left="{place.x * scale}px"
      style:top="{place.y * scale}px"
      bind:this={holder}
      bind:offsetWidth={width}
      bind:offsetHeight={height}
    ></div>
  {/if}
</div>

<style>
  .layer {
    pointer-events: none;
  }

  .colors {
    --swatch: var(--control);
    position: absolute;
    display: flex;
    justify-content: space-between;
    padding-top: 0.125rem;
  }

  .holder {
    position: absolute;
    z-index: 4;
    width: max-content;
    pointer-events: auto;
  }
</style>
