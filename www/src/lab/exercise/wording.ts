// The texts of an exercise that the author does not write.
import type { Exercise } from "../../engine/types";
import { t } from "../../i18n/t.svelte";

/** States exactly what the simulator computes, in the reader's language. */
export function promptOf({ asked }: Pick<Exercise, "asked">): string {
  if (asked.kind === "predict") return t("exercise.prompt.predict", asked);
  const subject = "subject" in asked ? asked.subject : "";
  return t(`exercise.prompt.${asked.kind}`, {
    subject: asked.kind === "sync" ? `S${subject}` : subject,
  });
}

/** Returns the label of an answer. Values that users have written stay unchanged. */
export function labelOf({ asked: { kind } }: Pick<Exercise, "asked">, answer: string): string {
  if (kind === "leader") return answer === "none" ? t("exercise.noLeader") : `S${answer}`;
  if (kind === "value" || kind === "chosen") return `"${answer}"`;
  return answer === "yes" || answer === "no" ? t(`exercise.${answer}`) : answer;
}

/** Removes the surrounding spaces and quotes of a typed answer, and converts full-width forms. */
export const plainAnswer = (text: string): string =>
  text
    .normalize("NFKC")
    .trim()
    .replace(/^["“'](.*)["”']$/s, "$1");

export const isCorrect = ({ answer }: Pick<Exercise, "answer">, guess: string): boolean =>
  answer !== null && plainAnswer(guess) === plainAnswer(answer);
