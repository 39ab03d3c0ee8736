// Opens the bundled recording of a failover, which tools/record-failover.sh makes.
import { base64 } from "@scure/base";

import dataUrl from "./failover.zrec?url&inline";
import { lastElection } from "./last-write-and-election";
import type { RecordedLab } from "./recorded-lab";

/** Returns the position of the leader's crash, or null if the replay has failed. */
export async function openFailover(lab: RecordedLab, signal?: AbortSignal): Promise<number | null> {
  const file = new Blob([base64.decode(dataUrl.slice(dataUrl.indexOf(",") + 1))]);
  if (!(await lab.backend.openFile(file, signal))) return null;
  return lastElection(lab.phases);
}
