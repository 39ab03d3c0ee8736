<!-- Draws what changes between steps: the rings of the timers, and the pulses of heartbeats. -->
<script lang="ts">
  import type { Host } from "../../engine/types";
  import { isRunningOut } from "../../engine/model/picture/timer-deadlines";
  import type { Picture } from "../../engine/model/picture/picture";
  import Marks from "../pieces/Marks.svelte";
  import type { Box, Mark, Point } from "../pieces/marks";
  import { ringMarks, TIME_SLOT, TIME_TEXT, timeLeftText } from "../pieces/timer-ring";
  import { label } from "../pieces/text";
  import { buffered } from "../../ui/buffered.svelte";
  import { Cache, deduplicator } from "../../ui/cache";
  import { topicBoxes } from "./hit-test";
  import { cellOf } from "./layout";
  import type { Scene } from "./scene-items";
  import { pointAt, trackBetween } from "./link-routes";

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

  type Ring = { key: string; host: Host; zone: Box; layer: number; marks: Mark[] };

  const keepers = new Cache<(marks: Mark[]) => Mark[]>(64);
  const isQuiet = $derived(scene.hidden.includes("timers"));
  /** Without animation, a ring moves once per second. Its number stays exact. */
  const ringAt_us = $derived(
    reduced && moving ? Math.floor(picture.at_us / SECOND_US) * SECOND_US : picture.at_us,
  );
  /** The notes of all hosts, by host and topic. */
  const notes = $derived(
    new Map(
      scene.hosts.flatMap(({ key, marks, origin }) =>
        topicBoxes(marks, origin).map(({ topic, box }) => [`${key} ${topic}`, box] as const),
      ),
    ),
  );
  const noteAt = (host: Host, topic: string): Box | undefined => notes.get(`${host} ${topic}`);
  const keepRings = deduplicator<Ring[]>();
  const rings = buffered(() =>
    keepRings(
      picture.deadlines.flatMap((deadline) => {
        const { host, pinned } = deadline;
        const slot = cellOf(scene.layout, host);
        const isUrgent = isRunningOut(deadline, picture.at_us);
        if (!slot || !(isUrgent || pinned || noteAt(host, "ephemeral"))) return [];
        const { zone, anchor } = slot;
        const radius = zone.width / 2;
        const layers = [ringMarks(deadline, ringAt_us, radius)];
        const note = noteAt(host, "ring");
        if (note) {
          const x = note.x - anchor.x + TIME_SLOT.padding;
          const y = note.y - anchor.y + TIME_SLOT.height / 2;
          layers.push([label(timeLeftText(deadline, picture.at_us), x, y, TIME_TEXT)]);
        }
        return layers.map((marks, layer) => {
          const key = `${host} ${layer}`;
          return { key, host, zone, layer, marks: keepers.get(key, deduplicator)(marks) };
        });
      }),
    ),
  );

  // A pulse takes longer than its heartbeat, so a still picture has none.
  const keepPulses = deduplicator<(Point & { id: string })[]>();
  const pulses = buffered(() =>
    keepPulses(
      (moving && !reduced && !isQuiet ? picture.pulses() : []).flatMap(
        ({ id, from, to, progress, blocked }) => {
          const track = trackBetween(scene.layout, from, to);
          return track && !(blocked && progress > 0.45) ? { id, ...pointAt(track, progress) } : [];
        },
      ),
    ),
  );
</script>

{#each rings.current as { key, host, zone, layer, marks } (key)}
  {const reach = $derived(zone.width / 2 + MARGIN)}
  <svg
    viewBox="{-reach} {-reach} {2 * reach} {2 * reach}"
    aria-hidden="true"
    data-ring={key}
    class={{ label: layer > 0 }}
    data-theme={host === lit ? "light" : undefined}
    style:left="{(zone.x - MARGIN) * scale}px"
    style:top="{(zone.y - MARGIN) * scale}px"
    style:width="{2 * reach * scale}px"
  >
    <Marks {marks} />
  </svg>
{/each}
{#each pulses.current as { id, x, y } (id)}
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
    width: 0.875rem;
    height: 0.875rem;
    border: 0.1875rem solid var(--board);
    border-radius: 50%;
    background: var(--m-heartbeat);
    outline: 1px solid var(--line);
    pointer-events: none;
  }
</style>
