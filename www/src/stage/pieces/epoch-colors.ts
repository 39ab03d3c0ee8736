// The color of an epoch. Five colors repeat, so the number is always printed as well.
import type { Ink } from "./marks";

export type EpochLook = { fill: Ink; lip: Ink };

const COLORS = 5;

export function epochLook(epoch: number): EpochLook {
  const fill = epoch === 0 ? "e0" : `e${((epoch - 1) % COLORS) + 1}`;
  return { fill, lip: `lip-${fill}` };
}
