<!-- Draws what changes between steps: the rings of the timers, and the pulses of heartbeats. -->
<script lang="ts">
  import type { Host } from "../core/types";
  import { isRunningOut, nextDeadline } from "../model/deadlines";
  import type { Picture } from "../model/picture";
  import Marks from "../pieces/Marks.svelte";
  import type { Mark } from "../pieces/marks";
  import { ringLabel, ringMarks } from "../pieces/ring";
  import { Cache, deduplicator } from "./cache";
  import { slotOf } from "./layout";
  import type { Scene } from "./items";
  import { pointAt, trackBetween } from "./tracks";

  type Props = {
    scene: Scene;
    picture: Pick<Picture, "deadlines" | "at_us" | "pulses">;
    /** Pixels per layout unit. */
    scale: number;
    moving: boolean;
    /** Whether to avoid animation. */
    reduced: boolean;
    /** The host that is drawn in the light theme. */
    lit: Host | null;
  };
  let { scene, picture, scale, moving, reduced, lit }: Props = $props();

  /** The room around a ring for its number. */
  const MARGIN = 4;
  const SECOND_US = 1e6;

  const keepers = new Cache<(marks: Mark[]) => Mark[]>(64);
  const isQuiet = $derived(scene.hidden.includes("timers"));
  const at_us = $derived(
    reduced && moving ? Math.floor(picture.at_us / SECOND_US) * SECOND_US : picture.at_us,
  );
  const deadlines = $derived(picture.deadlines);
  const rings = $derived.by(() => {
    const next = nextDeadline(deadlines, at_us);
    return deadlines.flatMap((deadline) => {
      const { host } = deadline;
      const zone = slotOf(scene.layout, host)?.zone;
      if (!zone || (isQuiet && !isRunningOut(deadline, at_us))) return [];
      const radius = zone.width / 2;
      const layers = [ringMarks(deadline, at_us, radius)];
      if (isRunningOut(deadline, at_us))
        layers.push(ringLabel(deadline, at_us, radius, deadline === next, zone.x));
      return layers.map((marks, layer) => {
        const key = `${host} ${layer}`;
        return { key, host, zone, layer, marks: keepers.get(key, deduplicator)(marks) };
      });
    });
  });

  // A pulse takes longer than its heartbeat, so a still picture has none.
  const pulses = $derived(
    (moving && !reduced && !isQuiet ? picture.pulses() : []).flatMap(
      ({ id, from, to, progress, blocked }) => {
        const track = trackBetween(scene.layout, from, to);
        return track && !(blocked && progress > 0.45) ? { id, ...pointAt(track, progress) } : [];
      },
    ),
  );
</script>

{#each rings as { key, host, zone, layer, marks } (key)}
  {@const reach = zone.width / 2 + MARGIN}
  <svg
    viewBox="{-reach} {-reach} {2 * reach} {2 * reach}"
    aria-hidden="true"
    data-ring={key}
    class:label={layer > 0}
    data-theme={host === lit ? "light" : undefined}
    style:left="{(zone.x - MARGIN) * scale}px"
    style:top="{(zone.y - MARGIN) * scale}px"
    style:width="{2 * reach * scale}px"
  >
    <Marks {marks} />
  </svg>
{/each}
{#each pulses as { id, x, y } (id)}
  <div
    class="pulse"
    data-export="skip"
    style:transform="translate({x * scale}px, {y * scale}px)"
  ></div>
{/each}

<style>
  svg {
    position: absolute;
    overflow: visible;
    pointer-events: none;
  }

  .label {
    z-index: 1;
  }

  .pulse {
    position: absolute;
    top: -0.4375rem;
    left: -0.4375rem;
    box-sizing: border-box;
    width: 0.875rem;
    height: 0.875rem;
    border: 0.1875rem solid var(--board);
    border-radius: 50%;
    background: var(--m-heartbeat);
    outline: 1px solid var(--line);
    pointer-events: none;
  }
</style>
