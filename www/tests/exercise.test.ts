// Editing the exercise of a script, and opening it in the simulator.
import { beforeAll, expect, test } from "vitest";

import {
  askAfter,
  commandsOf,
  DEFAULTS,
  QUESTION_MAX,
  readSettings,
  writeSettings,
} from "../src/lab/exercise/script-lines";
import { isCorrect, promptOf } from "../src/lab/exercise/wording";
import { setLanguage } from "../src/i18n/t.svelte";
import { Lab } from "../src/engine/model/lab.svelte";
import { SCRIPT_HEADER } from "../src/engine/model/setups/presets";
import { loadCore, realPort } from "./support/real";

const SCRIPT = `${SCRIPT_HEADER}
# A comment
given servers 3 # three
start all
run for 1s
----
S1 Elected

crash 3
`;

beforeAll(loadCore);

test("settings round-trip and leave the rest of the script unchanged", () => {
  const settings = { title: '题 "1" # \\', question: "a\nb", subject: "/a b", hidden: false };
  const written = writeSettings(SCRIPT, { ...settings, kind: "value" });
  expect(readSettings(SCRIPT)).toBeNull();
  expect(readSettings(written)).toEqual({ ...settings, kind: "value" });
  expect(readSettings(written.replaceAll("\n", "\r\n"))).toEqual(readSettings(written));
  expect(writeSettings(askAfter(written, 1), null)).toBe(SCRIPT);
});

test("the question's mark goes after a command and its output", () => {
  const marked = askAfter(askAfter(SCRIPT, 0), 1);
  expect(marked).toContain("S1 Elected\n\nmark question\ncrash 3");
  expect(commandsOf(marked).asked).toBe(1);
  expect(commandsOf(marked).commands.map(({ text }) => text)).toEqual([
    "start all",
    "run for 1s",
    "crash 3",
  ]);
});

test("a script opens at its question, even with the longest text, and continues after the answer", async () => {
  const question = '"'.repeat(QUESTION_MAX);
  const lab = new Lab(realPort());
  await lab.opener.openPlayed(askAfter(writeSettings(SCRIPT, { ...DEFAULTS, question }), 2));
  expect(lab.exercise).toMatchObject({ question, answer: "2", position: lab.cursor.position });
  expect([lab.futureHidden, await lab.player.stepForward()]).toEqual([true, false]);
  await lab.opener.answerExercise("1");
  expect([lab.futureHidden, lab.cursor.position]).toEqual([false, lab.exercise?.position]);
  expect(await lab.player.stepForward()).toBe(true);
});

test("a prediction's prompt has its whole term, even if a path contains a keyword", async () => {
  await setLanguage("en");
  const subject = 'q data(1, "/a after b") after leads(2) within 9s';
  const lab = new Lab(realPort());
  await lab.opener.openPlayed(writeSettings(SCRIPT, { ...DEFAULTS, kind: "predict", subject }));
  expect(lab.exercise?.asked).toMatchObject({ kind: "predict", subject });
  expect(lab.exercise && promptOf(lab.exercise)).toBe(
    'What is data(1, "/a after b") when leads(2) first becomes true?',
  );
});

test("typed answers ignore quotes, spaces and full-width digits", () => {
  expect(
    [" 2", "２", '"2"', "“2”"].map((guess) => isCorrect({ answer: "2" }, guess)),
  ).not.toContain(false);
  expect(isCorrect({ answer: "2" }, "22")).toBe(false);
});
