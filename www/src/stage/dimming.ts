// How a view shows its focus: it is framed, and everything else is dimmed.
import type { Host } from "../engine/types";
import { at, type Mark, type PathMark } from "./pieces/marks";
import { disc } from "./pieces/outlines";
import type { Subject } from "./subject";

/** The opacities of what is dimmed. Its text keeps a contrast of 3:1 (tests/ui/tokens.test.ts). */
export const DIMMED = { entry: 0.66, host: 0.75 };

export const FRAME = { stroke: "ring", width: 2.5 };
export const GLOW_ALPHA = 0.25;

/** The mark behind a host of a text's `@focus`, around the origin. */
export const halo = (radius: number): PathMark => ({
  d: disc(radius),
  fill: "ring",
  fillAlpha: GLOW_ALPHA,
  ...FRAME,
});

/** The hosts of a text's `@focus`, with the ends of its links. Links alone dim no host. */
export function focusedHosts(subject: Pick<Subject, "focus"> | null | undefined): Set<Host> {
  const { hosts = [], links = [] } = subject?.focus ?? {};
  return new Set(hosts.length > 0 ? [...hosts, ...links.flat()] : []);
}

/** The hosts that stand out: those of a caption or an action, or else those of the `@focus`. */
export const litHosts = (
  highlighted: ReadonlySet<Host> | null | undefined,
  subject: Subject,
): ReadonlySet<Host> => (highlighted?.size ? highlighted : focusedHosts(subject));

/** Returns a test for what to dim. A view that has drawn nothing of `focus` dims nothing. */
export function isOutside<T>(focus: ReadonlySet<T>, drawn: readonly T[]): (item: T) => boolean {
  const hasFocus = drawn.some((item) => focus.has(item));
  return (item) => hasFocus && !focus.has(item);
}

export const dimmedIf = (isDimmed: boolean, marks: Mark[], alpha: number): Mark[] =>
  isDimmed && marks.length > 0 ? [at(0, 0, marks, { alpha })] : marks;
