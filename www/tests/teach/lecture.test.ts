// The ready lectures, Markdown slides, planned minutes, and the position in a lecture.
import { render } from "svelte/server";
import { afterAll, beforeAll, describe, expect, test } from "vitest";

import { generateDrill } from "../../src/course/drills/generate-drill";
import { isLesson, loadLesson } from "../../src/course/lesson/catalogue";
import { settingAt } from "../../src/course/lesson/layout";
import { plainText, replyOf, sectionOf } from "../../src/course/lesson/parse-text";
import { checksum } from "../../src/engine/model/storage/checksum";
import { spareCore } from "../../src/engine/model/reruns/spare-simulator";
import { LANGUAGES } from "../../src/i18n/language";
import { setLanguage } from "../../src/i18n/t.svelte";
import { loadArticles } from "../../src/manual/texts";
import { armor } from "../../src/teach/playlist/code-encoding";
import { itemAddress, stepsOf } from "../../src/teach/playlist/items";
import { STORIES } from "../../src/course/stories/stories";
import {
  estimateMinutes,
  itemMinutes,
  minutesOf,
  scheduleOf,
  stepMinutes,
} from "../../src/teach/playlist/estimate-duration";
import { answeredQuestions, exercisesOf, handoutSlides } from "../../src/teach/ready/materials";
import {
  addressOf,
  encodePlaylist,
  findPlaylists,
  idOf,
  type Item,
  TEXT_MAX,
} from "../../src/teach/playlist/playlist-format";
import { withWording } from "../../src/teach/playlist/step-wording";
import { taughtExercises, untaughtProblems } from "../../src/teach/ready/taught";
import { parsePosition } from "../../src/teach/present/saved-position";
import { findReady, loadReadyTexts, readyLectures } from "../../src/teach/ready/lectures";
import { PLANS } from "../../src/teach/ready/plans";
import { MARKDOWN_MAX } from "../../src/teach/slides/markdown";
import Markdown from "../../src/teach/slides/Markdown.svelte";
import Slide from "../../src/teach/slides/Slide.svelte";
import { defined } from "../support/defined";
import { realPort } from "../support/real";

await loadReadyTexts();

/** The characters that fit on two lines of a projector. */
const SLIDE_LENGTH = { en: 170, "zh-CN": 90 };

const html = (text: string): string =>
  render(Markdown, { props: { text } }).body.replace(/<!--.*?-->|<\/?div.*?>/g, "");

const sentencesIn = (text: string): number =>
  plainText(text).match(/[.?!](\s|$)|[。？！]/g)?.length ?? 0;

const readyItems = (): Item[] => readyLectures().flatMap(({ lecture }) => lecture.items);

async function readyLessons() {
  const lessons = [];
  for (const item of readyItems()) {
    if (item.is === "lesson" && isLesson(item.id))
      lessons.push({ item, content: await loadLesson(item.id) });
  }
  return lessons;
}

describe.each(LANGUAGES)("the ready lectures in %s", (language) => {
  beforeAll(() => setLanguage(language));
  afterAll(() => setLanguage("en"));

  test("have notes on every item, and no Markdown that shows as typed", () => {
    for (const { notes = "", text = "" } of readyItems()) {
      expect(notes).not.toBe("");
      expect(text.length).toBeLessThanOrEqual(TEXT_MAX);
      expect(html(text) + html(notes)).not.toMatch(/\*\*|`|\]\(|\|/);
    }
  });

  test("show one picture and one or two short sentences at each step of a lesson", async () => {
    for (const { item, content } of await readyLessons()) {
      const texts = withWording(content.texts, item.steps ?? []);
      for (const { name, is } of stepsOf(content.steps, item)) {
        const wording = item.steps?.find((step) => step.name === name);
        const place = `${item.id}/${name}`;
        expect([wording?.text, wording?.answer].map(Boolean), place).toEqual([true, is !== "mark"]);

        const section = defined(sectionOf(texts.en, name));
        for (const reply of is === "mark" ? [undefined] : [undefined, replyOf(section, "why")]) {
          const { body, blocks, code, sweep } = reply ?? section;
          const { view, figure } = settingAt(texts.en, name, reply);
          const pictures = [view !== "none" || figure !== null, code !== null, sweep, ...blocks];
          expect.soft(pictures.filter(Boolean), place).toHaveLength(1);
          expect.soft([1, 2], place).toContain(sentencesIn(body));
          expect.soft(plainText(body).length, place).toBeLessThanOrEqual(SLIDE_LENGTH[language]);
        }
      }
    }
  });

  test("have at most one figure, table or numbered list, and two sentences, on a slide", () => {
    for (const item of readyItems()) {
      if (item.is !== "slide") continue;
      const { title, text = "" } = item;
      const prose = text.split("\n").filter((line) => !/^(!\[|\||\d\. )/.test(line));
      expect.soft(html(text).match(/<(svg|table|ol)/g)?.length ?? 0, title).toBeLessThanOrEqual(1);
      expect.soft(sentencesIn(prose.join("\n")), title).toBeLessThanOrEqual(2);

      // A caption is a label, and an item of a list is a single sentence.
      expect.soft(text, title).not.toMatch(/[.。]\]\(figure:/);
      for (const [, entry = ""] of text.matchAll(/^\d\. (.*)/gm))
        expect.soft(sentencesIn(entry), title).toBeLessThanOrEqual(1);
    }
  });

  test("keep their handout and their homework in a link or a copy", async () => {
    const exercises = await loadArticles("exercises");
    for (const { lecture } of readyLectures()) {
      const copy = defined(findPlaylists(addressOf(lecture)).values[0]);
      expect(copy).toEqual(lecture);
      const handout = handoutSlides(copy).map(({ text = "" }) => html(text));
      expect(handout.filter((text) => text.includes("<svg")).length).toBeGreaterThanOrEqual(4);
      expect(handoutSlides(copy).at(-1)).toBe(copy.items.at(-1));
      expect(exercisesOf(copy, exercises).map(({ key }) => key)).toEqual(lecture.exercises);
      expect(answeredQuestions(copy)).toHaveLength(1);

      const { homework } = lecture;
      const items = homework.items.map((item) => ({ ...item, notes: undefined }));
      expect(findPlaylists(addressOf(homework)).values).toEqual([{ ...homework, items }]);
      expect(idOf(defined(copy.homework))).toBe(idOf(homework));
    }
  });
});

test("a shortened copy drops the exercises, and names the problems, that it does not teach", () => {
  expect(readyLectures().flatMap(({ lecture }) => untaughtProblems(lecture))).toEqual([]);

  const { lecture } = defined(findReady("zab-short"));
  const items = lecture.items.flatMap((item): Item[] => {
    if (item.is === "scenario" && item.id === "commit-messages-lost") return [];
    if (item.is !== "lesson") return [item];
    return [{ ...item, steps: defined(item.steps).filter(({ name }) => name !== "by-epoch") }];
  });
  expect(taughtExercises({ ...lecture, items })).toEqual(["six-servers", "slow-leader-disk"]);
  expect(untaughtProblems({ ...lecture, items })).toEqual([4]);

  const cut: Item = { is: "lesson", id: "newest-wins", to: "overlap" };
  expect(taughtExercises({ ...lecture, items: [cut] })).toEqual([]);
});

test("a step with a show of hands has two minutes, and any other has one", async () => {
  for (const { item, content } of await readyLessons()) {
    const shown = stepsOf(content.steps, item);
    expect(shown.map(({ name }) => name)).toEqual(item.steps?.map(({ name }) => name));
    const votes = shown.filter(({ is }) => is !== "mark").length;
    expect.soft(item.minutes, item.id).toBe(2 * votes + (shown.length - votes));
    expect.soft(stepMinutes(shown), item.id).toBe(item.minutes);
    // The last step does not play on, so its text must not describe what follows.
    expect(sectionOf(content.texts.en, item.to ?? "")?.plays, item.id).toBe(false);
  }
});

test("the short lecture leaves time for questions, and the long ones have a break after 45 minutes", () => {
  const lectures = readyLectures().map(({ lecture }) => lecture);
  expect(lectures.map(minutesOf)).toEqual([90, 38, 90]);
  expect(lectures.flatMap(({ items }) => items).filter((item) => itemMinutes(item) < 1)).toEqual(
    [],
  );
  for (const name of ["zab", "using"]) {
    const index = defined(PLANS[name]).parts.findIndex(({ key }) => key === "break");
    expect(scheduleOf(defined(findReady(name)).lecture, index).from).toBe(45);
  }
});

test("each ready lecture has stories, with at least their estimated time", () => {
  for (const { name, lecture } of readyLectures()) {
    const stories = lecture.items.filter((item) => item.is === "scenario");
    expect(stories.length, name).toBeGreaterThanOrEqual(2);
    for (const item of stories) {
      expect(STORIES).toContain(item.id);
      expect(item.minutes, item.id).toBeGreaterThanOrEqual(estimateMinutes(item));
    }
  }
});

test("the ready homework keeps the ids that its released hand-in codes name", async () => {
  const ids: string[] = [];
  for (const language of LANGUAGES) {
    await setLanguage(language);
    ids.push(...readyLectures().map(({ lecture }) => idOf(lecture.homework)));
  }
  await setLanguage("en");
  expect(ids).toEqual(["1gsq9ud", "16l2ggj", "1syfbw9", "1e3v508", "fxzkfc", "17zjr7s"]);
});

test("the drill has four minutes for pairs, and one for each decision", async () => {
  const item = defined(findReady("zab")?.lecture.items.find(({ is }) => is === "problem"));
  const seed = item.is === "problem" ? item.seed : 0;
  const { decisions } = await generateDrill(spareCore(realPort()), "voter", seed);
  expect(item.minutes).toBe(4 + decisions.length);
});

test.each(Object.entries(PLANS))(
  "%s opens with ZooKeeper and its failures, and has a run for every goal",
  async (name, { parts, goals }) => {
    const { lecture } = defined(findReady(name));
    expect(parts.slice(0, 2).map(({ key }) => key)).toEqual(["zookeeper", "failures"]);
    expect(handoutSlides(lecture)[0]?.text?.match(/^\d\. /gm)).toHaveLength(goals.length);

    // A story always asks a question.
    const stories = parts.flatMap((part) => (part.is === "scenario" ? part.id : []));
    for (const id of goals.flat().filter((id) => !stories.includes(id))) {
      const item = lecture.items.find((one) => one.is === "lesson" && one.id === id);
      const steps = isLesson(id) ? (await loadLesson(id)).steps : [];
      const shown = item?.is === "lesson" ? stepsOf(steps, item) : [];
      expect(
        shown.map(({ is }) => is),
        id,
      ).toContain("question");
    }
  },
);

const RECOVERED = "uncommitted/recovered|commit-messages-lost";

/** The slides, stories and steps that an exercise, a written question or any variant of a problem needs. */
const PREREQUISITES: Record<string, string[]> = {
  "six-servers": ["failures", "commit-rule"],
  "slow-leader-disk": ["write-path/slow-follower", "commit-rule"],
  "commit-messages-lost": ["newest-wins/by-zxid", RECOVERED],
  "epoch-beats-zxid": ["newest-wins/by-epoch", "recovery-rule"],
  "one-way-partition": ["uncommitted/every-moment|lost-answer/look"],
  "disconnect-or-expiry": ["sessions/server-crash", "session-rule"],
  "monotonic-reads": ["stale-reads/lagging-server"],
  "fencing-a-paused-master": ["fencing/fenced-write"],
  "zab-question": ["write-path/who-replies", "uncommitted/first-view|commit-messages-lost"],
  "using-question": ["fencing/late-write", "fencing/token"],
  majority: ["commit-rule", "split-brain"],
  "write-path": ["write-path/slow-follower", "commit-rule"],
  "newest-wins": ["newest-wins/by-zxid", "newest-wins/by-epoch", "election-rule"],
  epochs: ["epochs/next-epoch"],
  uncommitted: [RECOVERED, "uncommitted/on-the-old-leader|split-brain", "recovery-rule"],
  "catching-up": ["catching-up/slightly-behind", "catching-up/repaired", "recovery-rule"],
  voter: ["voter"],
  znodes: ["znodes/versions", "znodes/conditional-write"],
  sessions: ["sessions/granted-timeout", "session-rule"],
  watches: ["one-time-watch", "watches/events"],
  "stale-reads": ["stale-reads/lagging-read", "stale-reads/fresh"],
  "lost-answer": ["why-zookeeper/race", "reply-lost", "lost-answer/look"],
  locks: ["locks/handover", "locks/predecessor-gone", "session-rule"],
  fencing: ["fencing/token", "fencing/fenced-write"],
};

test.each(Object.entries(PLANS))(
  "the handout and homework of %s ask only what it shows",
  (_, plan) => {
    const shown = plan.parts.flatMap((part) =>
      part.is === "lesson" ? part.steps.map((step) => `${part.id}/${step}`) : part.key,
    );
    const isShown = (alternatives: string): boolean =>
      alternatives.split("|").some((one) => shown.includes(one));
    for (const asked of [...plan.exercises, ...plan.problems, plan.question])
      expect(
        PREREQUISITES[asked]?.filter((one) => !isShown(one)),
        asked,
      ).toEqual([]);
  },
);

test("the short lecture has its own wording where it leaves steps out", () => {
  const omitted = /counts only once|same epoch|Back in epoch|SNAP|CONNECTIONLOSS/;
  expect(JSON.stringify(defined(findReady("zab-short")))).not.toMatch(omitted);
  expect(JSON.stringify(findReady("zab"))).toContain("counts only once");
});

test("a step without wording keeps the lesson's text", async () => {
  const { texts } = await loadLesson("znodes");
  const reworded = withWording(texts, [
    { name: "tree", text: "" },
    { name: "removed", text: "a" },
  ]);
  expect(reworded).toEqual(texts);
});

test.each([
  { exercises: "six-servers" },
  { exercises: [1] },
  { edition: -1 },
  { edition: "3" },
  { homework: { title: "", items: [{ is: "lesson" }] } },
  { items: [{ is: "lesson", id: "epochs", steps: ["promise"] }] },
  { items: [{ is: "lesson", id: "epochs", steps: [{ name: "promise", text: 1 }] }] },
])("a lecture with %j is invalid", (fields) => {
  const code = armor("zabplay", { use: "lecture", title: "", items: [], ...fields });
  expect(findPlaylists(code).values).toEqual([]);
});

test("an assignment made from a lecture has no speaker notes, and is still recognized", () => {
  const { lecture } = defined(findReady("zab"));
  const sent = defined(findPlaylists(addressOf(lecture, "assignment")).values[0]);
  expect(sent.items.filter((item) => "notes" in item)).toEqual([]);
  expect(sent.homework).toBeUndefined();
  expect(idOf(sent)).toBe(idOf(lecture));
});

test("a playlist in the released format keeps its code, its id and its plain text", () => {
  const slide = { is: "slide", title: "Plan", text: "- 2*f*+1", minutes: 2 };
  const items = [slide, { is: "lesson", id: "epochs", text: "Vote on each prediction." }];
  const code = armor("zabplay", { use: "lecture", title: "Zab", items });
  const playlist = defined(findPlaylists(code).values[0]);
  expect(encodePlaylist(playlist)).toBe(code);
  expect(idOf(playlist)).toBe(checksum(JSON.stringify(["Zab", items])).toString(36));
  expect(render(Slide, { props: { slide } }).body).toContain(slide.text);
});

test.each<[Item, number, string | undefined]>([
  [{ is: "lesson", id: "epochs", from: "promise" }, 12, "#/lesson/epochs/promise"],
  [{ is: "scenario", id: "six-servers" }, 4, "#/scenario/six-servers"],
  [{ is: "scenario", id: "split-brain" }, 5, "#/scenario/split-brain"],
  [{ is: "scenario", id: "zab-in-ten-minutes" }, 15, "#/scenario/zab-in-ten-minutes"],
  [{ is: "problem", id: "epochs", seed: 7 }, 3, "#/lesson/epochs/practice/7"],
  [{ is: "problem", id: "voter", seed: 7 }, 6, "#/learn/drill/voter/7"],
  [{ is: "run", title: "", source: "start all" }, 4, undefined],
  [{ is: "toy", title: "" }, 4, "#/start"],
  [{ is: "question", title: "" }, 5, undefined],
  [{ is: "slide", title: "" }, 2, undefined],
  [{ is: "slide", title: "", minutes: 0 }, 0, undefined],
])("%j takes %i minutes, and the class joins at %s", (item, minutes, address) => {
  expect([itemMinutes(item), itemAddress(item)]).toEqual([minutes, address]);
});

describe("Markdown", () => {
  test.each([
    ["- **Total order**", "<ul><li><strong>Total order</strong></li></ul>"],
    ["3. `a<b`", '<ol start="3"><li><code>a&lt;b</code></li></ol>'],
    ["a\r\nb \\* *c*", "<p>a<br/>b * <em>c</em></p>"],
    ["```\n<b>\n```", "<pre><code>&lt;b></code></pre>"],
  ])("renders %j", (text, expected) => expect(html(text)).toBe(expected));

  test.each([
    "</script>",
    "<img src=x onerror=alert(1)>",
    "=1+1",
    "&lt;b&gt;",
    "[S1]: leader",
    "[a](javascript:alert(1))",
    "![a](https://example.org/a.png)",
    "![a](figure:constructor)",
  ])("keeps %j as text", (text) => {
    expect(html(text)).toBe(`<p>${text.replaceAll("&", "&amp;").replaceAll("<", "&lt;")}</p>`);
  });

  test("shows a text that is too long or too deep", () => {
    expect(html(`**a**${"b".repeat(MARKDOWN_MAX)}`)).toContain("**a**b");
    expect(html(`${">".repeat(MARKDOWN_MAX - 4)}deep`)).toContain(">>>deep");
  });
});

test("a slide loads no picture from another site", () => {
  const slide = { title: "", image: "https://example.org/a.png" };
  expect(render(Slide, { props: { slide } }).body).not.toContain("<img");
});

test("a position is read in its released form, and damaged parts are ignored", () => {
  expect(parsePosition(5)).toEqual({ at: 5, isJoining: false });
  expect(parsePosition({ at: 2, place: { step: "a" } })).toEqual({ at: 2, isJoining: false });
  expect([null, "5", -1, { at: 1.5 }].map(parsePosition)).toEqual([null, null, null, null]);
});
