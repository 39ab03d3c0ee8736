// Parses a lesson's text, `lessons/*/<language>.md` (docs/learn/lessons.md):
//
//   # title                  followed by a one-line summary
//   ## milestone             followed by the text shown there
//   - key: answer            or, in a task, one hint per line
//   ### why                  followed by the explanation shown afterwards
//   @view, @tab, @path, @skip, @cures    directives, in the English file only
import { type Target, TARGETS } from "../inspector/targets";
import { STAGE_VIEWS, type StageView } from "../ui/views";

/** What the inspector shows: a section, optionally for one server, or the details of a znode. */
export type Panel = { target: Target; sid: number | null } | { znode: string };

/** How the lab is arranged. Each setting lasts until a later section changes it. */
export type Layout = {
  view: StageView;
  /** `null` folds the inspector. */
  panel: Panel | null;
  /** The znode whose value the server cards show. With `null`, the lab chooses. */
  path: string | null;
};

export type Section = {
  /** A milestone of the script, or `start`, `end` or `practice`. */
  name: string;
  body: string;
  /** The answers of a question, or the hints of a task. */
  items: string[];
  explanation: string;
  layout: Partial<Layout>;
  /** True if the run jumps to the next section instead of playing. */
  skips: boolean;
  /** The numbers of the misconceptions that this section corrects. */
  corrects: number[];
};

export type LessonText = { title: string; about: string; sections: Section[] };

const DEFAULT_LAYOUT: Layout = { view: "servers", panel: null, path: null };

export function parseLesson(file: string): LessonText {
  const text: LessonText = { title: "", about: "", sections: [] };
  let field: "body" | "explanation" = "body";
  for (const line of file.split(/\r?\n/).map((raw) => raw.trim())) {
    const section = text.sections.at(-1);
    if (line === "") continue;
    if (line.startsWith("### ")) field = "explanation";
    else if (line.startsWith("## ")) {
      text.sections.push(emptySection(line.slice(3)));
      field = "body";
    } else if (line.startsWith("# ")) text.title = line.slice(2);
    else if (!section) text.about = joinLines(text.about, line);
    else if (line.startsWith("@")) applyDirective(section, line);
    else if (line.startsWith("- ")) section.items.push(line.slice(2));
    else section[field] = joinLines(section[field], line);
  }
  return text;
}

function emptySection(name: string): Section {
  return { name, body: "", items: [], explanation: "", layout: {}, skips: false, corrects: [] };
}

function applyDirective(section: Section, line: string): void {
  const [, targetName, sid] = /^@tab (\w+)(?: (\d+))?$/.exec(line) ?? [];
  const target = TARGETS.find((name) => name === targetName);
  const view = STAGE_VIEWS.find((name) => line === `@view ${name}`);
  const znode = /^@tab znode (\/\S*)$/.exec(line)?.[1];
  const path = /^@path (\/\S*)$/.exec(line)?.[1];
  if (target) section.layout.panel = { target, sid: sid ? Number(sid) : null };
  else if (znode) section.layout.panel = { znode };
  else if (line === "@tab none") section.layout.panel = null;
  else if (view) section.layout.view = view;
  else if (path) section.layout.path = path;
  else if (line === "@skip") section.skips = true;
  else if (/^@cures( \d+)+$/.test(line)) {
    section.corrects.push(...line.split(" ").slice(1).map(Number));
  } else {
    throw new Error(
      `"${line}" under "## ${section.name}": expected @skip, @cures NUMBER…, @path PATH, ` +
        `@view ${STAGE_VIEWS.join("|")} or @tab ${TARGETS.join("|")}|znode PATH|none`,
    );
  }
}

/** Joins two lines of a paragraph. Chinese has no space after its punctuation. */
function joinLines(before: string, line: string): string {
  return /^$|[。？！：；，]$/.test(before) ? before + line : `${before} ${line}`;
}

export function sectionOf(text: LessonText, name: string): Section | undefined {
  return text.sections.find((section) => section.name === name);
}

/** Returns the layout at a section. The practice has another run, so it inherits nothing. */
export function layoutAt(text: LessonText, name: string): Layout {
  const end = text.sections.findIndex((section) => section.name === name);
  const sections = text.sections.slice(name === "practice" ? end : 0, end + 1);
  return sections.reduce((layout, section) => ({ ...layout, ...section.layout }), DEFAULT_LAYOUT);
}

/** Splits an answer into the key that the script uses and its label. */
export function parseAnswer(item: string): { key: string; label: string } {
  const colon = item.indexOf(": ");
  return { key: item.slice(0, colon), label: item.slice(colon + 2) };
}
