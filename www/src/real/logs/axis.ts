// The chart's axis. Elections take milliseconds and terms take days, so durations are compressed.

/** The position of a line, and its time if it has one. */
export type Mark = { position: number; ms: number | null };

export type Axis = {
  /** Maps the position of a line to a percentage of the width. */
  x: (position: number) => number;
  stops: number;
};

/** A mark and its distance from the first one, in the units of `gapWidth`. */
type Stop = Mark & { offset: number };

/** Longer gaps are no wider than this one. */
const GAP_MS_MAX = 30_000;
/** The width of a gap next to a mark without a time. */
const UNKNOWN_GAP_WIDTH = 10;

/** Returns the relative width of a gap. The square root compresses long durations. */
function gapWidth(from: Mark, to: Mark): number {
  if (from.ms === null || to.ms === null) return UNKNOWN_GAP_WIDTH;
  return 1 + Math.sqrt(Math.min(GAP_MS_MAX, Math.max(0, to.ms - from.ms)));
}

/**
 * Builds an axis with a stop at each mark. It is linear between stops. The part between the
 * positions `first` and `last` gets at least half of the width.
 */
export function axisOf(marks: readonly Mark[], first: number, last: number): Axis {
  const points = [...new Map(marks.map((mark) => [mark.position, mark])).values()];
  points.sort((a, b) => a.position - b.position);

  const gaps = points.map((point, index) => {
    const previous = points[index - 1];
    const isInside = first < point.position && point.position <= last;
    return { point, isInside, width: previous ? gapWidth(previous, point) : 0 };
  });
  const widthOf = (isInside: boolean): number =>
    gaps.reduce((sum, gap) => sum + (gap.isInside === isInside ? gap.width : 0), 0);
  const zoom = Math.max(1, widthOf(false) / (widthOf(true) || 1));

  const stops: Stop[] = [];
  let total = 0;
  for (const { point, isInside, width } of gaps) {
    total += isInside ? zoom * width : width;
    stops.push({ ...point, offset: total });
  }

  function x(position: number): number {
    const after = stops.findIndex((stop) => stop.position >= position);
    const from = stops[after - 1];
    const to = stops[after];
    // The position is after the last stop.
    if (!to) return 100;
    // The position is at or before the first stop.
    if (!from) return 0;

    const share = (position - from.position) / (to.position - from.position);
    return (100 * (from.offset + share * (to.offset - from.offset))) / total;
  }

  return { x, stops: stops.length };
}
