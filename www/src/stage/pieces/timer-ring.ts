// A timer as a ring that drains, centered on the origin.
import { t } from "../../i18n/t.svelte";
import { type Deadline, isRunningOut, shareLeft } from "../../engine/model/picture/timer-deadlines";
import { fix, type Mark } from "./marks";
import { arc, disc } from "./outlines";
import { textWidth } from "./text";

/** A ring has this many positions, so that it is not drawn again in every frame. */
const POSITIONS = 90;
/** A wait of at most this many seconds has a notch for each. */
const NOTCHES_MAX = 12;

/** `1.6 s`, or `120 ms` for a short wait. */
export function timeLeftText({ due_us, span_us }: Deadline, at_us: number): string {
  const left_us = Math.max(0, due_us - at_us);
  return span_us < 1e6 ? `${Math.round(left_us / 1e4) * 10} ms` : secondsLeftText(left_us);
}

/** Rounds up, to tenths in the last ten seconds. */
export function secondsLeftText(left_us: number): string {
  return left_us > 9.9e6
    ? `${Math.ceil(left_us / 1e6)} s`
    : `${(Math.ceil(left_us / 1e5) / 10).toFixed(1)} s`;
}

/** What happens when a timer fires, or why it cannot. */
export const deadlineEffect = ({ kind, frozen }: Deadline): string =>
  t(`stage.deadline.${!frozen ? kind : kind === "session" ? "frozenSession" : "frozen"}`);

/** The time in a note that states a timer's effect. */
export const TIME_TEXT = { size: 12.5, weight: 800, fill: "text" };
export const TIME_SLOT = { padding: 6, height: 20 };

/** The width of the longest time that a timer shows. */
export function timeWidth(deadline: Deadline): number {
  const first = timeLeftText(deadline, deadline.due_us - deadline.span_us);
  return Math.max(...[first, "0.0 s"].map((text) => textWidth(text, TIME_TEXT)));
}

export const deadlineInk = ({ kind, frozen }: Deadline): string =>
  frozen ? "ice-edge" : kind === "session" ? "m-client" : "m-heartbeat";

/** `radius` is that of the outer edge. The ring is thin until it is running out. */
export function ringMarks(deadline: Deadline, at_us: number, radius: number): Mark[] {
  const share = Math.ceil(shareLeft(deadline, at_us) * POSITIONS) / POSITIONS;
  const width = Math.max(3.5, radius * 0.15);
  const middle = radius - width / 2;
  const stroke = deadlineInk(deadline);
  if (!isRunningOut(deadline, at_us)) return [{ d: arc(middle, share), stroke, width: 2.5 }];
  const seconds = Math.round(deadline.span_us / 1e6);
  const pitch = (2 * Math.PI * middle * 1e6) / deadline.span_us;
  const notches = { d: arc(middle, 1), stroke: "board", width, dash: `2 ${fix(pitch - 2)}` };
  return [
    { d: disc(middle), stroke: "groove", width },
    { d: arc(middle, share), stroke, width, ...(deadline.frozen && { dash: "6 2" }) },
    ...(seconds >= 2 && seconds <= NOTCHES_MAX && !deadline.frozen ? [notches] : []),
  ];
}
