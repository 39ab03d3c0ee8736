// Lays out the track's labels so that none overlap. Positions and widths are in pixels.
import { type Candidate, labelInTurn } from "./label-order";

/** Returns the width of a label. */
export type Measure = (text: string) => number;

/** A range of the track, with alternative labels from the longest to the shortest. */
export type Band<T> = { left: number; right: number; labels: readonly string[]; data: T };
export type PlacedBand<T> = Band<T> & { label: string };

/** A point of the track. Ticks with a higher priority get their labels first. */
export type Tick = Candidate & {
  time: string;
  label: string;
  /** The number of the action among the causes of an ending. It always gets room. */
  cause?: number | undefined;
};
export type PlacedTick<T extends Tick> = T & {
  shows: "both" | "label" | "time" | "none";
  /** The width available to the text. */
  room: number;
  /** True if the text is to the left of the tick, because the track ends on the right. */
  flipped: boolean;
};

const BAND_MIN_PX = 3;
const TICK_GAP_PX = 4;
const TOOTH_PX = 6;

/** Gives each band its longest label that fits. Bands that are too narrow to see are skipped. */
export function placeBands<T>(
  bands: readonly Band<T>[],
  measure: Measure,
  padding: number,
): PlacedBand<T>[] {
  const placed: PlacedBand<T>[] = [];
  for (const band of bands) {
    const left = Math.max(band.left, placed.at(-1)?.right ?? 0);
    if (band.right < left) continue;
    const right = Math.max(band.right, left + BAND_MIN_PX);
    const label = band.labels.find((text) => measure(text) + padding <= right - left) ?? "";
    placed.push({ ...band, left, right, label });
  }
  return placed;
}

/** Returns where to put a label beside a band that is too narrow for it, or null if nowhere. */
export function placeBeside(
  bands: readonly PlacedBand<unknown>[],
  widths: readonly number[],
  width: number,
): (number | null)[] {
  let occupied = 0;
  return bands.map(({ left, right, label }, index) => {
    const needed = widths[index] ?? 0;
    const roomAfter = (bands[index + 1]?.left ?? width) - right;
    const x =
      label !== ""
        ? null
        : needed <= roomAfter
          ? right
          : needed <= left - occupied
            ? left - needed
            : null;
    occupied = x === right ? right + needed : right;
    return x;
  });
}

/**
 * Returns widths that are proportional to the bands' durations and fit into the bands. The track
 * is in playback time, so the bands' own widths say nothing about their durations.
 */
export function widthsToScale(bands: readonly { width: number; duration: number }[]): number[] {
  const scale = bands.reduce(
    (least, { width, duration }) => (duration > 0 ? Math.min(least, width / duration) : least),
    Infinity,
  );
  return bands.map(({ width, duration }) =>
    Math.min(width, Math.max(BAND_MIN_PX, duration > 0 ? duration * scale : 0)),
  );
}

/** A range of the track in which `length_us` of simulated time is compressed. */
export type FoldRange = { left: number; right: number; length_us: number };

/** Joins the folds that are too close to tell apart, and widens each to one tooth of its zigzag. */
export function mergeFolds(folds: readonly FoldRange[]): FoldRange[] {
  const merged: FoldRange[] = [];
  for (const { left, right, length_us } of folds) {
    const last = merged.at(-1);
    if (last && left - last.right < BAND_MIN_PX) {
      last.right = Math.max(last.right, right);
      last.length_us += length_us;
    } else merged.push({ left, right: Math.max(right, left + TOOTH_PX), length_us });
  }
  return merged;
}

/** The path of a zigzag that runs along y = 0. */
export function zigzag(width: number): string {
  const teeth = Math.max(1, Math.round(width / TOOTH_PX));
  const half = (width / teeth / 2).toFixed(2);
  return `M0 2${`l${half} -4l${half} 4`.repeat(teeth)}`;
}

/**
 * Places the numbered ticks. Their numbers move apart where they would overlap, and a label is
 * shown if it fits before the next number.
 */
function placeCauses<T extends Tick>(
  ticks: readonly T[],
  width: number,
  measure: Measure,
  padding: number,
): PlacedTick<T>[] {
  const numberWidth = 2.25 * padding;
  const causes = ticks.filter(({ cause }) => cause !== undefined).sort((a, b) => a.x - b.x);
  const labelWidth = ({ label }: T): number => numberWidth + measure(label) + padding;

  let end = 0;
  return causes.map((tick, index) => {
    const following = causes.length - 1 - index;
    const x = Math.min(Math.max(tick.x, end), width - (following + 1) * numberWidth);
    // Simultaneous causes keep their labels, and push each other to the right.
    const next = causes[index + 1];
    const limit = next && next.x - tick.x >= labelWidth(tick) / 2 ? next.x + numberWidth : width;
    const fits = x + labelWidth(tick) <= Math.min(limit, width - following * numberWidth);
    const hasLabel = fits && x - tick.x < width / 8 && labelWidth(tick) < width / 5;
    const room = hasLabel ? labelWidth(tick) : numberWidth;
    end = x + room;
    return { ...tick, x, room, shows: hasLabel ? "label" : "none", flipped: false };
  });
}

/** Labels as many ticks as fit. `padding` is per label. */
export function placeTicks<T extends Tick>(
  ticks: readonly T[],
  width: number,
  measure: Measure,
  padding: number,
): PlacedTick<T>[] {
  const placed = placeCauses(ticks, width, measure, padding);
  const extent = ({ x, room, flipped }: PlacedTick<T>): [number, number] =>
    flipped ? [x - room, x] : [x, x + room];
  const isFree = (from: number, to: number): boolean =>
    from >= 0 &&
    to <= width &&
    placed.every((other) => extent(other)[1] < from || extent(other)[0] > to);
  const textWidth = ({ time, label }: T, shows: string): number =>
    measure(shows === "both" ? `${time}  ${label}` : shows === "label" ? label : time) + padding;

  const others = ticks.filter(({ cause }) => cause === undefined);
  labelInTurn(others, (tick) => {
    const { x } = tick;
    if (!isFree(Math.max(0, x - TICK_GAP_PX), x)) return false;
    const shows = tick.label === "" ? "time" : "label";
    const room = textWidth(tick, shows);
    const flipped = !isFree(x, x + room);
    const fits = !flipped || (shows === "label" && isFree(x - room, x));
    if (fits) placed.push({ ...tick, shows, room, flipped });
    else if (shows === "label") placed.push({ ...tick, shows: "none", room: 0, flipped: false });
    return fits;
  });

  // The remaining room goes to the times of labeled ticks.
  placed.sort((a, b) => a.x - b.x);
  placed.forEach((tick, index) => {
    if (tick.shows !== "label" || tick.cause !== undefined) return;
    const previous = placed[index - 1];
    const next = placed[index + 1];
    const available = tick.flipped
      ? tick.x - (previous ? extent(previous)[1] : 0)
      : (next ? extent(next)[0] : width) - tick.x;
    const room = textWidth(tick, "both");
    if (room < available) Object.assign(tick, { shows: "both", room });
  });
  // A time directly before a label without one would be read as that label's time.
  return placed.filter((tick, index) => {
    const next = placed[index + 1];
    const isBare = tick.shows === "time" && next?.shows === "label";
    return !isBare || extent(next)[0] - extent(tick)[1] > 2 * padding;
  });
}
