import { onTestFinished, vi } from "vitest";

import * as dialog from "../../src/ui/choose-encoding";

/** Answers the questions for an encoding in turn. Returns the files for which one was asked. */
export function chooseEncodings(...answers: (string | null)[]): string[] {
  const asked: string[] = [];
  const spy = vi.spyOn(dialog, "chooseEncoding").mockImplementation((name) => {
    asked.push(name);
    return Promise.resolve(answers[asked.length - 1] ?? null);
  });
  onTestFinished(() => spy.mockRestore());
  return asked;
}
