import type { Host } from "../../engine/types";
import type { ChosenEvidence } from "./chosen-evidence";

/** What a text beside the run is about. The views mark it instead of the caption's subject. */
export type Spotlight = {
  hosts: ReadonlySet<Host>;
  /** Log entries, such as `1:4`. */
  zxids: readonly string[];
  paths: readonly string[];
  evidence: ChosenEvidence | null;
};

export const asksForCalls = (spotlight: Spotlight | null): boolean =>
  spotlight?.evidence?.kind === "calls" || spotlight?.evidence?.kind === "timeouts";
