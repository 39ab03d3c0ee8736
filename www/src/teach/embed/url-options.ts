// Parses the query parameters of an embed. See docs/reference/addresses.md.
import { languageOf } from "../../i18n/language";
import { type Theme, THEMES } from "../../ui/settings.svelte";
import { STAGE_VIEWS, type StageView } from "../../ui/views";

export type Options = {
  /** The fragment of the lesson to open. */
  lesson: string | null;
  /** A lesson's section, from 1, or a position in any other run. */
  step: number | null;
  /** If null, everything plays except a shared run or a given step. */
  autoplay: boolean | null;
  /** Whether the text of a lesson or story is shown. */
  rail: boolean;
  keys: boolean;
  theme: Theme | null;
  /** If null, a lesson or scenario chooses the view, and other runs show the servers. */
  view: StageView | null;
  /** The origin of the page that may control the embed. */
  origin: string | null;
};

export type InvalidOption = { name: string; value: string; examples: string };

// Safari 16 has no `URL.canParse`.
function parseOrigin(value: string): string | null {
  try {
    return /^https?:\/\/[^*]+$/.test(value) ? new URL(value).origin : null;
  } catch {
    return null;
  }
}

/** An invalid parameter is reported and otherwise treated as absent. */
export function parseOptions(query: string): { options: Options; invalid: InvalidOption[] } {
  const parameters = new URLSearchParams(query);
  const invalid: InvalidOption[] = [];
  function read<T>(name: string, examples: string, parse: (value: string) => T | null): T | null {
    const value = parameters.get(name);
    if (value === null) return null;
    const parsed = parse(value);
    if (parsed === null) invalid.push({ name, value, examples });
    return parsed;
  }
  const oneOf = <T extends string>(name: string, values: readonly T[]): T | null =>
    read(name, values.join(", "), (value) => values.find((known) => known === value) ?? null);
  const flag = (name: string): boolean | null =>
    read(name, "0, 1", (value) => (/^[01]$/.test(value) ? value === "1" : null));

  // The page applies the language, so it is only validated here.
  read("lang", "en, zh-CN", languageOf);
  const options = {
    lesson: read("lesson", "leader-election", (value) => (value ? `#/lesson/${value}` : null)),
    step: read("step", "1, 2, 3", (value) => (/^\d{1,9}$/.test(value) ? Number(value) : null)),
    autoplay: flag("autoplay"),
    rail: flag("rail") ?? true,
    keys: flag("keys") ?? true,
    theme: oneOf("theme", THEMES),
    view: oneOf("view", STAGE_VIEWS),
    origin: read("origin", "https://example.org", parseOrigin),
  };
  return { options, invalid };
}
