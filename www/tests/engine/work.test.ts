// Stored work: no tab overwrites another's, and damaged or full storage is tolerated.
import { afterEach, beforeEach, expect, test, vi } from "vitest";

import {
  closeDraft,
  DRAFTS_MAX,
  ownDraft,
  recentDrafts,
  saveDraft,
} from "../../src/lab/editor/saved-drafts";
import { currentAnswer, firstAnswer, recordAnswer } from "../../src/lab/exercise/saved-answers";
import { clearProgress, lessonAddress, recordPlace } from "../../src/course/lesson/saved-progress";
import { linkQuery, parseLinkQuery } from "../../src/engine/model/storage/share-link-query";
import { readStored } from "../../src/engine/model/storage/browser-storage";
import { keepWork, readWork } from "../../src/engine/model/storage/student-work";
import { fileName } from "../../src/ui/download";
import { embedCode } from "../../src/ui/share-link-and-embed-code";
import { openTab, switchTo, type Tab } from "../support/tabs";

let first: Tab;
beforeEach(() => {
  first = openTab();
  clearProgress();
});
afterEach(() => vi.useRealTimers());

const listed = (): string[] => recentDrafts().map(({ script }) => script);

test("each tab has its own draft, even if both pass through the same text", () => {
  for (const script of ["a", "shared"]) saveDraft(script, "");
  const second = openTab(first);
  expect(ownDraft()).toBeUndefined();
  for (const script of ["shared", "b"]) saveDraft(script, "");
  switchTo(first);
  expect(ownDraft()?.script).toBe("shared");
  switchTo(second);
  closeDraft();
  expect([ownDraft(), listed().sort()]).toEqual([undefined, ["b", "shared"]]);
});

test("the list keeps the latest drafts", () => {
  vi.useFakeTimers();
  for (let count = 0; count <= DRAFTS_MAX; count += 1) {
    vi.advanceTimersByTime(1);
    saveDraft(String(count), "");
    closeDraft();
  }
  expect([listed().length, listed()[0], listed().at(-1)]).toEqual([
    DRAFTS_MAX,
    `${DRAFTS_MAX}`,
    "1",
  ]);
});

test("a draft with a title is never evicted", () => {
  vi.useFakeTimers();
  for (let count = 0; count <= DRAFTS_MAX + 1; count += 1) {
    vi.advanceTimersByTime(1);
    saveDraft(String(count), "", count === 0 ? "Homework 3" : "");
    closeDraft();
  }
  expect(listed().slice(-2)).toEqual(["2", "0"]);
});

test("with full storage, saving reports the failure and keeps the earlier draft", () => {
  saveDraft("earlier", "");
  first.localStorage.setItem = () => {
    throw new DOMException("", "QuotaExceededError");
  };
  expect([saveDraft("later", ""), ownDraft()?.script, listed()]).toEqual([
    false,
    "later",
    ["earlier"],
  ]);
});

test("a new tab continues unfinished work, and finishing it there leaves the first tab's alone", () => {
  const read = () => readWork<string>("key", () => true);
  keepWork("key", "first", true);
  const second = openTab(first);
  expect(read()).toBe("first");
  keepWork("key", "second", true);
  switchTo(first);
  expect(read()).toBe("first");
  keepWork("key", "first, continued", true);
  switchTo(second);
  keepWork("key", "solved", false);
  openTab(first);
  expect(read()).toBe("first, continued");
});

test("no later answer, in any tab, replaces the first answer to an exercise", () => {
  recordAnswer("link", "1");
  openTab(first);
  expect([firstAnswer("link"), currentAnswer("link")]).toEqual(["1", undefined]);
  recordAnswer("link", "2");
  expect([firstAnswer("link"), currentAnswer("link"), firstAnswer("other")]).toEqual([
    "1",
    "2",
    undefined,
  ]);
});

test("each lesson keeps its own step", () => {
  recordPlace("locks", "herd");
  openTab(first);
  recordPlace("paxos", "prepare");
  expect([lessonAddress("locks"), lessonAddress("watches")]).toEqual([
    "#/lesson/locks/herd",
    "#/lesson/watches",
  ]);
});

test.each([
  "",
  "{",
  "null",
  '{"version":1}',
  '{"version":1,"value":7}',
  '{"version":2,"value":[1]}',
])("the stored text %j is ignored", (text) => {
  first.localStorage.setItem("key", text);
  expect(readStored<number[]>("browser", "key", (list) => list.every(Boolean))).toBeUndefined();
});

test.each(["", ".", "。", ")", "?from=chat", "&from=chat", " and more"])(
  "a link keeps its title and view when %j follows it",
  (suffix) => {
    const [title, view] = ["作业 3: a&b = 100%?", { view: "diagram", detail: "table" }];
    const text = `See https://example.org/?x#/lab/z1.Ab-_${linkQuery(title, view)}${suffix}`;
    expect(parseLinkQuery(text)).toEqual({ title, view });
  },
);

test("a title stays text in file names and embed code", () => {
  expect(fileName("../作业 3: <b>", "run.zlab")).toBe("作业-3-b-run.zlab");
  expect(fileName("?", "run.zlab")).toBe("run.zlab");
  const code = embedCode("https://example.org/", '"><b>', "en", "servers");
  expect(code).toContain('title="&#34;&#62;&#60;b&#62;"');
});
