// Reads and stores the preferred language. The early script uses this module, so it has no Svelte.
import { readText, writeText } from "../engine/model/storage/browser-storage";
import { chooseLanguage, type Language } from "./language";

const STORAGE_KEY = "zablab.lang";

/** Returns the language that the URL, the stored preference or the browser asks for. */
export function wantedLanguage(): Language {
  const { search, hash } = window.location;
  return chooseLanguage({
    query: search,
    hash,
    saved: readText("browser", STORAGE_KEY),
    browser: navigator.languages,
  });
}

/** Stores the language for the next visit. */
export function rememberLanguage(language: Language): void {
  writeText("browser", STORAGE_KEY, language);
}
