// Finds the election that followed the user's last action.
import type { LabWith } from "../../engine/model/api";
import { isSentence } from "../../engine/sentences";
import type { Host } from "../../engine/types";

/** Bounds the search in a busy run. */
const BEATS_SEARCHED = 200;
const isWin = isSentence("phase.win.epoch", "phase.win.zxid", "phase.win.id", "phase.win.tie");

export type Win = { host: Host; position: number };

/** The last beat up to the cursor that says why a server won, unless an action has followed it. */
export function winAfterLastAction(lab: LabWith<never>): Win | null {
  const record = lab.recording?.record;
  const action = lab.actions.findLast(({ position }) => position <= lab.position);
  if (!record || !action) return null;

  const from = Math.max(action.position, lab.preparedSteps);
  let beat = record.beat(lab.position);
  for (let count = 0; beat && beat.position > from && count < BEATS_SEARCHED; count += 1) {
    const host = beat.sentences.find(isWin)?.host;
    if (host) return { host, position: beat.position };
    beat = record.beat(beat.position - 1);
  }
  return null;
}
