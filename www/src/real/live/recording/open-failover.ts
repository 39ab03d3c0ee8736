// Opens the bundled recording of a failover, which tools/record-failover.sh makes.
import { fromBase64 } from "../base64";
import dataUrl from "./failover.zrec?url&inline";
import { lastElection } from "./last-write-and-election";
import type { RecordedLab } from "./recorded-lab";

/** Returns the position of the leader's crash, or null if the replay has failed. */
export async function openFailover(lab: RecordedLab, signal?: AbortSignal): Promise<number | null> {
  const file = new Blob([fromBase64(dataUrl.slice(dataUrl.indexOf(",") + 1))]);
  if (!(await lab.backend.openFile(file, signal))) return null;
  return lastElection(lab.phases);
}
