// Translation. `t(key, args)` returns a message in the current language, and is reactive.
//
// A key is never returned as text. A bundle that fails to load is replaced by the English one, and
// a message whose bundle is not loaded is empty until the bundle, fetched on demand, has arrived.
import type { Bundle, Key } from "./bundles";
import { type Catalogue, fetchFirst, fetchMessages, LAZY_BUNDLES } from "./fetch-messages";
import { type Args, format } from "./format";
import type { Language } from "./language";
import { rememberLanguage, wantedLanguage } from "./language-preference";

export type { Bundle, Key };

const FALLBACK: Language = "en";

let language = $state.raw<Language>(FALLBACK);
/** The loaded messages, by key. Further bundles are added in place, so that no text is redrawn. */
let messages = $state.raw<Catalogue>({});
/** Counts these additions. Only the readers of a missing key depend on it. */
let additions = $state(0);
/** Differs from `language` while a language change is loading. */
let requestedLanguage: Language = FALLBACK;
/** Like `language`, but null at first and not reactive, so that an effect can load bundles. */
let loadedLanguage: Language | null = null;
/** The bundles that a language change must fetch. `ui` stands for the whole first view. */
let loadedBundles: readonly string[] = ["ui"];
/** Counts calls of `setLanguage`, so that the last one wins whichever file arrives first. */
let languageChanges = 0;
let hasRequestedAll = false;

/** Returns a message, or an empty string while its bundle is not loaded. */
export function t(key: Key, args: Args = {}): string {
  const message = isKey(key) ? messages[key] : undefined;
  if (message !== undefined) return format(message, args, language);
  loadRemainingBundles();
  return "";
}

/** Returns true if a loaded bundle has this key. Use it for keys that are computed at run time. */
export function isKey(key: string): key is Key {
  if (Object.hasOwn(messages, key)) return true;
  void additions;
  return false;
}

/** Returns the message of a computed key, or undefined if no loaded bundle has it. */
export function tOptional(key: string): string | undefined {
  return isKey(key) ? t(key) : undefined;
}

/** Returns the current language, for `lang` attributes and `Intl`. */
export function currentLanguage(): Language {
  return language;
}

/** Loads bundles. When it resolves, `t` has their messages. It rejects if one is unavailable. */
export function loadBundles(...bundles: Bundle[]): Promise<void> {
  return load(withFaults(bundles));
}

/** Detects the language, and loads the first view's bundles and the given ones. */
export function start(...bundles: Bundle[]): Promise<void> {
  requestedLanguage = wantedLanguage();
  return load(withFaults(bundles));
}

/** Changes the language and stores the choice. If its messages are unavailable, nothing changes. */
export async function setLanguage(to: Language): Promise<void> {
  const change = ++languageChanges;
  await fetchFirst(to);
  if (change !== languageChanges) return;
  rememberLanguage(to);
  requestedLanguage = to;
  await load([]);
}

/** The labels of a fault are in one bundle, which these other bundles need. */
function withFaults(bundles: readonly Bundle[]): Bundle[] {
  const namesFaults = bundles.some((bundle) => ["actions", "pieces", "timeline"].includes(bundle));
  return [...new Set<Bundle>(namesFaults ? [...bundles, "faults"] : bundles)];
}

async function load(bundles: readonly string[]): Promise<void> {
  const target = requestedLanguage;
  const before = { bundles: loadedBundles, language: loadedLanguage };
  const added = bundles.filter((bundle) => !loadedBundles.includes(bundle));
  const isAddition = target === loadedLanguage;
  const needed = isAddition ? added : [...loadedBundles, ...added];
  const catalogues = await Promise.all(needed.map((bundle) => fetchWithFallback(target, bundle)));

  // Another call may have changed the language or added bundles in the meantime.
  const isCurrent =
    target === requestedLanguage &&
    before.bundles === loadedBundles &&
    before.language === loadedLanguage;
  if (!isCurrent) return load(bundles);

  if (added.length > 0) loadedBundles = [...loadedBundles, ...added];
  if (isAddition) addMessages(catalogues);
  else replaceMessages(target, catalogues);
}

function addMessages(catalogues: readonly Catalogue[]): void {
  Object.assign(messages, ...catalogues);
  additions += catalogues.length;
}

function replaceMessages(target: Language, catalogues: readonly Catalogue[]): void {
  language = target;
  loadedLanguage = target;
  messages = Object.assign({}, ...catalogues) as Catalogue;
  if (typeof document !== "undefined") document.documentElement.lang = target;
}

function fetchWithFallback(target: Language, bundle: string): Promise<Catalogue> {
  const fetched = fetchMessages(target, bundle);
  return target === FALLBACK ? fetched : fetched.catch(() => fetchMessages(FALLBACK, bundle));
}

/** Recovers from a component that uses a bundle without loading it. */
function loadRemainingBundles(): void {
  if (hasRequestedAll) return;
  hasRequestedAll = true;
  for (const bundle of LAZY_BUNDLES) load([bundle]).catch(() => undefined);
}
