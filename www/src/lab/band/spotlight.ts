import type { Subject } from "../../stage/subject";
import type { ChosenEvidence } from "./chosen-evidence";

/** What a text beside the run is about. The views mark it instead of the caption's subject. */
export type Spotlight = Subject & { evidence: ChosenEvidence | null };

export const asksForCalls = (spotlight: Spotlight | null): boolean =>
  spotlight?.evidence?.kind === "calls" || spotlight?.evidence?.kind === "timeouts";
