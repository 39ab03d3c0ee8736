// Stores the editor's drafts. A tab continues its own draft, and all tabs list the recent ones.
import {
  readStored,
  readText,
  storedKeys,
  writeStored,
  writeText,
} from "../../engine/model/storage/browser-storage";
import { digest } from "../../engine/model/storage/student-work";

/** `title` is that of the script's exercise, if it has one. */
export type SavedDraft = { script: string; zooCfg: string; savedAt: number; title?: string };

/** `key` names the copy in the list that the tab's next change replaces. */
type OwnDraft = SavedDraft & { key: string | null };

const OWN_KEY = "zablab.draft";
const LIST_PREFIX = "zablab.drafts.";
/** The most drafts without a title. One with a title is never evicted. */
export const DRAFTS_MAX = 30;

const isDraft = ({ script, zooCfg, savedAt, title = "" }: SavedDraft): boolean =>
  typeof script === "string" &&
  typeof title === "string" &&
  typeof zooCfg === "string" &&
  Number.isFinite(savedAt);

/** The draft that this tab has neither run nor canceled. */
export const ownDraft = (): OwnDraft | undefined => readStored<OwnDraft>("tab", OWN_KEY, isDraft);

/** The drafts of all tabs, the latest first. */
export const recentDrafts = (): (SavedDraft & { key: string })[] =>
  storedKeys("browser", LIST_PREFIX)
    .flatMap((key) => {
      const draft = readStored("browser", key, isDraft);
      return draft ? { ...draft, key } : [];
    })
    .sort((a, b) => b.savedAt - a.savedAt);

/** Replaces this tab's draft. Returns false if it would not survive closing the tab. */
export function saveDraft(script: string, zooCfg: string, title = ""): boolean {
  const draft: SavedDraft = { script, zooCfg, savedAt: Date.now(), title };
  // The key depends on the content, so tabs with different drafts never write to the same one.
  const key = LIST_PREFIX + digest(`${script}\0${zooCfg}`);
  const previous = ownDraft()?.key ?? null;
  const isOwn = key === previous || readText("browser", key) === null;
  const isListed = writeStored("browser", key, draft);
  if (isListed && previous !== null && previous !== key) writeText("browser", previous, null);
  writeStored("tab", OWN_KEY, { ...draft, key: !isListed ? previous : isOwn ? key : null });
  if (storedKeys("browser", LIST_PREFIX).length > DRAFTS_MAX) {
    const untitled = recentDrafts().filter((one) => !one.title);
    for (const old of untitled.slice(DRAFTS_MAX)) writeText("browser", old.key, null);
  }
  return isListed;
}

/** Ends this tab's draft, which stays in the list. */
export const closeDraft = (): void => void writeText("tab", OWN_KEY, null);
