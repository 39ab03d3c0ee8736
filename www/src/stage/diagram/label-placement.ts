// Places each note beside its point on a lane, where it covers no other label and few arrows.
import { groupBy } from "../../engine/model/group-by";
import type { Piece } from "../pieces/marks";
import { type Box, boxAround, type Extent, isNear, isWithin, overlaps, type Point } from "./box";
import { CUT_BAR_HEIGHT, DECISION_BAR_HEIGHT, type LaneLayout } from "./layout";
import { type Note, Priority } from "./notes";
import { type Plot, type Segment, xAt } from "./plot";

export type Label = { note: Note; box: Box; piece: Piece; cost: number };

/** The distance of a label from a lane's center line. It clears the boxes of disk writes. */
export const LANE_CLEARANCE = 6;
/** The distance between labels. Two texts on one line must not read as one. */
const MARGIN = { x: 8, y: 2 };
/** More labels would hide the arrows and cost too much time. */
const LABELS_MAX = 120;
/** Within this distance on a lane, one label serves all messages with its text. */
const REPEAT_DISTANCE = 110;
const CROSS_SIZE = 10;
/** What makes a place worse. The last three count for each line that passes under the label. */
const COST = { below: 0.1, tileBelow: 1, arrow: 1, thinArrow: 0.5, decision: 0.4 };
/** How much worse the place of a larger form may be. */
const GROWTH_COST_MAX = 3;
/** The highest cost at which a note is still shown. */
const COST_MAX: Record<Priority, number> = {
  [Priority.Selected]: Infinity,
  [Priority.Named]: Infinity,
  [Priority.Main]: 8,
  [Priority.Tile]: 4,
  [Priority.Other]: 3.5,
  [Priority.Repeated]: 1.5,
  [Priority.Faint]: 1.5,
};

/** A label's left edge is at `anchor.x + offset - share * width`. */
type Alignment = { share: number; offset: number; cost: number };

const ALIGNMENTS: Record<Note["kind"], Alignment[]> = {
  message: [
    { share: 0, offset: -5, cost: 0 },
    { share: 0, offset: 8, cost: 0.3 },
    { share: 0.5, offset: 0, cost: 0.9 },
    { share: 1, offset: 5, cost: 1.4 },
    { share: 1, offset: -6, cost: 1.6 },
  ],
  tile: [
    { share: 0, offset: 4, cost: 0 },
    { share: 0.5, offset: 0, cost: 0.2 },
    { share: 1, offset: -2, cost: 0.4 },
  ],
  decision: [
    { share: 0.5, offset: 0, cost: 0 },
    { share: 0, offset: -8, cost: 1 },
    { share: 1, offset: 8, cost: 2 },
  ],
};

/**
 * Returns the labels that have room within `bounds`. Notes of one priority first get their smallest
 * forms and then grow, so that one long label does not displace several others.
 */
export function placeLabels(
  notes: readonly Note[],
  plot: Plot,
  layout: LaneLayout,
  bounds: Extent,
): Label[] {
  const inView = notes
    .filter(({ anchor: { x } }) => bounds.left <= x && x <= bounds.right)
    .sort((a, b) => a.priority - b.priority || a.anchor.x - b.anchor.x);
  const placer = new Placer(plot, layout, bounds);

  // The decisions come first, because the other labels avoid their lines.
  const decisions = inView.filter(({ kind }) => kind === "decision");
  const others = inView.filter(({ kind }) => kind !== "decision");
  for (const group of [decisions, ...groupBy(others, ({ priority }) => `${priority}`).values()]) {
    const placed = group.filter((note) => placer.add(note));
    // A label that moves as it grows can make room for an earlier one, so each gets a second turn.
    for (const note of [...placed, ...placed]) placer.grow(note);
  }
  return [...placer.labels.values()];
}

class Placer {
  readonly labels = new Map<Note, Label>();
  readonly #segments: readonly Segment[];
  readonly #icons: Box[];
  readonly #crosses: Box[];
  readonly #layout: LaneLayout;
  /** The top of the room for labels. The bar of the blocked links is free while there are none. */
  readonly #top: number;
  readonly #bounds: Extent;

  constructor({ segments, milestones, cuts }: Plot, layout: LaneLayout, bounds: Extent) {
    this.#segments = segments;
    this.#icons = milestones.map(({ box }) => box);
    this.#crosses = segments.flatMap(({ arrow, to }) =>
      arrow.lost ? boxAround(to, CROSS_SIZE, CROSS_SIZE) : [],
    );
    this.#layout = layout;
    this.#top = cuts.length > 0 ? CUT_BAR_HEIGHT : 0;
    this.#bounds = bounds;
  }

  /** Places a note's smallest form. Returns false if it has no room, or is not needed. */
  add(note: Note): boolean {
    const smallest = note.forms.at(-1);
    if (!smallest || this.labels.size >= LABELS_MAX || this.#repeatsLabel(note)) return false;
    return this.#place(note, smallest, COST_MAX[note.priority]);
  }

  /** Replaces a note's label with the largest form that has room. */
  grow(note: Note): void {
    const label = this.labels.get(note);
    if (!label) return;
    for (const piece of note.forms.slice(0, note.forms.indexOf(label.piece))) {
      // Another line, such as a tally, is worth as much as the label itself.
      const addsLine = piece.box.height > label.piece.box.height;
      const worth = addsLine || note.priority === Priority.Selected ? COST_MAX[note.priority] : 0;
      if (this.#place(note, piece, Math.max(worth, label.cost + GROWTH_COST_MAX))) return;
    }
  }

  #repeatsLabel({ text, anchor, priority }: Note): boolean {
    if (priority < Priority.Repeated || text === "") return false;
    return [...this.labels.keys()].some(
      (other) =>
        other.text === text &&
        other.anchor.y === anchor.y &&
        Math.abs(other.anchor.x - anchor.x) < REPEAT_DISTANCE,
    );
  }

  #place(note: Note, piece: Piece, costMax: number): boolean {
    const { x } = note.anchor;
    const reach = piece.box.width + 2 * MARGIN.x;
    const area = { left: x - reach, right: x + reach };
    const others = [...this.labels.values()].filter((label) => label.note !== note);
    const crosses = note.priority === Priority.Selected ? [] : this.#crosses;
    const taken = [...this.#icons, ...crosses, ...others.map(({ box }) => box)].filter((box) =>
      isNear(box, area),
    );
    const isFree = (box: Box): boolean =>
      isWithin(box, this.#bounds) &&
      !taken.some((other) => overlaps(box, other, MARGIN.x, MARGIN.y));
    const free = this.#candidates(note, piece).filter(({ box }) => isFree(box));
    if (free.length === 0) return false;

    const arrows = this.#segments.filter(({ from, to }) => from.x < area.right && to.x > area.left);
    const lines = others.flatMap(({ note }) => (note.kind === "decision" ? note.anchor : []));
    let best: Box | null = null;
    let bestCost = costMax;
    for (const { box, cost: base } of free) {
      const cost = base + crossingCost(box, arrows, lines);
      if (cost < bestCost) [best, bestCost] = [box, cost];
    }
    if (best) this.labels.set(note, { note, box: best, piece, cost: bestCost });
    return best !== null;
  }

  #candidates(note: Note, { box: { width, height } }: Piece): { box: Box; cost: number }[] {
    return this.#rows(note, height).flatMap(({ top, cost: rowCost }) =>
      ALIGNMENTS[note.kind].map(({ share, offset, cost }) => {
        const left = note.anchor.x + offset - share * width;
        const box = { left, right: left + width, top, bottom: top + height };
        return { box, cost: rowCost + cost };
      }),
    );
  }

  /** The places directly above and below a note's lane, as far as they reach no other lane. */
  #rows({ kind, anchor: { y } }: Note, height: number): { top: number; cost: number }[] {
    const { lanes, spacing, height: bottom } = this.#layout;
    if (kind === "decision") return [{ top: bottom - DECISION_BAR_HEIGHT + 2, cost: 0 }];

    const ys = [...lanes.values()];
    const roomAbove = y === ys[0] ? y - this.#top : spacing - LANE_CLEARANCE;
    // A label in the middle between two lanes always belongs to the lower one.
    const roomBelow = y === ys.at(-1) ? bottom - y : spacing - 2 * LANE_CLEARANCE;
    const below = kind === "tile" ? COST.tileBelow : COST.below;
    const needed = LANE_CLEARANCE + height;
    return [
      ...(needed <= roomAbove ? [{ top: y - needed, cost: 0 }] : []),
      ...(needed <= roomBelow ? [{ top: y + LANE_CLEARANCE, cost: below }] : []),
    ];
  }
}

function crossingCost(box: Box, arrows: readonly Segment[], lines: readonly Point[]): number {
  const crossed = lines.filter(({ x, y }) => box.left < x && x < box.right && y < box.bottom);
  let cost = COST.decision * crossed.length;
  for (const segment of arrows) {
    const { from, to, arrow } = segment;
    const top = Math.max(box.top, Math.min(from.y, to.y));
    const bottom = Math.min(box.bottom, Math.max(from.y, to.y));
    if (top >= bottom) continue;
    const xs = [xAt(segment, top), xAt(segment, bottom)];
    if (Math.max(...xs) < box.left || Math.min(...xs) > box.right) continue;
    cost += arrow.flight.reply || arrow.blocked ? COST.thinArrow : COST.arrow;
  }
  return cost;
}
