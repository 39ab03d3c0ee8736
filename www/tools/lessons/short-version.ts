// Builds the texts of a lesson's short version. `short.LANGUAGE.md` lists its steps, and has only
// the lines that differ from the lesson's own text (docs/develop/lessons.md).
import { LANGUAGES } from "../../src/i18n/language.ts";

type Files = Record<string, string>;

/** A heading and the lines below it. `key` is the heading up to its colon, such as `### if both`. */
type Passage = { key: string; title: string; lines: string[] };

/** A `##` passage, followed by its `###` passages. */
type Section = [Passage, ...Passage[]];

export const hasShortVersion = (files: Files): boolean => "short.en.md" in files;

/** Returns `en.md` and `zh-CN.md` of the short version. `files` are those of the lesson. */
export function shortTexts(files: Files): Files {
  const read = (name: string): string => {
    if (files[name] === undefined) throw new Error(`${name} does not exist`);
    return files[name];
  };
  const english = sectionsOf(read("en.md"));

  const texts = LANGUAGES.map((language) => {
    const file = read(`${language}.md`);
    const head = file.slice(0, file.search(/^## /m));
    const originals = sectionsOf(file);
    const passages = sectionsOf(read(`short.${language}.md`)).flatMap((changes) => {
      const isSameStep = ([{ key }]: Section): boolean => key === changes[0].key;
      const omitted = (english.find(isSameStep) ?? []).filter(isOmitted).map(({ key }) => key);
      const kept = (originals.find(isSameStep) ?? []).filter(({ key }) => !omitted.includes(key));
      return mergeSection(kept, changes);
    });
    return [`${language}.md`, head + passages.map(format).join("")] as const;
  });
  return Object.fromEntries(texts);
}

/** A short version has no pseudo-code, and no run of a faulty protocol. */
function isOmitted({ key, lines }: Passage): boolean {
  return key === "### rule" || lines.some((line) => line.startsWith("@given bug"));
}

function sectionsOf(file: string): Section[] {
  const sections: Section[] = [];
  for (const line of file.split(/\r?\n/)) {
    const [, key, title = ""] = /^(###? [^:：]+)(?:[:：]\s*(.*))?$/.exec(line.trim()) ?? [];
    if (key === undefined) sections.at(-1)?.at(-1)?.lines.push(line);
    else if (key.startsWith("## ")) sections.push([{ key, title, lines: [] }]);
    else sections.at(-1)?.push({ key, title, lines: [] });
  }
  return sections;
}

function mergeSection(originals: readonly Passage[], changes: Section): Passage[] {
  const merged = originals.map((original) => {
    const change = changes.find(({ key }) => key === original.key);
    return change ? mergePassage(original, change) : original;
  });
  const added = changes.filter(({ key }) => !originals.some((original) => original.key === key));
  return [...merged, ...added];
}

/** The lines of `change` replace the original lines of the same kind. A bare marker removes them. */
function mergePassage(original: Passage, change: Passage): Passage {
  const replaced = new Set(change.lines.map(kindOf));
  const kept = original.lines.filter((line) => line === "" || !replaced.has(kindOf(line)));
  const added = change.lines.filter((line) => !/^[-+=>]$/.test(line));
  return { key: original.key, title: change.title || original.title, lines: [...kept, ...added] };
}

/** A directive's name, a marker such as `-`, or else whether the line is prose. */
function kindOf(line: string): string {
  return /^(@\w+|[-+=>*~|](?= |$))/.exec(line)?.[0] ?? (line === "" ? "empty" : "prose");
}

function format({ key, title, lines }: Passage): string {
  return `${[title ? `${key}: ${title}` : key, ...lines].join("\n")}\n`;
}
