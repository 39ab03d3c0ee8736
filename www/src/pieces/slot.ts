// One voter's slot in a quorum tally. The origin is the top left corner.
import type { QuorumProgress } from "../core/types";
import { sized, type Mark, type Piece } from "./marks";
import { box } from "./outlines";
import { label } from "./text";

/** Before a leader has chosen the new epoch, it counts the `acceptedEpoch` reports of learners. */
export type Counted = QuorumProgress["of"] | "reports";

export const countedIn = ({ of, epoch }: Pick<QuorumProgress, "of" | "epoch">): Counted =>
  of === "promises" && epoch === null ? "reports" : of;

/** The counting server knows only whether it has counted a voter, and not why it has not. */
export function quorumSlot(
  of: Counted,
  isCounted: boolean,
  name: string,
  width = 40,
  height = 30,
): Piece {
  const family = of === "votes" ? "election" : of === "acks" ? "broadcast" : "sync";
  const d = box(0, 0, width, height, height / 4);
  const marks: Mark[] = isCounted
    ? [
        { d, fill: `lip-m-${family}`, dy: 2 },
        { d, fill: `m-${family}` },
      ]
    : [{ d, stroke: "line", width: 1.3, dash: "4 3" }];
  const fill = isCounted ? `i-${family}` : "muted";
  const size = height > 24 ? 13 : 12;
  marks.push(label(name, width / 2, height / 2, { size, weight: 700, fill }, "middle"));
  return sized(width, height + 2, marks);
}
