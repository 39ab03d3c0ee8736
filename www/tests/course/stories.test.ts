// The form of the scenarios' texts. sweeps/scenarios.test.ts compares them with the runs.
import { describe, expect, test } from "vitest";

import type { RichPart } from "../../src/i18n/parts";
import { loadTopicTexts } from "../../src/manual/load-scenario-texts";
import { TOPIC_NAMES } from "../../src/manual/scenario-topics";
import { hasTooManyClients, SCENARIOS } from "../../src/manual/scenarios";
import { scriptOf } from "../../src/manual/scripts";
import { playsAsStory, STORY_ROWS, TOUR } from "../../src/course/stories/stories";
import type { Article } from "../../src/manual/texts";
import { confirmedIn } from "../../tools/stories/confirmed";
import { parseScenarioTexts } from "../../tools/stories/parse-texts";
import { resolverOf } from "../../tools/stories/run-names";
import { candidatesIn, richPartsOf, subjectsIn } from "../../tools/stories/split-names";
import { defined } from "../support/defined";
import { frame, server } from "../support/frames";

const wordsIn = (text: string) => text.split(/\s+/).length;

/** True if the script checks something at the step of a mark. */
function isChecked(script: string, mark: string) {
  const lines = script.replace(/^----\n(.+\n)*/gm, "").split("\n");
  const commands = lines.filter(
    (line) => line === `mark ${mark}` || !/^($|#|zablab |given |mark |predict |expect-)/.test(line),
  );
  const at = commands.indexOf(`mark ${mark}`);
  return [commands[at - 1], commands[at + 1]].some((line) => line?.startsWith("expect "));
}

function expectTranslated({ key, en, "zh-CN": zh }: Article) {
  expect(
    [en.paragraphs, zh.paragraphs].map((all) => all.filter((line) => line[0] !== "|").length),
    key,
  ).toEqual([1, 1]);
  const [english = "", chinese = ""] = [en, zh].map((one) =>
    [one.title, ...one.paragraphs].join("\n"),
  );
  expect(new Set(chinese.match(/\d+:\d+/g)), key).toEqual(new Set(english.match(/\d+:\d+/g)));
  expect(chinese, key).not.toMatch(/\p{sc=Han}[,;:!?.]|\p{sc=Han} \w|\w \p{sc=Han}/u);
}

/** The words that have the form of a name, but are not one. An epoch may be hypothetical. */
function unresolvedIn(part: RichPart): string[] {
  if (typeof part !== "string") return "parts" in part ? part.parts.flatMap(unresolvedIn) : [];
  return candidatesIn(part).flatMap(({ is, text }) => (is === "epoch" ? [] : text));
}

describe.each(TOPIC_NAMES)("%s", (topic) => {
  const scenarios = SCENARIOS.filter((scenario) => scenario.topic === topic);

  test("has a text for each scenario, and no others", async () => {
    const texts = await loadTopicTexts(topic);
    expect(texts.map(({ key }) => key).sort()).toEqual(scenarios.map(({ id }) => id).sort());
    texts.flatMap((text) => [text, ...text.screens]).forEach(expectTranslated);
  });

  test("names only the hosts, zxids and paths that its runs have", async () => {
    const unresolved = (await loadTopicTexts(topic)).flatMap(({ key, screens }) => {
      const parts = screens.flatMap((screen) => Object.values(screen.parts).flat());
      return parts.flatMap(unresolvedIn).map((word) => `${key}: ${word}`);
    });
    expect(unresolved).toEqual([]);
  });

  test.each(scenarios)("$id has its screens at marks that the script checks", async (scenario) => {
    const { id, bug } = scenario;
    const { screens, question, marks, look } = defined(
      (await loadTopicTexts(topic)).find(({ key }) => key === id),
    );
    const script = await scriptOf(scenario);
    const keys = screens.map(({ key }) => key);
    expect(marks.filter((mark) => keys.includes(mark))).toEqual(keys);
    // A script with a bug also runs without it, and checks its point with `expect-violation`.
    if (!bug) expect(keys.filter((key) => !isChecked(script, key))).toEqual([]);

    if (!playsAsStory(id)) {
      expect([question, screens.length]).toEqual([null, hasTooManyClients(scenario) ? 0 : 1]);
      return;
    }
    for (const { key, en } of screens)
      expect(wordsIn(en.paragraphs.join(" ")), key).toBeLessThanOrEqual(40);
    expect(screens.filter(({ look }) => look.isCover)).toHaveLength(id === TOUR ? 4 : 1);
    expect(look.path, "a story names its znode").not.toBeNull();
    expect(question?.en).toMatch(/\?$/);
    if (id === TOUR) return;
    expect([3, 4, 5, 6]).toContain(screens.length);
  });
});

test("the tour has at most 900 words", async () => {
  const tour = defined((await loadTopicTexts("overview")).find(({ key }) => key === TOUR));
  const texts = [tour, ...tour.screens].flatMap(({ en }) => [en.title, ...en.paragraphs]);
  expect(wordsIn(texts.join(" "))).toBeLessThanOrEqual(900);
});

test("a text names hosts, zxids and paths", () => {
  const words = subjectsIn("S3's 1:4 and/or P1 reach `/a/b-1`. C2 sends 1·P2 at 10 s to /c.");
  expect(words.map(({ text }) => text)).toEqual(["S3", "1:4", "P1", "/a/b-1", "C2", "/c"]);
});

test("only what the run has becomes a name", () => {
  const zxid = { epoch: 1, counter: 4 };
  const leader = {
    ...server(1, [{ zxid, op: "create", path: "/a", state: "disk" }]),
    current_epoch: 1,
  };
  const resolve = resolverOf([frame(0, 0, { servers: [leader] })]);
  expect(
    richPartsOf("S1 has 1:4 for `/a` in epoch 1. **S2** lacks 2:2888, /b and epoch 2.", resolve),
  ).toEqual([
    { is: "host", text: "S1", host: "s1" },
    " has ",
    { is: "zxid", text: "1:4", zxid },
    " for ",
    { is: "code", parts: [{ is: "path", text: "/a", path: "/a" }] },
    " in epoch ",
    { is: "epoch", text: "1", epoch: 1 },
    ". ",
    { is: "strong", parts: ["S2"] },
    " lacks 2:2888, /b and epoch 2.",
  ]);
});

const EN = "## a: A\n@view data S2\n? Why?\nText.\n\n### m: M\n@evidence tally S1\nMore.\n";
const ZH = "## a: 甲\n? 为什么？\n文字。\n\n### m: 乙\n更多。\n";

test("a screen inherits its scenario's directives, also in a file saved on Windows", () => {
  const texts = parseScenarioTexts({ en: EN, "zh-CN": ZH });
  expect(texts[0]?.screens[0]).toMatchObject({
    en: { title: "M", paragraphs: ["More."] },
    look: { view: "data", server: 2, evidence: { kind: "tally", server: 1 } },
  });
  expect(parseScenarioTexts({ en: `\ufeff${EN.replaceAll("\n", " \r\n")}`, "zh-CN": ZH })).toEqual(
    texts,
  );
});

test("a screen's terms are those of its text, and the messages that it shows", () => {
  const en = EN.replace("More.", "@show Reply\nTwo ACKs of S1 for epoch 2, and no voter.");
  const [text] = parseScenarioTexts({ en, "zh-CN": ZH });
  expect(text?.screens[0]?.terms).toEqual(["ACK", "epoch", "Reply"]);
});

test("a screen has its own focus, and a scenario its fault", () => {
  const en = EN.replace("More.", "@focus S1 1:4 tally\nMore.").replace("?", "@fault crash 3\n?");
  const [text] = parseScenarioTexts({ en, "zh-CN": ZH });
  expect([text?.fault, text?.screens[0]?.focus]).toEqual(["crash 3", ["S1", "1:4", "tally"]]);
});

test("the section `try` is the text of the sweep, and needs one", () => {
  const [en, zh] = [`${EN}### try: T\nDrag.\n`, `${ZH}### try: 丙\n拖动。\n`];
  const [text] = parseScenarioTexts({ en: en.replace("?", "@try servers\n?"), "zh-CN": zh });
  expect(text?.screens.map(({ key }) => key)).toEqual(["m"]);
  expect(text?.sweepText?.en).toEqual({ title: "T", paragraphs: ["Drag."] });
  expect(() => parseScenarioTexts({ en, "zh-CN": zh })).toThrow('but no "@try"');
});

test("a story's source has its links, and its fix is a scenario of its topic", () => {
  const source = "> After [a report](https://example.org/a).\n? ";
  const en = `${EN.replace("? ", `@try fix b\n${source}`)}### try: T\nPlay.\n## b: B\nText.\n`;
  const zh = `${ZH.replace("? ", source)}### try: 丙\n播放。\n## b: 丁\n文字。\n`;
  const [text] = parseScenarioTexts({ en, "zh-CN": zh });
  expect(text).toMatchObject({ fix: "b", sweep: null, en: { paragraphs: ["Text."] } });
  expect(text?.source?.en).toEqual([
    "After ",
    { is: "link", target: "https://example.org/a", parts: ["a report"] },
    ".",
  ]);
  const parseWith = (from: string, to: string) => () =>
    parseScenarioTexts({ en: en.replace(from, to), "zh-CN": zh });
  expect(parseWith("fix b", "fix c")).toThrow("the fix of a, c, is not in its topic");
  expect(parseWith("(https:", "(javascript:")).toThrow("expected a link");
  expect(parseWith(source, "? ")).toThrow("a has a source in only one language");
});

test("a story is confirmed only if it declares an observed answer", async () => {
  const situation = "? Why?\nsituation at heal: 1 looking e1\n";
  const answer = "answer at start 2: 1 leader e2\n";
  const declared = `# scenarios/a/b.txt\n${situation}\n# scenarios/a/c.txt\n${situation}${answer}`;
  expect(confirmedIn(declared)).toEqual(["a/c"]);

  // Both have a transcript, but in the second ZooKeeper committed the write before the crash.
  const texts = await loadTopicTexts("recovery");
  const isConfirmed = (id: string) => texts.find(({ key }) => key === id)?.isConfirmed;
  expect(isConfirmed("uncommitted-write-discarded")).toBe(true);
  expect(isConfirmed("uncommitted-write-survives")).toBe(false);
});

test.each(STORY_ROWS.outages)("%s has a source, a transcript and a fix to try", async (id) => {
  const text = defined((await loadTopicTexts("outages")).find(({ key }) => key === id));
  expect([text.source !== undefined, text.isConfirmed]).toEqual([true, true]);
  expect(text.fix ?? text.sweep).toBeTruthy();
});

test.each([
  ["@view data S2", "@view tree", 'invalid directive "@view tree" in "a"'],
  ["? Why?", "@try servers\n@try delay\n? Why?", 'invalid directive "@try delay" in "a"'],
  ["? Why?", "@focus S1\n? Why?", 'invalid directive "@focus S1" in "a"'],
  ["More.", "@focus epoch\nMore.", 'invalid directive "@focus epoch" in "m"'],
  ["### m: M", "### n: M", 'en.md has "a, n", but zh-CN.md has "a, m"'],
  ["### m: M", "### M", 'expected a heading "key: title", found "M"'],
  ["? Why?", "", "a has a question in only one language"],
])("replacing %s with '%s' is an error", (from, to, message) => {
  expect(() => parseScenarioTexts({ en: EN.replace(from, to), "zh-CN": ZH })).toThrow(message);
});
