// Parses a lesson's text, `lessons/course/*/<language>.md` (docs/develop/lessons.md).
import { applyDirective, type Directives, noDirectives } from "./directives";

/** Material that stands beside the stage. The first row of a table is its head. */
export type Block =
  | { is: "list"; items: string[] }
  | { is: "note"; text: string }
  | { is: "table"; rows: string[][] }
  | { is: "code"; title: string; code: string };

/** The text under one heading. Only the English file has directives. */
export type Passage = Directives & {
  heading: string;
  /** Paragraphs are separated by a line break. */
  body: string;
  blocks: Block[];
  /** The `- ` lines: a question's answers, a task's hints, or what failed in an attempt. */
  items: string[];
  /** The `+ ` lines: the labels of a task's buttons, or what worked in an attempt. */
  extras: string[];
  /** The `= ` lines, each a host and its label on the stage. */
  labels: string[];
  /** The label of the main button. Empty for the default. */
  button: string;
};

const REPLY_KINDS = ["why", "if", "show", "rule", "altered", "fail", "advise", "exam"] as const;

/** A `###` passage. `words` follow its kind: an answer, a condition's name, or tests on a draw. */
export type Reply = Passage & { kind: (typeof REPLY_KINDS)[number]; words: string[] };

/** A `##` passage. Its name is a milestone of a script, or `start`, `end` or `practice`. */
export type Section = Passage & { name: string; replies: Reply[] };

export type LessonText = { title: string; about: string; sections: Section[] };

const emptyPassage = (heading: string): Passage => ({
  ...noDirectives(),
  heading,
  body: "",
  blocks: [],
  items: [],
  extras: [],
  labels: [],
  button: "",
});

/** Splits `key: label` at the first colon. Without one, the label is empty. */
export function parseAnswer(item: string): { key: string; label: string } {
  const [, key = "", label = ""] = /^([^:：]*)[:：]?\s*(.*)$/.exec(item) ?? [];
  return { key: key.trim(), label };
}

/** Skips the directives under the title, which place a challenge in the course (tools/outline). */
export function parseLesson(file: string): LessonText {
  const sections: Section[] = [];
  const head = emptyPassage("");
  let passage = head;
  let previous = "";

  const lines = file.split(/\r?\n/).values();
  for (const raw of lines) {
    const line = raw.trim();
    try {
      if (line.startsWith("```")) passage.blocks.push(readCode(line, lines));
      else if (line.startsWith("# ")) head.heading = line.slice(2);
      else if (/^###? /.test(line)) passage = startPassage(sections, line);
      else if (passage === head && line.startsWith("@")) continue;
      else if (line !== "") addLine(passage, line, previous);
    } catch (error) {
      const place = `"${line}" under "## ${sections.at(-1)?.name ?? ""}"`;
      throw new Error(`${place}: ${(error as Error).message}`, { cause: error });
    }
    previous = line;
  }

  return { title: head.heading, about: head.body, sections };
}

function readCode(fence: string, lines: Iterator<string>): Block {
  const code: string[] = [];
  for (let line = lines.next(); !line.done; line = lines.next()) {
    if (line.value.trim() === "```") {
      return { is: "code", title: fence.slice(3).trim(), code: code.join("\n") };
    }
    code.push(line.value);
  }
  throw new Error("the code block is not closed");
}

function startPassage(sections: Section[], line: string): Passage {
  const { key, label } = parseAnswer(line.replace(/^#+ /, ""));
  if (line.startsWith("## ")) {
    const section = { ...emptyPassage(label), name: key, replies: [] };
    sections.push(section);
    return section;
  }
  const [word, ...words] = key.split(/ +/);
  const kind = REPLY_KINDS.find((known) => known === word);
  if (!kind) throw new Error(`expected one of ${REPLY_KINDS.join(", ")}`);
  const reply = { ...emptyPassage(label), kind, words };
  sections.at(-1)?.replies.push(reply);
  return reply;
}

function addLine(passage: Passage, line: string, previous: string): void {
  const rest = line.slice(2);
  const block = passage.blocks.at(-1);
  if (line.startsWith("@")) applyDirective(passage, line);
  else if (line.startsWith("- ")) passage.items.push(rest);
  else if (line.startsWith("+ ")) passage.extras.push(rest);
  else if (line.startsWith("= ")) passage.labels.push(rest);
  else if (line.startsWith("> ")) passage.button = rest;
  else if (line.startsWith("~ ")) passage.blocks.push({ is: "note", text: rest });
  else if (line.startsWith("* ")) {
    if (block?.is === "list" && previous.startsWith("* ")) block.items.push(rest);
    else passage.blocks.push({ is: "list", items: [rest] });
  } else if (line.startsWith("|")) {
    if (/^[|:\s-]+$/.test(line) && line.includes("--")) return;
    const cells = line.replace(/^\||\|$/g, "").split("|");
    const row = cells.map((cell) => cell.trim());
    if (block?.is === "table" && previous.startsWith("|")) block.rows.push(row);
    else passage.blocks.push({ is: "table", rows: [row] });
  } else {
    // Chinese has no space after its punctuation.
    const space = /[。？！：；，、]$/.test(passage.body) ? "" : " ";
    passage.body += passage.body === "" ? line : (previous === "" ? "\n" : space) + line;
  }
}

export function sectionOf(text: LessonText, name: string): Section | undefined {
  return text.sections.find((section) => section.name === name);
}

/** Returns the first `###` passage of a kind, optionally the one for an answer or a condition. */
export function replyOf(
  section: Section | undefined,
  kind: Reply["kind"],
  name?: string,
): Reply | undefined {
  return section?.replies.find(
    (reply) => reply.kind === kind && (name === undefined || reply.words[0] === name),
  );
}

/** Returns the label with this key among `key: label` lines. */
export function labelOf(items: readonly string[], key: string | null): string {
  return items.map(parseAnswer).find((item) => item.key === key)?.label ?? "";
}

/** Removes the marks for code, emphasis and links. */
export const plainText = (text: string): string =>
  text.replace(/\[([^\]]+)\]\([^)\s]+\)/g, "$1").replace(/\*\*|`/g, "");
