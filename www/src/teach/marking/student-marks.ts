// Marks one attempt of a student.
import { t } from "../../i18n/t.svelte";
import type { Answer, HandIn } from "../playlist/hand-in-code";
import { type Mark, markOf } from "../playlist/mark-answer";
import { answeredVariant, type Variant } from "../playlist/variant-solver";

export const NO_ANSWER: Answer = { version: "", choices: [], reason: "" };

export type MarkedItem = { answer: Answer; variant: Variant | null; mark: Mark };

/** `student` is the id in the code, which need not be the id of the student who is credited. */
export type MarkedStudent = Pick<HandIn, "assignment" | "student" | "name" | "release"> & {
  items: MarkedItem[];
};

export function markStudent(
  { assignment, student, name, release, answers }: HandIn,
  variants: readonly (Variant | null)[],
): MarkedStudent {
  const items = variants.map((variant, index) => {
    const answer = answers[index] ?? NO_ANSWER;
    return {
      answer: { ...answer, reason: reasonOf(answer) },
      variant: answeredVariant(variant, answer.version),
      mark: markOf(answer, variant),
    };
  });
  return { assignment, student, name, release, items };
}

/** The reason as the teacher sees it. */
export function reasonOf(answer: Answer): string {
  const reason = answer.reason.trim();
  return answer.isLate && reason !== "" ? t("mark.late", { reason }) : reason;
}
