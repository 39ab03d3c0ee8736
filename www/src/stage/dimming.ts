// How a view shows its focus: it is marked, and everything else is dimmed. No mark is a closed
// outline, which stands for the selection and for the focus of the keyboard.
import type { Host } from "../engine/types";
import { at, type Box, fix, type Mark, type PathMark } from "./pieces/marks";
import { disc } from "./pieces/outlines";
import type { Subject } from "./subject";

/** The opacities of what is dimmed. Its text keeps a contrast of 3:1 (tests/ui/tokens.test.ts). */
export const DIMMED = { entry: 0.66, host: 0.75 };

const BRACKET_LENGTH = 8;

/** The mark behind a host of a text's `@focus`, around the origin. */
export const halo = (radius: number): PathMark => ({ d: disc(radius), fill: "glow" });

/** Marks the four corners of a box. */
export function brackets({ x, y, width, height }: Box): PathMark {
  const arm = Math.min(BRACKET_LENGTH, width / 4, height / 4);
  const corners = [1, -1].flatMap((dx) =>
    [1, -1].map((dy) => {
      const [left, top] = [dx > 0 ? x : x + width, dy > 0 ? y : y + height];
      return `M${fix(left + dx * arm)} ${fix(top)}H${fix(left)}V${fix(top + dy * arm)}`;
    }),
  );
  return { d: corners.join(""), stroke: "text", width: 2.5, cap: "round", join: "round" };
}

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
