// Chooses the page's language.

export const LANGUAGES = ["en", "zh-CN"] as const;
export type Language = (typeof LANGUAGES)[number];

/** Each language's own name. */
export const LANGUAGE_NAMES: { readonly [L in Language]: string } = {
  en: "English",
  "zh-CN": "简体中文",
};

/** The sources of a language preference. */
export type Preferences = {
  /** The URL's query, such as `?lang=en`. */
  query: string;
  /** The URL's fragment, which may have its own query. */
  hash: string;
  saved: string | null;
  browser: readonly string[];
};

/** Prefers the URL, then the stored choice, then the browser's languages, then English. */
export function chooseLanguage(sources: Preferences): Language {
  const inHash = sources.hash.includes("?") ? sources.hash.slice(sources.hash.indexOf("?")) : "";
  const named = [
    new URLSearchParams(sources.query).get("lang"),
    new URLSearchParams(inHash).get("lang"),
    sources.saved,
    ...sources.browser,
  ];
  for (const name of named) {
    const language = name === null ? null : languageOf(name);
    if (language) return language;
  }
  return "en";
}

/** Returns the supported language for a tag. Every Chinese tag maps to `zh-CN`. */
export function languageOf(tag: string): Language | null {
  const lower = tag.toLowerCase();
  const main = lower.split(/[-_]/, 1)[0];
  const found =
    LANGUAGES.find((language) => language.toLowerCase() === lower) ??
    LANGUAGES.find((language) => language.split("-", 1)[0] === main);
  return found ?? null;
}
