// Places the labels of a partition and of the links with a fault. A label covers no other link. If
// it has no room on its own line, it stands aside and points at it.
import { called, sidOf } from "../../engine/model/hosts";
import type { Picture, Selection } from "../../engine/model/picture/picture";
import { t } from "../../i18n/t.svelte";
import { flag } from "../pieces/chip";
import { type Box, explained, type Piece, type Point } from "../pieces/marks";
import { noteOf } from "./flag-placement";
import { timeLeft, withTimeLeft } from "./flags";
import { centerOf, distanceToBox, isClear } from "./geometry";
import {
  coversLine,
  hasClearPointer,
  type Lines,
  nearestFreeBox,
  type Placed,
  placeLabel,
  pointerMarks,
  withPointer,
} from "./label-placement";
import type { Layout } from "./layout";
import { pointAt, pointBeside, type Track, trackBetween } from "./link-routes";
import { linesOf, linkLabels } from "./links";
import type { Partition } from "./partition-boundary";
import type { Scene } from "./scene-items";

/** Positions along a link, from the middle outwards, and then beside it. */
const SHARES = [0.5, 0.44, 0.56, 0.38, 0.62, 0.32, 0.68, 0.26, 0.74, 0.2, 0.8];
const OFFSETS = [0, 18, -18];
/** How far a label may stand from its line before a smaller form is tried. */
const REACH = 110;
/** A label without a pointer stays this much further from other links, or it could be theirs. */
const AMPLE_GAP = 5;

/** Adds the labels to the scene, and their boxes to `taken`. */
export function addFaultLabels(scene: Scene, picture: Picture, taken: Box[]): void {
  const { layout, partition } = scene;
  const add = (
    key: string,
    placed: Placed | null,
    topic: string,
    selects: NonNullable<Selection>,
  ): void => {
    if (!placed) return;
    const marks = [explained(topic, 0, 0, placed.piece)];
    scene.notes.push({ ...noteOf(key, placed), marks, selects });
    taken.push(placed.box);
  };

  if (partition) {
    const forms = partitionForms(partition, picture);
    const points = partition.boxes.map(centerOf).sort((a, b) => a.y - b.y);
    const lines = linesOf(scene);
    const placed =
      placeLabel(layout, forms, points, taken, lines) ??
      placeAside(scene, forms, points, taken, lines);
    add("partition", placed, "partition", { kind: "partition" });
  }

  for (const link of scene.links) {
    linkLabels(link, picture).forEach(({ topic, forms }, index) => {
      const placed = placeOnLink(scene, forms, link.track, taken, linesOf(scene, link.name));
      add(`${link.name} ${index}`, placed, topic, { kind: "way", a: link.a, b: link.b });
    });
  }
}

function partitionForms({ sides, boundaries }: Partition, picture: Picture): Piece[] {
  const word = t("stage.partition");
  const texts = [word];
  // A client stands on one side of the boundary, although it can reach both.
  const sparesClients =
    picture.clients.length > 0 &&
    picture.cuts.every(({ from, to }) => sidOf(from) !== null && sidOf(to) !== null);
  if (boundaries.length > 1) {
    // The sides need naming only if the boundary does not make them obvious.
    const names = sides.map((side) => side.map((host) => called(host, picture.servers)).join(" "));
    texts.unshift(`${word} ${names.join(" | ")}`);
  } else if (sparesClients && boundaries.length === 1) {
    texts.unshift(t("stage.partition.servers"));
  }

  const left = timeLeft(picture, picture.cuts);
  return texts
    .map((text) => withTimeLeft(text, left))
    .concat(left ?? [])
    .map((text) => flag(text, "fault"));
}

function placeOnLink(
  scene: Scene,
  forms: readonly Piece[],
  track: Track,
  taken: readonly Box[],
  others: Lines,
): Placed | null {
  const { layout } = scene;
  const points = OFFSETS.flatMap((offset) =>
    SHARES.map((share) => pointBeside(track, share, offset)),
  );
  // Links come and go during an election. A label that avoids them all can stay in place.
  const possible = serverLines(layout).filter((line) => line !== track.points);
  const distinct = { ...others, gap: others.gap + AMPLE_GAP };
  const steady = { ...distinct, lines: [...others.lines, ...possible] };

  for (const form of forms) {
    const placed =
      placeLabel(layout, [form], points, taken, steady) ??
      placeLabel(layout, [form], points, taken, distinct);
    if (placed) return placed;
  }
  const targets = SHARES.map((share) => pointAt(track, share));
  return placeAside(scene, forms, targets, taken, others);
}

function serverLines(layout: Layout): Point[][] {
  const servers = [...layout.servers.keys()];
  return servers.flatMap((a) =>
    servers.filter((b) => a < b).map((b) => trackBetween(layout, a, b)?.points ?? []),
  );
}

/** Places a label away from its line, with a pointer to one of `targets`. */
function placeAside(
  { layout, spots }: Scene,
  forms: readonly Piece[],
  targets: readonly Point[],
  taken: readonly Box[],
  lines: Lines,
): Placed | null {
  // A pointer to a crossing, or to a hidden part of the line, would be ambiguous.
  const isDistinct = (point: Point): boolean => {
    const dot = { ...point, width: 0, height: 0 };
    return isClear(dot, taken, 2) && !coversLine(dot, lines);
  };
  const target = targets.find(isDistinct) ?? targets[0];
  const smallest = forms.at(-1);
  if (!target || !smallest) return null;

  const isOffLines = (box: Box): boolean => !coversLine(box, lines);
  const accepts = (box: Box): boolean => isOffLines(box) && hasClearPointer(box, target, taken);
  const isVisible = taken.every((box) => distanceToBox(target, box) > 0);
  for (const piece of isVisible ? forms : []) {
    const box = nearestFreeBox(layout, piece.box, { target, reach: REACH }, taken, accepts);
    if (box) return { piece: withPointer(piece, box, target), box };
  }

  // The label is the way to select a fault, so it appears even in a crowd. Its pointer then passes
  // behind whatever is in between.
  const box = nearestFreeBox(layout, smallest.box, { target, reach: Infinity }, taken, isOffLines);
  if (!box) return null;
  spots.push(...pointerMarks(centerOf(box), target));
  return { piece: smallest, box };
}
