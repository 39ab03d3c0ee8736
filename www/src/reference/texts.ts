// The longer texts of these pages. A file of texts/ is a list of `## key: title`, each with its paragraphs.
import type { Language } from "../i18n/language";

export const TEXTS = ["scenarios", "glossary", "recipes", "misconceptions", "discussion", "exercises", "summary"] as const;

export type Words = { title: string; paragraphs: string[] };
export type Text = { key: string } & Record<Language, Words>;

const files = import.meta.glob<string>("./texts/*/*.md", { query: "?raw", import: "default" });

async function read(name: string, language: Language): Promise<Map<string, Words>> {
  const file = await files[`./texts/${language}/${name}.md`]?.() ?? "";
  return new Map(file.split(/^## /m).slice(1).map((part) => {
    const [head = "", ...paragraphs] = part.trim().split(/[\r\n]+/);
    const [, key, title] = /^(\S+): (.+)$/.exec(head) ?? [];
    if (!key || !title) throw new Error(`${language}/${name}.md: expected "## key: title", found "## ${head}"`);
    return [key, { title, paragraphs }];
  }));
}

/** In both languages, so that a search finds either, and a change of language needs no wait. */
export async function textsOf(name: (typeof TEXTS)[number]): Promise<Text[]> {
  const [english, chinese] = await Promise.all([read(name, "en"), read(name, "zh-CN")]);
  return [...new Set([...english.keys(), ...chinese.keys()])].map((key) => {
    const [en, zh] = [english.get(key), chinese.get(key)];
    if (!en || !zh) throw new Error(`${en ? "zh-CN" : "en"}/${name}.md has no "## ${key}"`);
    return { key, "en": en, "zh-CN": zh };
  });
}

/** True if each word that is sought is in one of the texts. */
export const matches = (sought: string, ...texts: string[]): boolean =>
  sought.toLowerCase().split(/\s+/).every((word) => texts.some((text) => text.toLowerCase().includes(word)));

export const allWordsOf = (text: Text): string[] => [text.en, text["zh-CN"]].flatMap(({ title, paragraphs }) => [title, ...paragraphs]);
