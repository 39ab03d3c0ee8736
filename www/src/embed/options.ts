// The parameters in the address of an embed: docs/learn/embedding.md. Pure.
import { languageOf } from "../i18n/language";
import { type Theme, THEMES } from "../shell/settings.svelte";

export type Options = {
  /** The address of a lesson. */
  lesson: string | null;
  /** A part of the lesson, from 1; of any other run a position. */
  step: number | null;
  /** Null: whatever is no shared moment plays. */
  autoplay: boolean | null;
  rail: boolean;
  keys: boolean;
  theme: Theme | null;
  /** Of the page that may steer it. */
  origin: string | null;
};

/** A parameter that cannot be read, and what it might be instead. */
export type Wrong = { name: string; value: string; like: string };

const originOf = (value: string): string | undefined =>
  (/^https?:\/\/[^*]+$/.test(value) && URL.canParse(value) ? new URL(value).origin : undefined);

/** What is wrong counts as absent. */
export function optionsOf(query: string): { options: Options; wrong: Wrong[] } {
  const all = new URLSearchParams(query);
  const wrong: Wrong[] = [];
  const read = <T>(name: string, like: string, parse: (value: string) => T | null | undefined): T | null => {
    const value = all.get(name);
    if (value === null) return null;
    const parsed = parse(value) ?? null;
    if (parsed === null) wrong.push({ name, value, like });
    return parsed;
  };
  const flag = (name: string): boolean | null => read(name, "0, 1", (value) => (/^[01]$/.test(value) ? value === "1" : null));
  // The page has taken it already.
  read("lang", "en, zh-CN", languageOf);
  const options = {
    lesson: read("lesson", "el-1", (value) => (value ? `#/lesson/${value}` : null)),
    step: read("step", "1, 2, 3", (value) => (/^\d{1,9}$/.test(value) ? Number(value) : null)),
    autoplay: flag("autoplay"),
    rail: flag("rail") ?? true,
    keys: flag("keys") ?? true,
    theme: read("theme", THEMES.join(", "), (value) => THEMES.find((theme) => theme === value)),
    origin: read("origin", "https://example.org", originOf),
  };
  return { options, wrong };
}
