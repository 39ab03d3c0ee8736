// Places each message's label on its own arrow, between two lanes, where it covers nothing.
import { groupBy } from "../../engine/model/group-by";
import type { Piece } from "../pieces/marks";
import { type Box, boxAround, type Extent, isNear, isWithin, overlaps, type Point } from "./box";
import { type LabelForm, labelPiece, labelText } from "./label-forms";
import type { LaneLayout } from "./layout";
import { distanceTo, type Plot, type Segment, xAt } from "./plot";

export type Label = { segment: Segment; center: Point; box: Box; form: LabelForm; piece: Piece };

/** Half the width of the thickest lane. */
export const LANE_CLEARANCE = 5.5;
const MARGIN = 2;
/** From this lane spacing and this scale on, labels are the stage's pills. */
const PILLS = { spacing: 48, scale: 0.12 };
/** More labels would hide the arrows and cost too much time. */
const LABELED_MAX = 160;
/** From this number of copies on, a broadcast has one label. */
const BROADCAST_MIN = 3;
/** The number of copies that are tried for that label. */
const ALTERNATIVES_MAX = 8;
/** The arrow passes at least this far inside its label. */
const INSET = 10;
/** Another message's arrow stays this much further from a label's center than its own. */
const LEAD = 4;
const CROSS_SIZE = 12;
/** About how far a wide label can extend beyond its arrow. */
const LABEL_REACH = 200;
/** The positions within a gap, as shares of its free height. A wider gap has more of them. */
const STOPS = [0.5, 0.25, 0.75, 0, 1, 0.125, 0.375, 0.625, 0.875];
/** What makes a position worse. `crossing` counts for each other arrow under the label. */
const COST = { innerGap: 1.2, offMiddle: 0.3, shifted: 0.7, crossing: 1, alike: 0.35, order: 1 };
const COST_MAX = 7;

/** The space between two neighboring lanes, and the arrows that pass through it. */
type Gap = { top: number; bottom: number; segments: Segment[] };
type Request = {
  segment: Segment;
  /** Equal for messages that have the same label. */
  text: string;
  /** The preferred position as a share of the arrow, if other messages are sent with it. */
  share: number | null;
};

export type LabelOptions = {
  /** Labels stay within this range. */
  bounds: Extent;
  /** Lower ranks get the first pick. Rank 0 is labeled however many arrows cross it. */
  rank: (segment: Segment) => number;
  /**
   * The arrows that earlier calls have labeled or left without a label. They stay as they are, and
   * this call adds its own, so that scrolling places only the labels that come into view.
   */
  settled?: WeakMap<Segment, Label | null> | undefined;
};

/**
 * Returns the labels that have room. Names are placed for all arrows first and then extended, so
 * that one long label does not displace several others.
 */
export function placeLabels(plot: Plot, layout: LaneLayout, options: LabelOptions): Label[] {
  const { bounds, rank, settled } = options;
  const segments = plot.segments.filter(({ from, to }) =>
    isNear({ left: from.x, right: to.x }, bounds),
  );
  const placer = new Placer(plot, segments, layout, bounds);
  for (const segment of segments) {
    const label = settled?.get(segment);
    if (label) placer.labels.set(segment, label);
  }

  const groups = requestsOf(segments, rank)
    .slice(0, LABELED_MAX)
    .filter((copies) => !copies.some(({ segment }) => settled?.get(segment)))
    .filter((copies) => !copies.every(({ segment }) => settled?.has(segment)));
  const hasPills = layout.spacing >= PILLS.spacing && plot.scale >= PILLS.scale;
  const names: LabelForm[] = hasPills ? ["name", "slim-name"] : ["slim-name"];
  const limit = ({ segment }: Request): number => (rank(segment) === 0 ? Infinity : COST_MAX);
  const placed = groups.map((copies) =>
    copies.find((request) => names.some((form) => placer.place(request, form, limit(request)))),
  );
  for (const request of placed) if (request) placer.extend(request, limit(request));

  // Arrows and obstacles beyond the plot are not known yet, and may displace a label near its end.
  for (const { segment } of groups.flat()) {
    if (segment.to.x > plot.right - LABEL_REACH) continue;
    settled?.set(segment, placer.labels.get(segment) ?? null);
  }
  return [...placer.labels.values()];
}

/** Returns, in the order of picking, the alternative arrows for each label. */
function requestsOf(segments: readonly Segment[], rank: LabelOptions["rank"]): Request[][] {
  // Of the messages that are sent together over one link, the last prompts the receiver to act.
  const bundles = groupBy(
    segments,
    ({ arrow: { flight, sent } }) => `${flight.from} ${flight.to} ${sent}`,
  );
  const requests = [...bundles.values()].flatMap((bundle) =>
    bundle
      .map((segment, index) => ({
        segment,
        text: textOf(segment),
        share: bundle.length > 1 ? (index + 0.5) / bundle.length : null,
      }))
      .reverse(),
  );
  const height = ({ segment: { from, to } }: Request): number => Math.abs(to.y - from.y);
  const priority = ({ segment }: Request): number =>
    2 * rank(segment) + Number(segment.arrow.blocked);
  const byRank = (a?: Request, b?: Request): number => (a && b ? priority(a) - priority(b) : 0);
  // Retries pile up behind a blocked link, and share a label like the copies of a broadcast.
  const copyKey = ({ segment: { arrow }, text }: Request): string =>
    `${arrow.flight.from} ${arrow.blocked ? arrow.flight.kind : `${arrow.sent} ${text}`}`;
  return [...groupBy(requests, copyKey).values()]
    .flatMap((copies) =>
      copies.length < BROADCAST_MIN
        ? copies.map((request) => [request])
        : [copies.sort((a, b) => byRank(a, b) || height(b) - height(a))],
    )
    .map((copies) => copies.slice(0, ALTERNATIVES_MAX))
    .sort((a, b) => byRank(a[0], b[0]));
}

const textOf = ({ arrow }: Segment): string => labelText(arrow.flight);

class Placer {
  readonly labels = new Map<Segment, Label>();
  readonly #gaps: Gap[];
  readonly #obstacles: Box[];
  readonly #texts: Map<Segment, string>;
  readonly #bounds: Extent;

  constructor(plot: Plot, segments: Segment[], { lanes }: LaneLayout, bounds: Extent) {
    const ys = [...lanes.values()];
    this.#gaps = ys.slice(1).map((bottom, index) => {
      const top = ys[index] ?? 0;
      const passes = ({ from, to }: Segment): boolean =>
        Math.min(from.y, to.y) < bottom && Math.max(from.y, to.y) > top;
      return { top, bottom, segments: segments.filter(passes) };
    });
    this.#obstacles = [
      ...[...plot.disks, ...plot.milestones].map(({ box }) => box),
      ...segments.flatMap(({ arrow, to }) =>
        arrow.lost ? boxAround(to, CROSS_SIZE, CROSS_SIZE) : [],
      ),
    ];
    this.#texts = new Map(segments.map((segment) => [segment, textOf(segment)]));
    this.#bounds = bounds;
  }

  /** Adds the payload to a label, if there is room. */
  extend(request: Request, costMax: number): void {
    const isPill = this.labels.get(request.segment)?.form === "name";
    this.place(request, isPill ? "full" : "slim-full", costMax);
  }

  /** Gives an arrow a label in the best free position. Returns false if there is none. */
  place(request: Request, form: LabelForm, costMax: number): boolean {
    const { segment } = request;
    const piece = labelPiece(segment.arrow.flight, form);
    const { x: dx, y: dy, width, height } = piece.box;
    const reach = { left: segment.from.x - width, right: segment.to.x + width };
    const taken = [...this.#obstacles];
    for (const label of this.labels.values()) if (label.segment !== segment) taken.push(label.box);
    const nearby = taken.filter((box) => isNear(box, reach, MARGIN));
    let [best, bestCost]: [Label | null, number] = [null, costMax];
    for (const { gap, center, cost: base } of this.#candidates(request, piece)) {
      if (base >= bestCost) break;
      const left = center.x + dx;
      const top = center.y + dy;
      const box = { left, right: left + width, top, bottom: top + height };
      if (!isWithin(box, this.#bounds)) continue;
      if (nearby.some((other) => overlaps(box, other, MARGIN))) continue;
      const cost = base + this.#crossingCost(request, gap, box, center, bestCost - base);
      if (cost < bestCost) [best, bestCost] = [{ segment, center, box, form, piece }, cost];
    }
    if (best) this.labels.set(segment, best);
    return best !== null;
  }

  /** The positions on an arrow that touch no lane, cheapest first. */
  #candidates({ segment, share }: Request, { box }: Piece) {
    const { from, to } = segment;
    const low = Math.min(from.y, to.y);
    const high = Math.max(from.y, to.y);
    const gaps = this.#gaps.filter(({ top, bottom }) => low < bottom && high > top);
    const shift = box.width / 2 - INSET;
    const candidates: { gap: Gap; center: Point; cost: number }[] = [];
    gaps.forEach((gap, index) => {
      const first = Math.max(low, gap.top + LANE_CLEARANCE - box.y);
      const last = Math.min(high, gap.bottom - LANE_CLEARANCE - box.y - box.height);
      if (first > last) return;
      // In the first and the last gap, the label is beside its own sender or receiver.
      const gapCost = index === 0 || index === gaps.length - 1 ? 0 : COST.innerGap;
      const stops = STOPS.slice(0, last - first < 8 ? 1 : last - first < 40 ? 5 : undefined);
      for (const stop of stops) {
        const y = first + (last - first) * stop;
        const along = (y - from.y) / (to.y - from.y);
        const cost =
          gapCost +
          2 * Math.abs(stop - 0.5) * COST.offMiddle +
          (share === null ? 0 : Math.abs(along - share) * COST.order);
        const x = xAt(segment, y);
        candidates.push({ gap, center: { x, y }, cost });
        for (const by of shift > INSET ? [-1, -0.5, 0.5, 1] : []) {
          const center = { x: x + by * shift, y };
          candidates.push({ gap, center, cost: cost + Math.abs(by) * COST.shifted });
        }
      }
    });
    return candidates.sort((a, b) => a.cost - b.cost);
  }

  /** Counting stops at `enough`. */
  #crossingCost(
    { segment, text }: Request,
    gap: Gap,
    box: Box,
    center: Point,
    enough: number,
  ): number {
    const own = distanceTo(segment, center);
    let cost = 0;
    for (const other of gap.segments) {
      if (other === segment || other.from.x > box.right || other.to.x < box.left) continue;
      const a = xAt(other, box.top);
      const b = xAt(other, box.bottom);
      if (Math.max(a, b) < box.left || Math.min(a, b) > box.right) continue;
      const isSameLine = a === xAt(segment, box.top) && b === xAt(segment, box.bottom);
      if (isSameLine || other.arrow.blocked) continue;
      if (this.#texts.get(other) === text) cost += COST.alike;
      else cost += distanceTo(other, center) < own + LEAD ? COST_MAX : COST.crossing;
      if (cost >= enough) break;
    }
    return cost;
  }
}
