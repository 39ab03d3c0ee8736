// A script that has been played to its end, for tests that read its pictures.
import { readFile } from "node:fs/promises";

import type { Frames } from "../../src/engine/model/record/fold-frames";
import type { Picture } from "../../src/engine/model/picture/picture";
import type { BranchRecord } from "../../src/engine/model/record/branch-record";
import { playedFrames } from "./real";
import { recordOf, stepPictureAt } from "./step-pictures";

/** `pictures` has the picture at the start of each step. */
export type Played = Frames & { pictures: Picture[]; record: BranchRecord };

export async function played(script: string): Promise<Played> {
  const frames = await playedFrames(script);
  const record = recordOf(frames);
  record.close();
  const pictures = frames.map(({ position }) => stepPictureAt(record, position).picture);
  return { frameAt: (position) => record.frame(position), pictures, record };
}

/** Plays a file of `lessons/`, such as `scenarios/sync/sync-diff`. */
export async function playedFile(name: string): Promise<Played> {
  return played(await readFile(new URL(`../../../lessons/${name}.txt`, import.meta.url), "utf8"));
}
