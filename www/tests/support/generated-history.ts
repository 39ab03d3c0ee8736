// Generates the history of an assignment: the teacher's edits, and each student's attempts.
import * as fc from "fast-check";

import {
  createDraft,
  readDraft,
  rememberAssigned,
  saveDraft,
} from "../../src/teach/playlist/drafts";
import type { Playlist } from "../../src/teach/playlist/playlist-format";
import { createKey } from "../../src/teach/playlist/withheld-results-key";
import { defined } from "./defined";
import { HOMEWORK, problem } from "./marking-page";

const EDITS = {
  title: ({ title }) => ({ title: `${title} (corrected)` }),
  order: ({ items }) => ({ items: [...items].reverse() }),
  addition: ({ items }) => ({ items: [problem("d"), ...items] }),
  removal: ({ items }) => ({ items: items.slice(1) }),
  points: ({ items }) => ({ items: items.map((item) => ({ ...item, points: 3 })) }),
  wording: ({ items }) => ({ items: items.map((item) => ({ ...item, text: "Explain." })) }),
  key: () => ({ withheld: createKey() }),
} satisfies Record<string, (playlist: Playlist) => Partial<Playlist>>;
type Edit = keyof typeof EDITS;

export const edits = fc.array(fc.constantFrom(...(Object.keys(EDITS) as Edit[])), { maxLength: 3 });

/** One student's attempts, the latest last. `place` orders them in the submission. */
export const attempts = fc.array(
  fc.record({
    version: fc.nat(3),
    solved: fc.subarray([..."abcd"]).map((ids) => ids.join("")),
    text: fc.constantFrom("", "Because", "因为"),
    place: fc.nat(9),
  }),
  { minLength: 1, maxLength: 3 },
);

/** Edits a draft in this browser, and returns each version as it was assigned. */
export function assignVersions(changes: readonly Edit[]): Playlist[] {
  const name = createDraft(HOMEWORK);
  const versions = [HOMEWORK];
  for (const change of changes) {
    const draft = defined(readDraft(name));
    saveDraft(name, { ...draft, ...EDITS[change](draft) });
    versions.push(defined(readDraft(name)));
  }
  for (const version of versions) rememberAssigned(version);
  return versions;
}
