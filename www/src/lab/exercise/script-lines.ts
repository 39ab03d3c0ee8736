// The settings of an exercise, and their `given` lines (docs/reference/scripts.md).
import type { ExerciseSettings } from "../../engine/types";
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

/** Returns the values of the form for the settings that the simulator has read. */
export function formValuesOf({ title, question, asked, hidden }: ExerciseSettings): Settings {
  const subject = "subject" in asked ? asked.subject : "";
  return { title, question, kind: asked.kind, subject, hidden };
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
