// The addresses of stories and of sweeps.
import { expect, test } from "vitest";

import { LESSONS } from "../../src/course/lesson/catalogue";
import { nextStory, STORIES, storyAt, SWEEP_SCREEN } from "../../src/course/stories/stories";
import { type ExactTopic, sweepIn, withSweep } from "../../src/lab/what-if/sweep-query";
import { findScenario, neighborsOf, relatedToLesson, SCENARIOS } from "../../src/manual/scenarios";
import { scriptOf } from "../../src/manual/scripts";
import { defined } from "../support/defined";

const LINK = "#/lab/z1.abc";

test.each([
  ["#/scenario/split-brain", "split-brain"],
  ["#/scenario/split-brain/two-leaders?lab", "split-brain"],
  ["#/scenario/sync-trunc/packet.TRUNC", undefined],
  ["#/scenario/sync-trunc/compared", "sync-trunc"],
  ["#/scenario/five-server-election", "five-server-election"],
  ["#/scenario/acls", undefined],
])("%s opens the story %s", (address, story) => {
  expect(storyAt(address)).toBe(story);
});

test("a merged story is not offered, and continues like the one that replaces it", () => {
  expect(STORIES).not.toContain("five-server-election");
  expect(nextStory("five-server-election")).toBe("epoch-beats-zxid");
});

test("only an obsolete election algorithm leads to another", () => {
  const offered = [
    ...LESSONS.flatMap(relatedToLesson),
    ...SCENARIOS.filter((scenario) => !scenario.isObsolete).flatMap(neighborsOf),
  ];
  expect(SCENARIOS.filter((scenario) => scenario.isObsolete)).toHaveLength(6);
  expect(offered.filter((scenario) => scenario.isObsolete)).toEqual([]);
});

test("no story has a mark with the name of its sweep", async () => {
  for (const id of STORIES) {
    expect(await scriptOf(defined(findScenario(id))), id).not.toContain(`mark ${SWEEP_SCREEN}\n`);
  }
});

test.each<ExactTopic>([
  { value: undefined, end: 9, choice: { fault: 0, replace: { kind: "pause", server: 2 } } },
  { value: "delay", end: 412, choice: { value: "delay", during: "next", measure: "latency" } },
])("a link keeps its sweep, also after a title and before punctuation", (topic) => {
  expect(sweepIn(withSweep(LINK, topic))).toEqual(topic);
  expect(sweepIn(`See ${withSweep(`${LINK}?title=A`, topic)}).`)).toEqual(topic);
});

test.each(["", "?title=try", "?try=moment&end=3", "?try=delay", "?try=other&fault=0&end=3"])(
  'the query "%s" names no sweep',
  (query) => {
    expect(sweepIn(LINK + query)).toBeNull();
  },
);
