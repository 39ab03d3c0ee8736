import type { Zxid } from "../types";

export const isSameZxid = (a: Zxid | null, b: Zxid): boolean =>
  a?.epoch === b.epoch && a.counter === b.counter;

/** False if the counters show that there are transactions between two zxids. */
export const isAdjacent = (a: Zxid, b: Zxid): boolean =>
  a.epoch === b.epoch ? b.counter - a.counter === 1 : b.counter <= 1;
