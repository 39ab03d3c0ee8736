// Finds the action with which a clip begins, so that the reader can take it in the picture.
import type { ActionAt, BranchRecord } from "../../../engine/model/record/branch-record";
import type { ActionCategory } from "../../../engine/types";
import { joinRuns } from "../../../lab/timeline/scenario-actions";
import type { StoryClip } from "./story-clip";

const OFFERED: readonly ActionCategory[] = ["fault", "repair", "request"];

/** Returns undefined if the clip begins with messages that no action has caused. */
export function offerOf(
  record: BranchRecord,
  { from, beats, skips }: StoryClip,
): ActionAt | undefined {
  const [first] = beats;
  if (!first || skips.some(({ start_ms, topic }) => topic && start_ms < first.start_ms))
    return undefined;

  const isCause = ({ position }: ActionAt): boolean =>
    first.passages.length > 0
      ? first.passages.some(({ life }) => life.sent === position)
      : position > first.start && !first.isWait;
  const causes = record
    .actions(first.contact)
    .filter((action) => action.position > from && OFFERED.includes(action.details.category))
    .filter(isCause);
  return joinRuns(causes, () => true)[0];
}
