// Remembers which version of an assignment the teacher sent last, so that assigning it again continues it.
import { readStored, writeStored } from "./cross-tab-storage.svelte";
import { listDrafts, readAssigned } from "./drafts";
import { idOf, originOf, type Playlist } from "./playlist-format";

const SENT = "zablab.playlist.sent.";

/** How a version relates to the one that was sent last. */
export type Continuation = "same" | "corrected" | "otherKey";

/** Call it when a version that `rememberAssigned` has stored is saved, or its link copied. */
export const rememberSent = (version: Playlist): void =>
  void writeStored(SENT + originOf(version), idOf(version));

export function lastSent(playlist: Playlist): Playlist | undefined {
  const origin = originOf(playlist);
  const id = readStored(SENT + origin);
  if (id !== null) return readAssigned(id) ?? undefined;
  if (playlist.withheld !== undefined) return undefined;

  // Releases up to 0.3.0 recorded a ready homework that was sent only as a draft.
  return listDrafts()
    .map((draft) => draft.playlist)
    .find((draft) => draft.withheld && originOf(draft) === origin && readAssigned(idOf(draft)));
}

export function continuationOf(version: Playlist, sent: Playlist): Continuation {
  if (version.withheld !== sent.withheld) return "otherKey";
  return idOf(version) === idOf(sent) ? "same" : "corrected";
}
