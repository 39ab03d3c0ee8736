import { type Language, LANGUAGES } from "../../src/i18n/language";
import { currentLanguage, setLanguage } from "../../src/i18n/t.svelte";

/** The language of `t` is global, so calls must not overlap. Changing it copies all messages. */
export async function localize<T>(create: (language: Language) => T): Promise<Record<Language, T>> {
  const results = new Map<Language, T>();
  for (const language of new Set([currentLanguage(), ...LANGUAGES])) {
    await setLanguage(language);
    results.set(language, create(language));
  }
  return Object.fromEntries(results) as Record<Language, T>;
}
