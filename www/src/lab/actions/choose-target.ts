// Actions that wait for the user to choose their targets.
import type { Sid } from "../../engine/types";

/** The actions that a key can start before their target is selected. */
export type TargetedAction =
  | "crash"
  | "start"
  | "hold"
  | "release"
  | "drop"
  | "deliver"
  | "duplicate"
  | "earlier"
  | "later";

export type PendingAction =
  | { kind: "server" | "message"; action: TargetedAction }
  /** `side` has the servers chosen so far. All others form the second side. */
  | { kind: "partition"; side: readonly Sid[]; seconds?: number | null }
  | { kind: "link"; from: Sid | null; oneWay: boolean };
