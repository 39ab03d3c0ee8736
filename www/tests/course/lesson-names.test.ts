// The names in a lesson's texts are typed parts, and tell its picture what to show.
import { render } from "svelte/server";
import { expect, onTestFinished, test } from "vitest";

import { type LessonId, loadLesson } from "../../src/course/lesson/catalogue";
import { fill } from "../../src/course/lesson/generate-problem";
import { Lesson } from "../../src/course/lesson/lesson.svelte";
import { drawnProse } from "../../src/course/lesson/prose";
import RichText from "../../src/course/lesson/RichText.svelte";
import { stepSubject } from "../../src/course/lesson/step-subject";
import { Lab } from "../../src/engine/model/lab.svelte";
import { parseMarkup } from "../../src/i18n/markup";
import { readLessonFiles } from "../../tools/lesson-files";
import { templatesOf } from "../../tools/lessons/practice-templates";
import { resolveLesson } from "../../tools/lessons/resolve-texts";
import { NO_FOCUS } from "../support/no-focus";
import { realPort } from "../support/real";

async function open(id: LessonId, step: string): Promise<Lesson> {
  const lab = new Lab(realPort());
  onTestFinished(() => lab.dispose());
  const lesson = new Lesson(lab, await loadLesson(id), () => undefined);
  await lesson.goTo(lesson.content.steps.findIndex(({ name }) => name === step));
  return lesson;
}

test("only what a step's run has becomes a name, also inside a link", async () => {
  const files = await readLessonFiles("write-path");
  const text = "[**S1**](term:leader) logs 1:1, unlike S9 at 7:7.";
  const english = files["en.md"]?.replace(/^## proposal.*/m, `## proposal: ${text}`) ?? "";
  const { steps } = await resolveLesson({ ...files, "en.md": english });
  expect(new Map(steps).get(text)).toEqual([
    {
      is: "link",
      target: "term:leader",
      parts: [{ is: "strong", parts: [{ is: "host", host: "s1", text: "S1" }] }],
    },
    " logs ",
    { is: "zxid", zxid: { epoch: 1, counter: 1 }, text: "1:1" },
    ", unlike S9 at 7:7.",
  ]);
});

test("the page finds no names by itself, and draws a typed zxid in its epoch's color", () => {
  expect(parseMarkup("S1 has 2:1")).toEqual(["S1 has 2:1"]);
  const text = [{ is: "zxid", zxid: { epoch: 2, counter: 1 }, text: "2:1" }] as const;
  expect(render(RichText, { props: { text } }).body).toMatch(/<b[^>]+var\(--e2\)[^>]*>2:1</);
});

test("a practice problem's names are filled with its draw", () => {
  const draw = new Map(Object.entries({ a: "2", e: "3", n: "0" }));
  const prose = drawnProse(
    templatesOf("S{a} has {e}:{a+1}[[n: and more]], not S7."),
    (text) => fill(text, draw),
    (name) => (name === "S2" ? "s2" : undefined),
  );
  expect(prose.get("S2 has 3:3, not S7.")).toEqual([
    { is: "host", host: "s2", text: "S2" },
    " has ",
    { is: "zxid", zxid: { epoch: 3, counter: 3 }, text: "3:3" },
    ", not ",
    "S7",
    ".",
  ]);
});

test("a step's subject is its focus and the names in its text", async () => {
  const lesson = await open("guarantees", "publish");
  const focus = { ...NO_FOCUS, hosts: ["s3"], paths: ["/a"] };
  expect(stepSubject(lesson, focus)).toEqual({
    focus,
    hosts: new Set(["s3", "c2"]),
    zxids: [],
    paths: ["/a", "/host", "/port", "/ready"],
  });
});

test("an open question's subject has nothing from its answers or its explanation", async () => {
  const lesson = await open("two-leaders", "which-commits");
  expect(stepSubject(lesson, NO_FOCUS).zxids).not.toContain("7:1");
  await lesson.restoreAnswer(null);
  expect(stepSubject(lesson, NO_FOCUS).zxids).toEqual(["7:1", "6:1"]);
});

test("a practice problem has a subject", async () => {
  const lesson = await open("newest-wins", "end");
  await lesson.startPractice(1);
  await lesson.restoreAnswer(null);
  expect(stepSubject(lesson, NO_FOCUS).hosts.size).toBeGreaterThan(0);
});
