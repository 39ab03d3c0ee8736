// The position in a lecture. It is kept in the history entry, so that it survives a reload and Back.
import * as v from "valibot";

import type { Place } from "../../course/lesson/lecture-context";

export type Position = {
  /** 0 is the title slide. The items and the closing slide follow. */
  at: number;
  place?: Place | undefined;
  /** True while the slide that asks the class to join in covers the item. */
  isJoining?: boolean;
};

const StoredPlace = v.looseObject({ step: v.string(), answers: v.array(v.nullable(v.string())) });
const StoredPosition = v.object({
  at: v.pipe(v.number(), v.integer(), v.minValue(0)),
  place: v.fallback(v.optional(StoredPlace), undefined),
  isJoining: v.fallback(v.boolean(), false),
});

/** Earlier releases stored only the item's number. */
export function parsePosition(state: unknown): Position | null {
  const parsed = v.safeParse(StoredPosition, typeof state === "number" ? { at: state } : state);
  return parsed.success ? parsed.output : null;
}

/** Browsers limit the rate of `replaceState`, so an unchanged position is not written again. */
export function savePosition(position: Position): void {
  if (JSON.stringify(position) !== JSON.stringify(window.history.state))
    window.history.replaceState(position, "");
}
