// Finds the names in the texts of a practice problem, such as `S{a}` and `{e}:{n}`.
import type { DrawnName, ResolvedTexts } from "../../src/course/lesson/prose";
import { parseMarkup } from "../../src/i18n/markup";

/** A computed placeholder can contain drawn ones, as in `{=leader({a})}`. */
const PLACEHOLDER = String.raw`\{(?:[^{}]|\{[^{}]*\})*\}`;
const NUMBER = String.raw`(?:\b\d+\b|${PLACEHOLDER})`;
/** The last alternative skips the inside of every other placeholder. */
const NAME = new RegExp(
  [
    String.raw`(?<host>(?<!·)\b[SCAPL](?:\d\b|${PLACEHOLDER}))`,
    String.raw`(?<epoch>${NUMBER}):(?<counter>${NUMBER})`,
    PLACEHOLDER,
  ].join("|"),
  "g",
);
const OPTIONAL = /\[\[\w+:(.*?)\]\]/s;

/** Returns a template for each form of a text that has a name. */
export function templatesOf(text: string): ResolvedTexts["practice"] {
  if (OPTIONAL.test(text)) {
    return [text.replace(OPTIONAL, "$1"), text.replace(OPTIONAL, "")].flatMap(templatesOf);
  }
  const hasName = splitNames(text).some((part) => typeof part !== "string");
  return hasName ? [[text, parseMarkup(text, splitNames)]] : [];
}

function splitNames(text: string): (string | DrawnName)[] {
  const parts: (string | DrawnName)[] = [];
  let end = 0;
  for (const { 0: word, groups, index } of text.matchAll(NAME)) {
    const name = nameOf(groups ?? {});
    if (!name) continue;
    parts.push(text.slice(end, index), name);
    end = index + word.length;
  }
  parts.push(text.slice(end));
  return parts.filter((part) => part !== "");
}

function nameOf({ host, epoch, counter }: Partial<Record<string, string>>): DrawnName | null {
  if (host) return { is: "drawn-host", name: host };
  return epoch && counter ? { is: "drawn-zxid", epoch, counter } : null;
}
