import type { Zxid } from "../types";

export const isSameZxid = (a: Zxid | null, b: Zxid): boolean =>
  a?.epoch === b.epoch && a.counter === b.counter;

/** False for a zxid that names the start of an epoch. */
export const isTransaction = ({ counter }: Zxid): boolean => counter !== 0;
