// Words a beat that is not playing, for a scrubber or a still picture.
import { pictureAt } from "../../engine/model/picture/picture";
import type { Beat } from "../../engine/model/record/beats";
import type { BranchRecord } from "../../engine/model/record/branch-record";
import { START } from "../../engine/model/record/cursor";
import { captionOf } from "../../i18n/caption";
import type { Part } from "../../i18n/parts";

export function beatParts(record: BranchRecord, { position, sentences }: Beat): readonly Part[] {
  const picture = pictureAt(
    record,
    { ...START, position },
    { heartbeats: false, reducedMotion: true, narrates: "phase", caption: { sentences } },
  );
  return picture ? captionOf(picture).parts : [];
}
