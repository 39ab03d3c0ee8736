// Loads the reference pages' prose. A file in `texts/` is a list of articles, each headed `## key: title`.
import type { Article, Content } from "../i18n/article";
import type { Language } from "../i18n/language";

export const TEXTS = [
  "pages",
  "glossary",
  "recipes",
  "misconceptions",
  "discussion",
  "exercises",
  "summary",
  "examples",
  "teaching",
] as const;

export type { Article, Content };

const files = import.meta.glob<string>("./texts/*/*.md", { query: "?raw", import: "default" });

async function read(name: string, language: Language): Promise<Map<string, Content>> {
  const file = (await files[`./texts/${language}/${name}.md`]?.()) ?? "";
  return new Map(
    file
      .split(/^## /m)
      .slice(1)
      .map((part) => {
        const [head = "", ...paragraphs] = part.trim().split(/[\r\n]+/);
        const [, key, title] = /^(\S+): (.+)$/.exec(head) ?? [];
        if (!key || !title)
          throw new Error(`${language}/${name}.md: expected "## key: title", found "## ${head}"`);
        return [key, { title, paragraphs }];
      }),
  );
}

/** Loads both languages, so that a search matches either and a language change is instant. */
export async function loadArticles(name: (typeof TEXTS)[number]): Promise<Article[]> {
  const [english, chinese] = await Promise.all([read(name, "en"), read(name, "zh-CN")]);
  return [...new Set([...english.keys(), ...chinese.keys()])].map((key) => {
    const en = english.get(key);
    const zh = chinese.get(key);
    if (!en || !zh) throw new Error(`${en ? "zh-CN" : "en"}/${name}.md has no "## ${key}"`);
    return { key, en: en, "zh-CN": zh };
  });
}

/** Returns the `term` of a glossary key, which has the form `lesson/term`. */
export const termKey = ({ key }: Article): string => key.slice(key.indexOf("/") + 1);
