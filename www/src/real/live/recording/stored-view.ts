// Remembers the cursor and the simulated branches for a reload. It stores no znode data or
// credentials: the recording is as secret as the servers' data, and is read again from `zablab up`.
import { writeText } from "../../../engine/model/storage/browser-storage";
import type { Request } from "../../../engine/types";
import type { ViewState } from "../../../engine/model/api";

const KEY = "zablab.liveView";

export type StoredView = {
  /** The id of the recording. */
  id: string;
  /** The first step of the window, from which all positions count. Absent means 0. */
  from?: number;
  /** The number of recorded steps that the requests may refer to. */
  steps: number;
  /** The requests that create the simulated branches. */
  requests: readonly Request[];
  /** The furthest position that the user has seen on each branch. */
  seen: readonly (readonly [branch: number, position: number])[];
  view: ViewState;
  atPresent: boolean;
};

/** True for a client's command, and for any other line with a path or a string. */
export const mayContainData = (request: Request): boolean =>
  request.do === "act" && /[:/"]/.test(request.line);

export function storeView(stored: StoredView): void {
  // A label's message comes from the recording.
  const labels = stored.view.labels.map((label) => ({ ...label, message: null }));
  writeText("tab", KEY, JSON.stringify({ ...stored, view: { ...stored.view, labels } }));
}

/** Returns the stored view if it belongs to this recording. */
export function storedView(id: string): StoredView | null {
  try {
    const stored = JSON.parse(window.sessionStorage.getItem(KEY) ?? "null") as StoredView | null;
    return stored?.id === id ? stored : null;
  } catch {
    return null;
  }
}
