// Sorts the findings that belong to no incident into the folded lines below the incidents.
import type { Finding, Summary } from "./types";

const FOLDS = ["problems", "harmless", "routine", "unknown"] as const;
const HARMLESS_KINDS = ["harmless", "channel-closed", "client-closed"];

export type Fold = { name: (typeof FOLDS)[number]; findings: Finding[] };

function foldOf({ kind, incident, is_healed, severity }: Finding): Fold["name"] | null {
  // The line counts all unknown messages, so it also lists those within an incident.
  if (kind === "unrecognized") return "unknown";
  if (incident !== null) return null;
  if (is_healed || HARMLESS_KINDS.includes(kind)) return "harmless";
  // The number of incidents is limited, and a problem beyond the limit is not routine.
  return severity === "problem" ? "problems" : "routine";
}

/** Returns the folds that are not empty. Elections come first in theirs. */
export function foldsOf({ findings }: Summary): Fold[] {
  const elections = findings.filter(({ kind }) => kind === "election");
  const sorted = [...elections, ...findings.filter(({ kind }) => kind !== "election")];
  return FOLDS.map((name) => ({
    name,
    findings: sorted.filter((finding) => foldOf(finding) === name),
  })).filter((fold) => fold.findings.length > 0);
}
