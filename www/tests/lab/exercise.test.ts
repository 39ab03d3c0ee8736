// Editing the exercise of a script, and opening it in the simulator.
import { expect, test } from "vitest";

import { Draft } from "../../src/lab/editor/draft.svelte";
import { DEFAULTS, QUESTION_MAX } from "../../src/lab/exercise/script-lines";
import { isCorrect, promptOf } from "../../src/lab/exercise/wording";
import { setLanguage } from "../../src/i18n/t.svelte";
import { Lab } from "../../src/engine/model/lab.svelte";
import { SCRIPT_HEADER } from "../../src/engine/model/setups/presets";
import { realPort } from "../support/real";

const SCRIPT = `${SCRIPT_HEADER}
# A comment
given servers 3 # three
start all
run for 1s
----
S1 Elected

crash 3
`;

async function draftOf(script: string): Promise<Draft> {
  const draft = new Draft(new Lab(realPort()));
  await draft.restore(script, "");
  return draft;
}

test("settings round-trip and leave the rest of the script unchanged", async () => {
  const texts = { title: '题 "1" # \\', question: "a\nb", subject: "/a b" };
  const settings = { ...texts, kind: "value", hidden: false } as const;
  const draft = await draftOf(SCRIPT);
  expect(draft.exercise).toBeNull();

  await draft.setExercise(settings);
  await draft.askAfter(1);
  expect((await draftOf(draft.script)).exercise).toEqual(settings);
  expect((await draftOf(draft.script.replaceAll("\n", "\r\n"))).exercise).toEqual(settings);

  await draft.removeExercise();
  expect([draft.script, draft.exercise]).toEqual([SCRIPT, null]);
});

test("the form keeps an invalid path, and the script gets every keystroke in order", async () => {
  const draft = await draftOf(SCRIPT);
  const type = (subject: string) => draft.setExercise({ ...DEFAULTS, kind: "exists", subject });
  await Promise.all(["/", "", "a", "ab"].map(type));
  await draft.check();
  expect(draft.exercise).toMatchObject({ kind: "exists", subject: "ab" });
  expect(draft.script.match(/given answer.*/g)).toEqual(['given answer exists "ab"']);
});

test("a script's own prediction is its question", async () => {
  const script = `${SCRIPT}predict q leads(2) after serving(1) within 9s\n`;
  const draft = await draftOf(script.replace("start all", 'given title "T"\nstart all'));
  expect(draft.exercise).toMatchObject({ kind: "predict", subject: "" });
  expect(draft.title).toBe("T");
});

test("the question's mark goes after a command and its output", async () => {
  const draft = await draftOf(SCRIPT);
  await draft.askAfter(0);
  await draft.askAfter(1);
  expect(draft.script).toContain("S1 Elected\n\nmark question\ncrash 3");
  expect(draft.scenario?.exercise).toMatchObject({
    commands: ["start all", "run for 1s", "crash 3"],
    asked_after: 1,
  });

  await draft.askAfter(null);
  expect(draft.script).toBe(SCRIPT);
});

test("a script opens at its question, even with the longest text, and continues after the answer", async () => {
  const question = '"'.repeat(QUESTION_MAX);
  const lab = new Lab(realPort());
  const draft = await draftOf(SCRIPT);
  await draft.setExercise({ ...DEFAULTS, question });
  await draft.askAfter(2);
  await lab.opener.openPlayed(draft.script);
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
  const draft = await draftOf(SCRIPT);
  await draft.setExercise({ ...DEFAULTS, kind: "predict", subject });
  await lab.opener.openPlayed(draft.script);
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
