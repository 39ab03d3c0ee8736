// Plays scripts in the simulator and returns pictures of their steps.
import type { Frame } from "../../src/engine/types";
import { pictureAt, type Picture } from "../../src/engine/model/picture/picture";
import { BranchRecord } from "../../src/engine/model/record/branch-record";
import { playedFrames } from "./real";

/** Longer scenarios only repeat one request. */
const STEPS_MAX = 1500;
const STILL = { heartbeats: false, reducedMotion: false };

export type StepPicture = { picture: Picture; path: string | null };

export const playFrames = (script: string): Promise<Frame[]> => playedFrames(script, STEPS_MAX);

export function recordOf(frames: readonly Frame[]): BranchRecord {
  const record = new BranchRecord();
  record.append(frames);
  return record;
}

export function stepPictureAt(record: BranchRecord, position: number): StepPicture {
  const picture = pictureAt(record, { branch: 0, position, fraction: 0 }, STILL);
  if (!picture) throw new Error(`no step ${position}`);
  return { picture, path: record.subject(position) };
}

/** The last step of each timeline marker, vote switch and hold, the busiest step, and the end. */
export function sampledPositions(frames: readonly Frame[]): number[] {
  const positions = new Map<string, number>([["end", frames.length - 1]]);
  const inFlight = new Set<string>();
  let most = 0;
  for (const { position, mark, compared, held, sent, ended } of frames) {
    if (mark) positions.set(mark, position);
    if (compared?.some(({ switched }) => switched)) positions.set("switch", position);
    if (held?.length) positions.set("held", position);
    for (const { id, quiet } of sent) if (!quiet) inFlight.add(id);
    for (const { id } of ended) inFlight.delete(id);
    if (inFlight.size > most) positions.set("busiest", position);
    most = Math.max(most, inFlight.size);
  }
  return [...new Set(positions.values())].sort((a, b) => a - b);
}
