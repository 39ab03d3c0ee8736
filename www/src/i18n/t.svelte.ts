// Translation. `t(key, args)` returns a message in the current language, and is reactive.
//
// A key is never returned as text. A part of the messages that fails to load is replaced by the
// English one, and a message whose part is not loaded is empty until it has arrived.
import { type Catalogue, fetchMessages, type Part } from "./fetch-messages";
import { type Args, format, formatParts, type PartArgs } from "./format";
import type { ArgsFor, Key, Placeholders, PlainKey } from "./keys";
import type { Language } from "./language";
import { rememberLanguage, wantedLanguage } from "./language-preference";
import type { Part as TextPart } from "./parts";
import { withTouchWording } from "./touch-wording";

export type { Key, PlainKey };

const FALLBACK: Language = "en";

let language = $state.raw<Language>(FALLBACK);
/** The loaded messages, by key. Further parts are added in place, so that no text is redrawn. */
let messages = $state.raw<Catalogue>({});
/** Counts these additions. Only the readers of a missing key depend on it. */
let additions = $state(0);
/** Differs from `language` while a language change is loading. */
let requestedLanguage: Language = FALLBACK;
/** Like `language`, but null at first and not reactive, so that an effect can load messages. */
let loadedLanguage: Language | null = null;
/** The parts that a language change must fetch. */
let loadedParts: readonly Part[] = ["first-view"];
/** Counts calls of `setLanguage`, so that the last one wins whichever file arrives first. */
let languageChanges = 0;
let hasRequestedMessages = false;

/** Returns a message, or an empty string while its part is not loaded. */
export function t<K extends Key>(key: K, ...[args]: ArgsFor<K, Args[string]>): string {
  return tUntyped(key, args ?? {});
}

/** Like `t`, for a text whose names stay typed. */
export function tParts<K extends Key>(key: K, ...[args]: ArgsFor<K, PartArgs[string]>): TextPart[] {
  return tPartsUntyped(key, args ?? {});
}

/**
 * Like `t`, for a message whose arguments the simulator or the log reader supplies. The type checker
 * cannot see those, so each caller needs a test that words all of its messages.
 */
export function tUntyped(key: string, args: Args): string {
  const message = isKey(key) ? messages[key] : undefined;
  if (message !== undefined) return format(message, args, language);
  requestMessages();
  return "";
}

/** Is to `tParts` what `tUntyped` is to `t`. */
export function tPartsUntyped(key: string, args: PartArgs): TextPart[] {
  const message = isKey(key) ? messages[key] : undefined;
  if (message !== undefined) return formatParts(message, args, language);
  requestMessages();
  return [];
}

/** Returns true if the key's message is loaded. Write a computed key `as const`, to keep its form. */
export const isKey = (key: string): key is Key => isLoaded(key);

function isLoaded(key: string): boolean {
  if (Object.hasOwn(messages, key)) return true;
  void additions;
  return false;
}

/** Returns true if a message begins with an argument. */
export function beginsWithArgument(key: string): boolean {
  const message = isKey(key) ? messages[key] : undefined;
  return typeof message === "string" && message.startsWith("{");
}

/** Returns the message of a computed key, or undefined if it is not loaded. */
export function tOptional<Pattern extends string>(
  key: Pattern,
  ...[args]: ArgsFor<Extract<keyof Placeholders, Pattern>, Args[string]>
): string | undefined {
  return isLoaded(key) ? tUntyped(key, args ?? {}) : undefined;
}

/** Returns the current language, for `lang` attributes and `Intl`. */
export function currentLanguage(): Language {
  return language;
}

/** Detects the language, and loads the messages of the first view. */
export function start(): Promise<void> {
  requestedLanguage = wantedLanguage();
  return load("first-view");
}

/**
 * Loads all messages except the log reader's findings, and rejects if they are unavailable.
 * `Lazy` calls it, so only code that is imported in another way needs to.
 */
export function loadMessages(): Promise<void> {
  return load("remainder");
}

/** Loads the texts of the log reader's findings, and rejects if they are unavailable. */
export function loadFindings(): Promise<void> {
  return load("findings");
}

/** Starts `loadMessages` for a reader that is updated when the messages arrive. */
export function requestMessages(): void {
  if (hasRequestedMessages) return;
  hasRequestedMessages = true;
  loadMessages().catch(() => undefined);
}

/** Changes the language and stores the choice. If its messages are unavailable, nothing changes. */
export async function setLanguage(to: Language): Promise<void> {
  const change = ++languageChanges;
  await fetchMessages(to, "first-view");
  if (change !== languageChanges) return;
  rememberLanguage(to);
  requestedLanguage = to;
  await load("first-view");
}

/** Loads a part in the requested language. If that is a new language, it replaces all loaded parts. */
async function load(part: Part): Promise<void> {
  const target = requestedLanguage;
  const before = { parts: loadedParts, language: loadedLanguage };
  const added = loadedParts.includes(part) ? [] : [part];
  const isAddition = target === loadedLanguage;
  const needed = isAddition ? added : [...loadedParts, ...added];
  const fetched = await Promise.all(needed.map((one) => fetchWithFallback(target, one)));
  const catalogues = target === "en" && isTouchScreen() ? fetched.map(withTouchWording) : fetched;

  // Another call may have changed the language or added a part in the meantime.
  const isCurrent =
    target === requestedLanguage &&
    before.parts === loadedParts &&
    before.language === loadedLanguage;
  if (!isCurrent) return load(part);

  if (added.length > 0) loadedParts = [...loadedParts, ...added];
  if (isAddition) addMessages(catalogues);
  else replaceMessages(target, catalogues);
}

const isTouchScreen = (): boolean =>
  typeof matchMedia === "function" && matchMedia("(pointer: coarse)").matches;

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

function fetchWithFallback(target: Language, part: Part): Promise<Catalogue> {
  const fetched = fetchMessages(target, part);
  return target === FALLBACK ? fetched : fetched.catch(() => fetchMessages(FALLBACK, part));
}
