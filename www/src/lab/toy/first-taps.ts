// The taps that the front door offers first. Their answers are recorded at build time, so that they
// work while the simulator is loading. A recorded action has a fixed time, so such a tap jumps there.
import type { LabWith } from "../../engine/model/api";
import { type Color, COLOR_PATH, COLORS } from "../../engine/model/picture/value-colors";
import { writeLines } from "../actions/quick-write";
import { SERVERS } from "./run";

export type Tap = { server: number } | { color: Color };

export const FIRST_TAPS: readonly Tap[] = [
  ...SERVERS.map((server) => ({ server })),
  ...COLORS.map((color) => ({ color })),
];

/** The time from the opening write to a recorded tap. Only heartbeats are in flight by then. */
const TAP_AFTER_US = 8_000_000;
/**
 * Until the simulator has loaded, playback stops this long before that time. Going further would
 * make the page ask for steps that are not recorded, and the tap would have to wait behind that.
 */
const MARGIN_US = 2_000_000;

type Door = LabWith<"player">;

const tapTime = ({ recording, preparedSteps }: Door): number =>
  (recording?.record.timeAt(preparedSteps) ?? 0) + TAP_AFTER_US;

export const isNearTapTime = (lab: Door): boolean =>
  (lab.picture?.at_us ?? 0) >= tapTime(lab) - MARGIN_US;

function seekTime(lab: Door, at_us: number): void {
  const position = lab.recording?.timeMap.positionAt(at_us);
  if (position !== undefined) lab.player.seekPosition(position);
}

export const seekTapTime = (lab: Door): void => seekTime(lab, tapTime(lab));

/** Skips what follows the opening or a recorded tap, for a visitor who prefers no motion. */
export const seekRecordedResult = (lab: Door): void =>
  seekTime(lab, (lab.picture?.at_us ?? 0) + TAP_AFTER_US);

/** A tap crashes or restarts a server, or writes a color. */
export function linesOf({ picture }: Door, tap: Tap): string[] {
  const client = picture?.clients[0];
  if (!picture || !client) return [];
  if ("color" in tap) return writeLines(client, COLOR_PATH, picture, tap.color);

  const isUp = picture.servers.some(({ sid, up }) => sid === tap.server && up);
  return [`${isUp ? "crash" : "start"} ${tap.server}`];
}
