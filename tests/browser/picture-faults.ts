// Judges the geometry of a picture that picture-reader.ts has read.
import { overlappingPairs } from "../../www/tests/support/overlap";
import type { DrawnText, DrawnThing, Reading } from "./picture-reader";

/** In pixels. The tolerance is for rounding. */
const SIZE_MIN = 12 - 0.05;
const OVERLAP_MAX = 2;
/** The share of a thing that must be in view, and of a text that must not be cut off. */
const SHARE_MIN = { seen: 0.8, reachable: 0.9 };

/** Returns a description of each fault, which begins with its kind. */
export function faultsOf(reading: Reading): string[] {
  const visible = reading.texts.filter(({ seenShare }) => seenShare > 0.3);
  const described = (kind: string, isFaulty: (text: DrawnText) => boolean): string[] =>
    visible.filter(isFaulty).map(({ text }) => `${kind} "${text}"`);
  const faults = [
    ...reading.names
      .filter((name) => !isDrawn(name, reading))
      .map(({ text }) => `missing "${text}"`),
    ...reading.marks.filter((mark) => !isInView(mark)).map(({ name }) => `out of view "${name}"`),
    ...overlaps(visible.filter(({ coveredShare }) => coveredShare < 1)),
    ...described("covered", ({ coveredShare }) => coveredShare > 0),
    ...described("clipped", ({ reachableShare }) => reachableShare < SHARE_MIN.reachable),
    ...visible
      .filter(({ size }) => size < SIZE_MIN)
      .map(({ text, size }) => `small "${text}" (${size.toFixed(1)} px)`),
  ];
  return [...new Set(faults)];
}

const isInView = ({ seenShare }: DrawnThing | DrawnText): boolean => seenShare >= SHARE_MIN.seen;

function overlaps(texts: readonly DrawnText[]): string[] {
  const inks = texts.map(({ text, element, seen: { left, top, right, bottom } }) => ({
    text,
    element,
    box: { x: left, y: top, width: right - left, height: bottom - top },
  }));
  return overlappingPairs(inks, OVERLAP_MAX)
    .filter(([first, second]) => first.element !== second.element)
    .map(([first, second]) => `overlap "${first.text}" and "${second.text}"`);
}

/** Epochs are not checked, and paths only in a tree. */
function isDrawn({ kind, text }: Reading["names"][number], reading: Reading): boolean {
  const isAmong = (things: DrawnThing[]): boolean =>
    things.some((thing) => thing.name.toUpperCase() === text.toUpperCase() && isInView(thing));
  const isWritten = (): boolean => {
    const word = new RegExp(`(?<![\\d·]|\\d:)${text}(?!\\d)`);
    return reading.texts.some(
      (one) => isInView(one) && one.coveredShare < 1 && word.test(one.text),
    );
  };

  switch (kind) {
    case "host":
      return isAmong(reading.hosts) || isWritten();
    case "zxid":
      return isWritten();
    case "path":
      // No znode has the prefix of sequential znodes as its name.
      return reading.znodes === null || text.endsWith("-") || isAmong(reading.znodes);
    default:
      return true;
  }
}
