// Finds each server's last truncation. Only the frame of that step lists the removed entries.
import type { DiscardFrame, Sid } from "../../../engine/types";
import type { LabView } from "../../../engine/model/api";

export type Truncated = ReadonlyMap<Sid, DiscardFrame>;

export function truncatedAt(lab: Pick<LabView, "marks" | "frameAt">, position: number): Truncated {
  const discards = lab.marks
    .filter(({ mark, position: step }) => mark === "truncated" && step <= position)
    .flatMap(({ position: step }) => lab.frameAt(step)?.discards ?? []);
  return new Map(discards.map((discard) => [discard.sid, discard]));
}
