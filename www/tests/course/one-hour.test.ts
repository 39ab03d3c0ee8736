// The editorial rules of the route "Zab in one hour", checked on its screens as they play.
import { beforeAll, expect, test } from "vitest";

import { cardOf, LESSONS } from "../../src/course/lesson/catalogue";
import { settingAt } from "../../src/course/lesson/layout";
import { openLesson } from "../../src/course/lesson/open-lesson";
import * as progress from "../../src/course/lesson/saved-progress";
import { stepAddress } from "../../src/course/lesson/saved-step.svelte";
import { loadShortVersion } from "../../src/course/lesson/short-version";
import { PHASES } from "../../src/course/lesson/zab-phases";
import { minutesOf } from "../../src/course/map/route-stops";
import { CHALLENGES } from "../../src/course/outline/challenges";
import {
  HOUR_LESSONS as IDS,
  isDone,
  SHORT_ROUTES,
  stopAddress,
} from "../../src/course/outline/short-routes";
import { Lab } from "../../src/engine/model/lab.svelte";
import { setLanguage } from "../../src/i18n/t.svelte";
import { checkShortVersion, type Report } from "../../tools/check-lesson";
import { shortTexts } from "../../tools/lessons/short-version";
import { defined } from "../support/defined";
import { realPort } from "../support/real";
import { openTab } from "../support/tabs";

const lessons = await Promise.all(
  IDS.map(async (id) => ({ id, content: defined(await loadShortVersion(id)) })),
);
/** A screen is a step, with its explanation. */
const screens = lessons.flatMap(({ id, content }) =>
  content.steps.map((step) => ({
    place: `${id}/${step.name}`,
    is: step.is,
    setting: settingAt(content.texts.en, step.name),
  })),
);

/** Playing the route takes longer than a hook may by default. */
const HANG_MS = 300_000;

const reports = new Map<string, Report>();

beforeAll(async () => {
  for (const id of IDS) reports.set(id, defined(await checkShortVersion(id)));
  await setLanguage("en");
}, HANG_MS);

/** Each text of the route with the captions that follow it, in the order of reading. */
function passages(): string[] {
  return [...reports.values()].flatMap(({ readings }) => {
    const lines = defined(readings.get("en")).filter((line) => !line.startsWith("--:--"));
    const steps = lines.join("\n").split(/^## .*/m);
    return steps.flatMap((step) => {
      const explanation = step.search(/^\S+ why\b/m);
      return explanation < 0 ? step : [step.slice(0, explanation), step.slice(explanation)];
    });
  });
}

test("the route has every short version, and each plays without a defect", () => {
  expect(LESSONS.filter((id) => cardOf(id).short).sort()).toEqual([...IDS].sort());
  for (const [id, { defects }] of reports) expect.soft(defects, id).toEqual([]);
});

test("it begins with the four phases, and places every later screen among them", () => {
  const [first, ...others] = screens;
  expect(SHORT_ROUTES.hour[0]?.id).toBe(IDS[0]);
  expect(first?.setting.figure).toBe("phase-cycle");
  expect(new Set(others.map(({ setting }) => setting.phaseTopic))).toEqual(new Set(PHASES));
});

test("the learner acts on the second screen, and on at least half of them", () => {
  const active = screens.filter(({ is }) => is !== "mark");
  expect(active[0]).toBe(screens[1]);
  expect(active.length / screens.length).toBeGreaterThanOrEqual(1 / 2);
});

test("every phase has a task, and the route's challenge has correct servers", () => {
  const tasks = screens.filter(({ is }) => is === "task");
  expect(new Set(tasks.map(({ setting }) => setting.phaseTopic))).toEqual(new Set(PHASES));
  const challenge = SHORT_ROUTES.hour.find(({ kind }) => kind === "challenge");
  expect(CHALLENGES.find(({ id }) => id === challenge?.id)?.bug).toBeNull();
});

test("no question or task has a difference between logs that another run has already shown", () => {
  const shownIn = new Map<string, string>();
  for (const [id, { readings }] of reports) {
    const transcript = defined(readings.get("en")).join("\n");
    for (const [, name, run, servers = ""] of transcript.matchAll(/^## (\S+) \((.+?),(.*)/gm)) {
      const ends = servers.match(/\d+:\d+/g) ?? [];
      const logs = ends.join();
      const screen = screens.find(({ place }) => place === `${id}/${name}`);
      if (new Set(ends).size < 2 || !screen) continue;
      if (!shownIn.has(logs)) shownIn.set(logs, `${id}/${run}`);
      if (screen.is !== "mark") expect.soft(shownIn.get(logs), screen.place).toBe(`${id}/${run}`);
    }
  }
  expect(shownIn.size).toBeGreaterThan(IDS.length);
});

test("rounds, altered protocols and other algorithms stay off the route", () => {
  const offTopic = /\brounds?\b|bully|two-phase|2PC|Paxos|Raft|\bbug\b|faulty/i;
  for (const passage of passages()) expect.soft(passage).not.toMatch(offTopic);
  for (const { place, setting } of screens) expect(setting.parts, place).not.toContain("rounds");

  for (const { id, content } of lessons) {
    const replies = content.texts.en.sections.flatMap((section) => section.replies);
    const bugs = [...content.runs.values()].flatMap((run) => run.bugs ?? []);
    expect(bugs, id).toEqual([]);
    for (const { kind, body, givens } of replies) {
      expect(kind, id).not.toBe("altered");
      expect([body, ...givens].join("\n"), id).not.toMatch(offTopic);
    }
  }
});

const TERMS = `ACK\\b ACKEPOCH acceptedEpoch appl(y|ies|ied) client COMMIT committed\\b committedLog
  CONNECTIONLOSS DIFF diverged ensemble epoch established follower FOLLOWERINFO FOLLOWING heartbeat
  history leader LEADERINFO LEADING log\\b LOOKING NEWLEADER [Pp]artition PROPOSAL quorum
  serv(e|es|ing)\\b session SNAP snapshot transaction TRUNC truncat UPTODATE zxid
  currentEpoch NOTIFICATION setData tree voter`;
/** The route does without these. */
const UNEXPLAINED = /\b(znode|ticks?|syncLimit|replicas?|fsync|myid)\b/;

test("the first text or caption that uses a term defines it", () => {
  const all = passages();
  for (const term of TERMS.split(/\s+/)) {
    const use = new RegExp(`\\b${term}`);
    const first = all.find((passage) => use.test(passage));
    expect.soft(first?.match(/\*\*.+?\*\*/g)?.join() ?? "", first).toMatch(use);
  }
  for (const passage of all) expect.soft(passage).not.toMatch(UNEXPLAINED);
});

test("no screen defines more than four terms", () => {
  for (const passage of passages())
    expect.soft(passage.match(/\*\*.+?\*\*/g)?.length ?? 0, passage).toBeLessThanOrEqual(4);
});

test("the route takes 45 to 60 minutes", () => {
  for (const id of IDS) {
    const measured = defined(reports.get(id)?.card.short);
    const listed = defined(cardOf(id).short);
    const advice = `npm run lesson -- --short ${id}`;
    expect(listed.phase, advice).toBe(measured.phase);
    // A reworded caption may change the rounding.
    expect(Math.abs(listed.minutes - measured.minutes), advice).toBeLessThanOrEqual(1);
  }
  expect(minutesOf("hour")).toBeGreaterThanOrEqual(45);
  expect(minutesOf("hour")).toBeLessThanOrEqual(60);
});

test("a short version has its own place and tick, and the whole lesson counts for it", () => {
  openTab();
  progress.clearProgress();
  const done = (): string[] => SHORT_ROUTES.hour.filter(isDone).map(({ id }) => id);

  progress.recordShortPlace("write-path", "proposal");
  expect(stopAddress(defined(SHORT_ROUTES.hour[1]))).toBe("#/lesson/write-path/short/proposal");
  expect(progress.lessonAddress("write-path")).toBe("#/lesson/write-path");

  progress.recordShortPlace("write-path", "end");
  progress.recordPlace("epochs", "end");
  expect(done()).toEqual(["write-path", "epochs"]);
  expect(progress.finished()).toEqual(["epochs"]);

  progress.clearProgress();
  expect(done()).toEqual([]);
});

test.for([
  ["epochs/short", "epochs/short/two-winners"],
  ["epochs/short/promise", "epochs/short/promise"],
  ["epochs/promise", "epochs/promise"],
  ["epochs/same-epoch", "epochs/same-epoch"],
])("#/lesson/%s opens %s", async ([address, expected]) => {
  const lab = new Lab(realPort());
  const { id, lesson, ready } = defined(await openLesson(lab, `#/lesson/${address}`));
  await ready;
  expect(stepAddress(id, lesson)).toBe(`#/lesson/${expected}`);
  await lesson.close();
  lab.dispose();
});

test("a short version's lines replace those of their kind, and the others stay", () => {
  const lesson = `# Title
## cut: Cut
## kept: Kept
@focus S1
@fast
Long text.
> Button
### why: Reason
### show a: Faulty
@given bug M30
### rule
`;
  const short = "## kept\n@focus S2\nShort text.\n>\n### why: Other reason";
  const files = { "en.md": lesson, "zh-CN.md": lesson };
  const texts = shortTexts({ ...files, "short.en.md": short, "short.zh-CN.md": short });
  expect(texts["en.md"]).toBe(
    "# Title\n## kept: Kept\n@fast\n@focus S2\nShort text.\n### why: Other reason\n",
  );
});
