// The clip of a screen that declares no beats. It plays those that the simulator has found.
import { decisionsIn, type Excerpt } from "../../../engine/model/playback/beats/excerpt";
import type { BranchRecord } from "../../../engine/model/record/branch-record";
import type { Part } from "../../../i18n/parts";
import { beatParts } from "../../clips/beat-parts";
import { type Offer, offerIn } from "./offer";

export type FoundClip = Excerpt & {
  /** One for each beat. */
  captions: readonly (() => readonly Part[])[];
  offer: Offer | undefined;
};

export function planFoundClip(record: BranchRecord, from: number, to: number): FoundClip {
  const beats = decisionsIn(record, from, to);
  const captions = beats.map((beat) => () => beatParts(record, beat));
  const offer = beats[0] && offerIn({ record, after: from, to: beats[0].position });
  return { from, to, beats, captions, offer };
}
