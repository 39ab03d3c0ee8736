// One voter's slot in a quorum tally. The origin is the top left corner.
import type { QuorumProgress, QuorumSlotState } from "../core/types";
import { sized, type Mark, type Piece } from "./marks";
import { box, hatchBox } from "./outlines";
import { label } from "./text";

/** Before a leader has chosen the new epoch, it counts the `acceptedEpoch` reports of learners. */
export type Counted = QuorumProgress["of"] | "reports";

export const countedIn = ({ of, epoch }: Pick<QuorumProgress, "of" | "epoch">): Counted =>
  of === "promises" && epoch === null ? "reports" : of;

export function quorumSlot(
  of: Counted,
  state: QuorumSlotState,
  name: string,
  width = 40,
  height = 30,
): Piece {
  const family = of === "votes" ? "election" : of === "acks" ? "broadcast" : "sync";
  const d = box(0, 0, width, height, height / 4);
  const marks: Mark[] = [];
  if (state === "in") marks.push({ d, fill: `lip-m-${family}`, dy: 2 }, { d, fill: `m-${family}` });
  else if (state === "expected") {
    const inner = box(1, 1, width - 2, height - 2, height / 4 - 1);
    marks.push({ d: inner, stroke: `m-${family}`, width: 2, dash: "5 3" });
  } else if (state === "cut") {
    marks.push({ d, fill: "holec", stroke: "muted", width: 2, dash: "0.1 4", cap: "round" });
  } else marks.push({ d, fill: "holec", stroke: "edge" });
  if (state === "down") {
    marks.push({ d: hatchBox(width, height, 2, 6), stroke: "line", strokeAlpha: 0.45, width: 1.6 });
  }
  const fill = state === "in" ? `i-${family}` : state === "expected" ? "text" : "muted";
  const size = height > 24 ? 13 : 12;
  marks.push(label(name, width / 2, height / 2, { size, weight: 700, fill }, "middle"));
  return sized(width, height + 2, marks);
}
