// The page's words: `t("key", { name })` is the text in the language of the moment, and whoever
// calls it is drawn again when the language changes.
//
// Keys are typed by the English catalogues, so a key that is not there fails the check. A bundle
// is a file of messages/<language>/; it is loaded when it is asked for. Not here: the files and the
// language that is wanted (files.ts), and what a message looks like (format.ts).
import { type Catalogue, fetchMessages, rememberLanguage, wantedLanguage } from "./files";
import { type Args, format } from "./format";
import type { Language } from "./language";
import type broken from "./messages/en/broken.json";
import type course from "./messages/en/course.json";
import type diagram from "./messages/en/diagram.json";
import type explain from "./messages/en/explain.json";
import type faults from "./messages/en/faults.json";
import type first from "./messages/en/first.json";
import type inspector from "./messages/en/inspector.json";
import type lesson from "./messages/en/lesson.json";
import type narration from "./messages/en/narration.json";
import type panes from "./messages/en/panes.json";
import type paxos from "./messages/en/paxos.json";
import type pieces from "./messages/en/pieces.json";
import type protocol from "./messages/en/protocol.json";
import type reference from "./messages/en/reference.json";
import type runs from "./messages/en/runs.json";
import type stage from "./messages/en/stage.json";
import type stored from "./messages/en/stored.json";
import type ui from "./messages/en/ui.json";

type Catalogues = {
  ui: typeof ui; narration: typeof narration; protocol: typeof protocol; stage: typeof stage;
  pieces: typeof pieces; panes: typeof panes; paxos: typeof paxos; explain: typeof explain; first: typeof first; stored: typeof stored;
  broken: typeof broken; diagram: typeof diagram; lesson: typeof lesson; faults: typeof faults; inspector: typeof inspector; runs: typeof runs;
  course: typeof course;
  reference: typeof reference;
};
export type Bundle = keyof Catalogues;
/** Every key of every bundle; no two bundles share one. */
export type Key = { [B in Bundle]: keyof Catalogues[B] & string }[Bundle];

let language = $state.raw<Language>("en");
/** What is loaded, by key, of the language of the moment. */
let messages = $state.raw<Catalogue>({});
const wanted = new Set<Bundle>();
/** The last change of the language wins, whichever file arrives last. */
let turn = 0;
let aimed: Language = "en";
const loaded = new Map<string, Catalogue>();

/** The text of a message; the key itself as long as its bundle is not loaded. */
export function t(key: Key, args: Args = {}): string {
  const message = Object.hasOwn(messages, key) ? messages[key] : undefined;
  return message === undefined ? key : format(message, args, language);
}

/** True if there is a message of this key: for keys that are made of the core's words. */
export function isKey(key: string): key is Key {
  return Object.hasOwn(messages, key);
}

/** The language of the moment; as `lang` of elements and for `Intl`. */
export function currentLanguage(): Language {
  return language;
}

/** Loads bundles, in the language that the reader wants. To be awaited before anything is drawn. */
export async function loadBundles(...bundles: Bundle[]): Promise<void> {
  for (const bundle of bundles) wanted.add(bundle);
  await use(aimed);
}

/** Finds out the language, and loads bundles in it. */
export async function start(...bundles: Bundle[]): Promise<void> {
  for (const bundle of bundles) wanted.add(bundle);
  await use(wantedLanguage());
}

/** Changes the language, and remembers it. */
export async function setLanguage(to: Language): Promise<void> {
  rememberLanguage(to);
  await use(to);
}

async function use(to: Language): Promise<void> {
  turn += 1;
  aimed = to;
  const mine = turn;
  const catalogues = await Promise.all([...wanted].map((bundle) => load(to, bundle)));
  if (mine !== turn) return;
  language = to;
  messages = Object.assign({}, ...catalogues) as Catalogue;
  if (typeof document !== "undefined") document.documentElement.lang = to;
}

async function load(of: Language, bundle: Bundle): Promise<Catalogue> {
  const path = `./messages/${of}/${bundle}.json`;
  const known = loaded.get(path);
  if (known) return known;
  const catalogue = await fetchMessages(of, bundle);
  loaded.set(path, catalogue);
  return catalogue;
}
