// Reads the searchable text of a lesson's steps, and notes which of it a step hides at first.
import type { HiddenText } from "../../course/lesson/hidden-texts";
import { END, PRACTICE } from "../../course/lesson/steps";
import { plainText } from "./plain-text";

/** `hidden` is null for the text that a step shows when it opens. */
export type StepPassage = { hidden: HiddenText | null; text: string };
export type StepText = { heading: string; answer: string; passages: StepPassage[] };

/** A reader may never see the feedback on a mistake, and a banner shortens an altered rule. */
const UNLISTED = /^### (if|show|fail|advise|altered)\b/;
const NOT_PROSE = /^(@|[-+=>] |### )/;

/** Splits the lines of one `##` or `###` passage by where the lesson shows them. */
function passagesOf(step: string, passage: string): StepPassage[] {
  const [head = "", ...rest] = passage.split(/\r?\n/);
  const lines = rest.filter((line) => !NOT_PROSE.test(line));
  const part = (hidden: HiddenText | null, own: readonly string[]): StepPassage => ({
    hidden,
    text: plainText(own.join("\n").replace(/^~ /gm, "")),
  });

  if (head.startsWith("### why")) return [part("why", lines)];
  if (head.startsWith("### rule")) return [part("rule", lines)];
  // The closing screen folds the exam notes, and everything that stands beside its text.
  if (step === END) return [part("notes", lines)];

  const notes = lines.filter((line) => line.startsWith("~ "));
  const shown = lines.filter((line) => !notes.includes(line));
  return [part(null, shown), part("notes", notes)];
}

/**
 * Returns a lesson's steps by name. Answer options are left out, because most are false. So is the
 * practice, which is a template.
 */
export function stepsOf(markdown: string): Map<string, StepText> {
  const steps = new Map<string, StepText>();
  for (const section of markdown.split(/^## /m).slice(1)) {
    const [, name = "", heading = ""] = /^([^\s:]+)(?:: (.*))?/.exec(section) ?? [];
    if (name === PRACTICE) continue;

    const answer = /^### why: (.*)/m.exec(section)?.[1] ?? "";
    const passages = section
      .split(/^(?=### )/m)
      .filter((passage) => !UNLISTED.test(passage))
      .flatMap((passage) => passagesOf(name, passage))
      .filter(({ text }) => text !== "");
    steps.set(name, { heading: plainText(heading), answer, passages });
  }
  return steps;
}
