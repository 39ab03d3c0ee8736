// The teacher's playlists in this browser: the drafts, and each version that students were sent.
import { encodePlaylist, findPlaylists, idOf, type Playlist } from "./playlist-format";
import { readStored, storedNames, writeStored } from "./cross-tab-storage.svelte";
import { asVersionOf } from "./versions";

const DRAFT = "zablab.playlist.draft.";
const DELETED = "zablab.playlist.deleted.";
const ASSIGNED = "zablab.playlist.assigned.";

const read = (key: string): Playlist | null =>
  findPlaylists(readStored(key) ?? "").values[0] ?? null;

export const readDraft = (name: string): Playlist | null => read(DRAFT + name);

/** The draft and its homework keep their identities. */
export function saveDraft(name: string, playlist: Playlist): void {
  const before = readDraft(name) ?? playlist;
  const saved = { ...asVersionOf(before, playlist), assigned: undefined };
  if (before.homework && saved.homework)
    saved.homework = asVersionOf(before.homework, saved.homework);
  writeStored(DRAFT + name, encodePlaylist(saved));
}

export const editorAddress = (name: string): string => `#/learn/teach/edit/${name}`;

/** Stores a new draft, and returns its name. Names sort by age. */
export function createDraft(playlist: Playlist): string {
  const name = Date.now().toString(36) + Math.random().toString(36).slice(2, 5);
  saveDraft(name, playlist);
  return name;
}

export type Draft = { name: string; playlist: Playlist };

/** The time of a draft's last edit, or else of its creation, which its name begins with. */
export const changedAt = ({ name, playlist }: Draft): number =>
  Math.max(playlist.edited ?? 0, playlist.homework?.edited ?? 0, parseInt(name.slice(0, 8), 36));

const list = (prefix: string): Draft[] =>
  storedNames(prefix)
    .reverse()
    .flatMap((name) => {
      const playlist = read(prefix + name);
      return playlist ? { name, playlist } : [];
    });

/** Newest first. */
export const listDrafts = (): Draft[] => list(DRAFT);
export const listDeleted = (): Draft[] => list(DELETED);

function move(from: string, to: string): void {
  const code = readStored(from);
  if (code === null) return;
  // Full storage has no room for a second copy.
  writeStored(from, null);
  writeStored(to, code);
}

export const deleteDraft = (name: string): void => move(DRAFT + name, DELETED + name);
export const restoreDraft = (name: string): void => move(DELETED + name, DRAFT + name);
export const purgeDraft = (name: string): void => void writeStored(DELETED + name, null);

/** Keeps this version, so that its codes can be marked after the draft has changed. */
export const rememberAssigned = (playlist: Playlist): void =>
  void writeStored(ASSIGNED + idOf(playlist), encodePlaylist(playlist));

export const readAssigned = (id: string): Playlist | null => read(ASSIGNED + id);

export const assignedIds = (): string[] => storedNames(ASSIGNED);

export const listAssigned = (): Playlist[] => list(ASSIGNED).map(({ playlist }) => playlist);

/** Lists a playlist among the drafts, unless it is there already. */
export function keepAsDraft(playlist: Playlist): void {
  if (!listDrafts().some((draft) => idOf(draft.playlist) === idOf(playlist))) createDraft(playlist);
}
