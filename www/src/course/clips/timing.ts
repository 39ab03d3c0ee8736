// The timing of a clip: where the cursor is at each millisecond of its playback.
import type { Place, TimeMap } from "../../engine/model/record/time-map";

/** A move to a position, and a pause there. Times are in milliseconds at speed 1. */
export type Segment = {
  position: number;
  travel: number;
  pause: number;
  /** While time is fast-forwarded: the simulated time at which that began, in microseconds. */
  skipsFrom_us: number | null;
  /** True if simulated time passes evenly, so that a timer drains at a constant rate. */
  isEven?: boolean;
  /** If set, the cursor moves only at this interval. Drawing a new step in every frame is expensive. */
  stride?: number;
};

/** A part of a run, from one position to another. */
export type Timing = { from: number; to: number; segments: readonly Segment[] };

export type Instant = Place & Pick<Segment, "skipsFrom_us">;

export const travelOf = (segments: readonly Segment[]): number =>
  segments.reduce((sum, { travel }) => sum + travel, 0);

export const durationOf = (segments: readonly Segment[]): number =>
  segments.reduce((sum, { pause }) => sum + pause, travelOf(segments));

/** Returns null after the end. */
export function instantAt(
  { from, segments }: Timing,
  timeMap: TimeMap,
  ms: number,
): Instant | null {
  if (ms === 0) return { position: from, fraction: 0, skipsFrom_us: null };

  let reached = from;
  let elapsed = ms;
  for (const segment of segments) {
    const { position, travel, pause, skipsFrom_us, stride } = segment;
    if (elapsed < travel) {
      const shown = stride ? elapsed - (elapsed % stride) : elapsed;
      return { ...placeWithin(segment, reached, shown / travel, timeMap), skipsFrom_us };
    }
    if (elapsed < travel + pause) return { position, fraction: 0, skipsFrom_us: null };
    elapsed -= travel + pause;
    reached = position;
  }
  return null;
}

/** The time at which playback leaves a place. */
export function timeAt({ from, segments }: Timing, timeMap: TimeMap, place: Place): number {
  const index = segments.findIndex(({ position }) => position > place.position);
  const segment = segments[index];
  if (!segment) return durationOf(segments);

  const origin = timeMap.at(segments[index - 1]?.position ?? from);
  const span = timeMap.at(segment.position) - origin;
  const share = span > 0 ? Math.max(0, timeMap.of(place) - origin) / span : 0;
  return durationOf(segments.slice(0, index)) + share * segment.travel;
}

function placeWithin(segment: Segment, reached: number, share: number, timeMap: TimeMap): Place {
  const { position, fraction } = interpolate(segment, reached, share, timeMap);
  // Steps at the same instant have the same time, and rounding can reach the end early.
  if (position < reached) return { position: reached, fraction: 0 };
  return position < segment.position
    ? { position, fraction }
    : { position: segment.position, fraction: 0 };
}

function interpolate(segment: Segment, reached: number, share: number, timeMap: TimeMap): Place {
  const between = (start: number, end: number): number => start + (end - start) * share;
  if (segment.isEven) {
    const at_us = between(timeMap.timeAt(reached), timeMap.timeAt(segment.position));
    const position = timeMap.positionAt(at_us);
    return { position, fraction: timeMap.fractionAt(position, at_us) };
  }

  const [start, end] = [timeMap.at(reached), timeMap.at(segment.position)];
  if (end > start) return timeMap.place(between(start, end));
  // All steps after the last stop have its display time.
  return { position: Math.floor(between(reached, segment.position)), fraction: 0 };
}
