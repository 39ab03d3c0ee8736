// The Practice page's choice of topics and seeds.
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";

import released from "../../../tests/released/3e6f5fc/progress.json";
import { convertOldStorage } from "../../src/app/convert-old-storage";
import { LESSONS, topicOf } from "../../src/course/lesson/catalogue";
import { generatePractice, solvePractice } from "../../src/course/lesson/generate-problem";
import { clearProgress, recordResult, recordPlace } from "../../src/course/lesson/saved-progress";
import { pickSeed, recordSeed, setupOf } from "../../src/course/lesson/problem-seeds";
import { spareCore } from "../../src/engine/model/reruns/spare-simulator";
import { loadTemplate, type Topic, TOPICS } from "../../src/course/problem/topics";
import { parsePractice, practiceAddress } from "../../src/course/review/route";
import { nextTopic, type Scope, standings } from "../../src/course/review/choose-next-topic";
import { realPort } from "../support/real";
import { fillStorage, openTab } from "../support/tabs";

beforeEach(() => {
  openTab();
  clearProgress();
  let state = 1;
  vi.spyOn(Math, "random").mockImplementation(() => (state = (state * 48_271) % 65_537) / 65_537);
});
afterEach(() => {
  vi.restoreAllMocks();
});

const solve = (topic: Topic, isCorrect: boolean): void =>
  recordResult(topic, "practice", "practice", isCorrect, "");
const levelOf = (topic: Topic): string | undefined => standings(topic)[0]?.level;

/** Returns the topics of a series of problems. */
const practice = (count: number, isCorrect: (topic: Topic) => boolean, scope: Scope = "all") =>
  Array.from({ length: count }, () => {
    const topic = nextTopic(scope) as Topic;
    solve(topic, isCorrect(topic));
    return topic;
  });

describe("topics", () => {
  test("all come up, drills included, before any is repeated", () => {
    const asked = practice(2 * TOPICS.length, () => true);
    expect(new Set(asked.slice(0, TOPICS.length))).toEqual(new Set(TOPICS));
    expect(new Set(asked.slice(TOPICS.length))).toEqual(new Set(TOPICS));
  });

  test("are weak after a mistake, until two problems in a row are solved", () => {
    recordResult("locks", "question", "next-holder", false, "all");
    const levels = [true, false, true, true].map((isCorrect) => {
      solve("locks", isCorrect);
      return levelOf("locks");
    });
    expect(levels).toEqual(["weak", "weak", "weak", "solid"]);
  });

  test.each([true, false])("return after a wrong prediction, if the first was %s", (first) => {
    recordResult("locks", "question", "herd", first, first ? "three" : "one");
    for (const question of ["herd", "handover"]) {
      solve("locks", true);
      solve("locks", true);
      expect(levelOf("locks")).toBe("solid");
      recordResult("locks", "question", question, false, "one");
      expect(levelOf("locks")).toBe("weak");
    }
  });

  test.each(LESSONS)("include one that a wrong prediction in %s brings back", (id) => {
    recordResult(id, "question", "any", false, "wrong");
    const weak = standings().filter(({ level }) => level === "weak");
    expect(weak.map(({ topic }) => topic)).toEqual([TOPICS.includes(id) ? id : topicOf(id)]);
  });

  test("name the lesson in which a prediction was wrong", () => {
    recordResult("two-leaders", "question", "old-leader", false, "looks");
    recordResult("epochs", "question", "next-epoch", true, "six");
    expect(standings()[0]).toMatchObject({ topic: "epochs", missed: 1, missedIn: ["two-leaders"] });
  });

  test("are ordered: weak ones, and those of finished lessons, but no others", () => {
    recordResult("locks", "question", "next-holder", false, "all");
    recordPlace("watches", "end");
    const asked = practice(8, () => true);
    expect(asked.slice(0, 2)).toEqual(["locks", "watches"]);
    expect(new Set(asked)).toEqual(new Set(["locks", "watches"]));
  });

  test("stay mixed for a student who gets everything wrong", () => {
    const asked = practice(3 * TOPICS.length, () => false);
    expect(new Set(asked)).toEqual(new Set(TOPICS));
    expect(asked.filter((topic, at) => topic === asked[at - 1] || topic === asked[at - 2])).toEqual(
      [],
    );
  });

  test("stay within their scope", () => {
    expect(nextTopic("finished")).toBeUndefined();
    expect(practice(3, () => false, "paxos")).toEqual(["paxos", "paxos", "paxos"]);
    expect(practice(12, () => true, "using")).not.toContain("voter");
    recordPlace("write-path", "end");
    expect(practice(2, () => true, "finished").sort()).toEqual(["acks", "write-path"]);
  });

  test("are rated by the progress that an earlier release has stored", () => {
    for (const [key, text] of Object.entries(released.storage))
      window.localStorage.setItem(key, text);
    convertOldStorage();
    const weak = standings().filter(({ level }) => level === "weak");
    expect(weak.map(({ topic }) => topic)).toEqual(["stale-reads", "leader-election"]);
  });
});

describe("seeds", () => {
  const startCore = () => spareCore(realPort());

  async function seedsOf(template: string, count: number): Promise<number[]> {
    const seeds = [];
    while (seeds.length < count) {
      const seed = await pickSeed(template, startCore);
      recordSeed(template, seed);
      seeds.push(seed);
    }
    return seeds;
  }

  test("do not repeat the number of servers together with the winner", async () => {
    const template = await loadTemplate("leader-election");
    const core = startCore();
    const cases = [];
    for (const seed of await seedsOf(template, 5)) {
      const problem = generatePractice(template, seed);
      const key = await solvePractice(core, problem);
      const winner = problem.draw.get({ first: "a", second: "b", third: "c" }[key] ?? "");
      cases.push(`${problem.draw.get("n")} ${winner}`);
    }
    expect(new Set(cases).size).toBe(5);
  });

  test("give a new set-up while there is one, whatever the epochs and server ids", async () => {
    const template = await loadTemplate("zab-and-raft");
    const cases = (await seedsOf(template, 8)).map((seed) => {
      const { draw } = generatePractice(template, seed);
      return `${draw.get("k")} ${draw.get("p") === draw.get("g")}`;
    });
    expect(new Set(cases).size).toBe(8);
  });

  test("distinguish at least three set-ups in every template", async () => {
    for (const topic of TOPICS) {
      const template = await loadTemplate(topic);
      const setups = Array.from({ length: 25 }, (_, seed) => setupOf(template, seed));
      expect(new Set(setups).size, topic).toBeGreaterThanOrEqual(3);
    }
  });
});

test("topics keep changing after the storage has become full", () => {
  solve("locks", false);
  nextTopic("watches");
  fillStorage();
  expect(new Set([nextTopic("all"), nextTopic("all"), nextTopic("all")]).size).toBe(3);
});

test("an address names its scope and its problem", () => {
  const problem = { topic: "voter", seed: 42 } as const;
  const path = practiceAddress("zab", problem).slice("#/learn/".length);
  expect(parsePractice(path)).toEqual({ scope: "zab", problem });
  expect(parsePractice("practice/locks")).toEqual({ scope: "locks", problem: null });
  for (const wrong of [
    "practice",
    "practice/running",
    "practice/all/nothing/1",
    "practice/all/locks",
  ])
    expect(parsePractice(wrong), wrong).toBeNull();
});
