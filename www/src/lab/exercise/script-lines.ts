// Reads and writes the exercise lines of a script (docs/reference/scripts.md), and keeps
// the other lines.
import { quoted } from "../../engine/model/setups/script-text";

/** The kinds of `given answer`, and what each one names. `open` stands for no such line. */
export const SUBJECTS = {
  leader: null,
  election: null,
  epoch: null,
  sync: "server",
  exists: "path",
  value: "path",
  result: "client",
  expires: "client",
  chosen: null,
  predict: null,
  open: null,
} as const;
export type Kind = keyof typeof SUBJECTS;

export type Settings = {
  title: string;
  question: string;
  kind: Kind;
  /** The server, path or client that is asked about, or the rest of a `predict` line. */
  subject: string;
  hidden: boolean;
};

export const DEFAULTS: Settings = {
  title: "",
  question: "",
  kind: "leader",
  subject: "",
  hidden: true,
};

/** With every character escaped, a text of these lengths still fits on a script line. */
export const TITLE_MAX = 120;
export const QUESTION_MAX = 480;

const SETTING = /^\s*given\s+(title|question|answer|hide-future)\s+(.*)$/;
const MARK = /^\s*mark\s+question\s*(#|$)/;
const PREAMBLE = /^\s*(zablab script|given)\b/;
const PREDICT = /^\s*predict\s/;
const BLANK_OR_COMMENT = /^\s*(#|$)/;
const NOT_ACTION = /^\s*(mark|expect|expect-\S+|predict|goal|fail|advise|allow)\s/;
const UNESCAPED: Record<string, string> = { n: "\n", t: "\t" };

/** Returns the string literal or the word at the start of a text. */
function firstValue(text: string): string {
  const literal = /^"((?:[^"\\]|\\.)*)"|^“([^”]*)”/.exec(text);
  if (!literal) return /^[^\s#]*/.exec(text)?.[0] ?? "";
  const content = literal[1] ?? literal[2] ?? "";
  return content.replaceAll(/\\(.)/g, (_, char: string) => UNESCAPED[char] ?? char);
}

/** Parses the text after `given answer`. */
function parseQuery(query: string): Pick<Settings, "kind" | "subject"> {
  const [, word = "", rest = ""] = /^([a-z]*)\s*(.*)$/.exec(query) ?? [];
  const kind = Object.hasOwn(SUBJECTS, word) ? (word as Kind) : "open";
  return { kind, subject: kind === "predict" ? rest : firstValue(rest) };
}

/** Returns null if the script is not an exercise. */
export function readSettings(script: string): Settings | null {
  const lines = script.split("\n").map((line) => line.trimEnd());
  const found = new Map(
    lines.map((line) => SETTING.exec(line)).map((match) => [match?.[1], match?.[2] ?? ""]),
  );
  if (!found.has("title") && !found.has("question")) return null;
  const implied = lines.some((line) => PREDICT.test(line)) ? "predict" : "";
  return {
    title: firstValue(found.get("title") ?? ""),
    question: firstValue(found.get("question") ?? ""),
    ...parseQuery(found.get("answer") ?? implied),
    hidden: firstValue(found.get("hide-future") ?? "") !== "off",
  };
}

/** Returns the `given` lines of an exercise, without that keyword. */
export function settingLines({ title, question, kind, subject, hidden }: Settings): string[] {
  const argument = SUBJECTS[kind] === "path" ? quoted(subject) : subject;
  const hasAnswer = kind !== "open" && (kind !== "predict" || subject !== "");
  return [
    ...(title ? [`title ${quoted(title)}`] : []),
    `question ${quoted(question)}`,
    ...(hasAnswer ? [`answer ${kind} ${argument}`.trimEnd()] : []),
    ...(hidden ? [] : ["hide-future off"]),
  ];
}

/** Replaces the exercise of a script, or removes it. */
export function writeSettings(script: string, settings: Settings | null): string {
  const lines = script.split("\n");
  const first = lines.findIndex((line) => SETTING.test(line.trimEnd()));
  const kept = lines.filter((line) => !SETTING.test(line.trimEnd()));
  if (!settings) return kept.filter((line) => !MARK.test(line)).join("\n");
  const at = first >= 0 ? first : kept.findLastIndex((line) => PREAMBLE.test(line)) + 1;
  kept.splice(at, 0, ...settingLines(settings).map((line) => `given ${line}`));
  return kept.join("\n");
}

/** A command after which the question can be asked. `end` is the index of the line that follows it. */
export type Command = { text: string; end: number };

/** Returns the commands that change the run, and the index of the one that `mark question` follows. */
export function commandsOf(script: string): { commands: Command[]; asked: number | null } {
  const commands: Command[] = [];
  let [asked, inOutput]: [number | null, boolean] = [null, false];
  for (const [index, line] of script.split("\n").entries()) {
    const previous = commands.at(-1);
    if (inOutput || line.trim() === "----") {
      inOutput = line.trim() !== "";
      if (previous?.end === index) previous.end += 1;
    } else if (MARK.test(line)) asked = commands.length - 1;
    else if (![PREAMBLE, BLANK_OR_COMMENT, NOT_ACTION].some((pattern) => pattern.test(line)))
      commands.push({ text: line.trim(), end: index + 1 });
  }
  return { commands, asked };
}

/** Moves `mark question` behind a command of `commandsOf`. With null, the default position applies. */
export function askAfter(script: string, command: number | null): string {
  const lines = script.split("\n").filter((line) => !MARK.test(line));
  const after = command === null ? undefined : commandsOf(lines.join("\n")).commands[command];
  if (after) lines.splice(after.end, 0, "mark question");
  return lines.join("\n");
}
