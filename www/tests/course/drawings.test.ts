// What the outage stories draw beside their views, on runs of the real simulator.
import { expect, test } from "vitest";

import { STORY_ROWS } from "../../src/course/stories/stories";
import { calmPicture } from "../../src/course/story-player/calm-picture";
import { lanesOf } from "../../src/course/story-player/drawings/lanes";
import { outsideState } from "../../src/course/story-player/drawings/outside-files";
import { quorumRows } from "../../src/course/story-player/drawings/quorum-rows";
import { compareWithFix } from "../../src/course/story-player/fix-comparison";
import { BranchingRun } from "../../src/engine/model/record/branching-run";
import { spareCore } from "../../src/engine/model/reruns/spare-simulator";
import { loadTopicTexts } from "../../src/manual/load-scenario-texts";
import { findScenario } from "../../src/manual/scenarios";
import { scriptOf } from "../../src/manual/scripts";
import { ephemeralNotes } from "../../src/stage/ensemble/reason-notes";
import { parseScenarioTexts } from "../../tools/stories/parse-texts";
import { defined } from "../support/defined";
import { stepPictureAt } from "../support/step-pictures";
import { realPort } from "../support/real";

const client = spareCore(realPort());

async function sourceOf(id: string) {
  const text = defined((await loadTopicTexts("outages")).find(({ key }) => key === id));
  return { text, script: await scriptOf(defined(findScenario(id))) };
}

async function openScreen(id: string, mark: string) {
  const { text, script } = await sourceOf(id);
  const run = new BranchingRun(client);
  const { record } = await run.open({ played: script, from: Infinity });
  const { picture } = stepPictureAt(record, defined(run.scriptMarks.get(mark)));
  const screen = defined(text.screens.find(({ key }) => key === mark));
  return { text, record, picture, screen };
}

async function countsAt(id: string, mark: string) {
  const rows = quorumRows((await openScreen(id, mark)).picture, null);
  return rows.map(({ title, groups, verdict }) => [
    title,
    ...groups.flatMap(({ caption }) => caption ?? []),
    verdict,
  ]);
}

async function lanesAt(id: string, mark: string) {
  const { screen, record, picture } = await openScreen(id, mark);
  if (screen.drawing?.is !== "chart") return expect.fail(`${id}/${mark} has no chart`);
  return lanesOf(screen.drawing, record, picture);
}

async function filesAt(id: string, mark: string) {
  const { screen, picture } = await openScreen(id, mark);
  if (screen.drawing?.is !== "files") return expect.fail(`${id}/${mark} has no files`);
  return outsideState(screen.drawing, picture);
}

const resultsOf = (lane: { results?: { text: string }[] } | undefined) =>
  lane?.results?.map(({ text }) => text);

test.each(STORY_ROWS.outages)("the answer of %s has a drawing", async (id) => {
  expect((await sourceOf(id)).text.screens.at(-1)?.drawing).toBeDefined();
});

test("each member list has its own count", async () => {
  const old = ["The zoo.cfg of S1–S3 lists 3 servers", "3 of 3 for S3: a quorum"];
  const seven = "lists 7 servers";
  expect(await countsAt("second-ensemble", "one")).toEqual([old]);
  expect(await countsAt("second-ensemble", "waiting")).toEqual([
    old,
    [`The zoo.cfg of S5–S7 ${seven}`, "3 of 7 for S7: needs 4"],
  ]);
  expect(await countsAt("second-ensemble", "controllers")).toEqual([
    old,
    [`The zoo.cfg of S4–S7 ${seven}`, "4 of 7 for S7: a quorum"],
  ]);
  expect(await countsAt("second-ensemble-fixed", "point")).toEqual([
    old,
    ["The zoo.cfg of S4 lists 4 servers", "4 of 4 for S3: a quorum"],
  ]);
  expect(await countsAt("stuck-leader", "stuck")).toEqual([]);
});

test("each group has its own count", async () => {
  const halved = ["East: 0 of 3", "West: 3 of 3"];
  for (const mark of ["failed", "no-quorum"]) {
    expect(await countsAt("two-sites", mark)).toEqual([
      ["The zoo.cfg of S4–S6 lists 2 groups", ...halved, "1 of 2 groups: 2 are needed"],
    ]);
  }
  expect(await countsAt("two-sites-fixed", "point")).toEqual([
    ["The zoo.cfg of S4–S7 lists 3 groups", ...halved, "North: 1 of 1", "2 of 3 groups: a quorum"],
  ]);
});

test("a client of either ensemble has its ephemeral znode and its session's deadline", async () => {
  const { picture } = await openScreen("second-ensemble", "controllers");
  expect(picture.clients.map((one) => ephemeralNotes(one, picture).length)).toEqual([1, 1]);
  expect(quorumRows(picture, "/controller").map(({ owner }) => owner)).toEqual(["C1", "C2"]);
  expect(picture.deadlines.filter(({ kind }) => kind === "session")).toHaveLength(2);
});

test("each heartbeat of a stuck leader restarts the follower's timeout", async () => {
  const [faults, heartbeats, timer, writes] = await lanesAt("stuck-leader", "failed");
  expect(faults?.bands?.map(({ text }) => text)).toEqual(["requests stalled"]);
  expect(heartbeats?.dots?.length).toBeGreaterThanOrEqual(30);
  expect(timer).toMatchObject({ note: "10 s from a heartbeat", results: [] });
  const levels = defined(timer?.curves).flat();
  expect(Math.min(...levels.map(({ share }) => share))).toBeCloseTo(0.9, 1);
  expect(resultsOf(writes)).toEqual(["CONNECTIONLOSS"]);

  const fixed = await lanesAt("stuck-leader-fixed", "point");
  expect(resultsOf(fixed.at(-1))?.at(-1)).toBe("OK");
});

test("the leader's session timers run out while a client's heartbeats continue", async () => {
  const [heartbeats, faults, ...timers] = await lanesAt("pause-expires-sessions", "after");
  const pause = defined(faults?.bands?.[0]);
  const during = defined(heartbeats?.dots).filter((at) => at > pause.from_us && at < pause.to_us);
  expect(during).toHaveLength(5);
  expect(defined(during[0]) - pause.from_us).toBeLessThan(100_000);
  expect(timers.map(({ results }) => results)).toMatchObject(
    Array(2).fill([{ text: "expired", at_us: pause.to_us }]),
  );

  const { text, screen, picture } = await openScreen("pause-expires-sessions", "paused");
  const { deadlines } = calmPicture(picture, text, screen);
  expect(deadlines.map(({ kind }) => kind)).not.toContain("session");
});

test("each transfer of the snapshot ends with initLimit", async () => {
  const [snapshot, timer] = await lanesAt("sync-never-finishes", "still");
  expect([snapshot?.note, timer?.note]).toEqual(["400 MB needs 32 s", "initLimit allows 20 s"]);
  expect(resultsOf(timer)).toEqual(Array(3).fill("gives up"));
  expect(resultsOf(snapshot)).toEqual(Array(3).fill(expect.stringMatching(/^[56]\d%$/)));
});

test("a file outside ZooKeeper is not in the Servers view", async () => {
  expect(await filesAt("juliet-pause", "late")).toMatchObject({
    files: [{ path: "/log", content: "a b", unread: " b" }],
    write: { result: "OK" },
    read: { found: "a" },
  });
  expect(await filesAt("juliet-pause-fixed", "point")).toMatchObject({
    files: [{ content: null }, { path: "/splitting", content: "a", unread: "" }],
    write: { result: "NONODE" },
  });

  const { text, screen, picture } = await openScreen("juliet-pause", "late");
  const { clients } = calmPicture(picture, text, screen);
  const paths = clients.map(({ name, done }) => [name, done.flatMap(({ path }) => path ?? [])]);
  expect(paths).toEqual([
    ["c1", ["/server"]],
    ["c2", []],
  ]);
});

test("beside its fix, a story ends at the screen that it names", async () => {
  const sources = [await sourceOf("two-sites"), await sourceOf("two-sites-fixed")] as const;
  const { pair, lastScreens } = await compareWithFix(() => Promise.resolve(sources), client);
  expect(lastScreens.map((screen) => screen?.key)).toEqual(["no-quorum", "point"]);
  const ends = [pair.pictureAt(0, pair.length, true), pair.pictureAt(1, pair.length, true)];
  expect(ends.map((picture) => picture?.ensemble?.available)).toEqual([false, true]);
});

const EN = "## a: A\n@draw quorums\n= C1: One\nText.\n### m: M\n= C2: Two\nMore.\n";
const ZH = "## a: 甲\n= C1: 一\n文字。\n### m: 乙\n= C2: 二\n更多。\n";

test("a screen inherits its story's drawing and labels", () => {
  expect(parseScenarioTexts({ en: EN, "zh-CN": ZH })[0]?.screens[0]).toMatchObject({
    en: { paragraphs: ["More."] },
    drawing: { is: "quorums" },
    labels: [{ text: { en: "One", "zh-CN": "一" } }, { text: { en: "Two", "zh-CN": "二" } }],
  });
});

test.each([
  ["quorums", "chart 5s: pings S1", 'invalid directive "@draw chart 5s: pings S1" in "a"'],
  ["quorums", "files /a", 'invalid directive "@draw files /a" in "a"'],
  ["= C2: Two", "= C2", 'invalid label "= C2" in "m"'],
  ["= C2", "= C3", '"m" labels other hosts in en.md than in zh-CN.md'],
  ["@draw quorums", "@try fix a at n", 'a has no screen "n" to compare with its fix'],
])("replacing %s with '%s' is an error", (from, to, message) => {
  expect(() => parseScenarioTexts({ en: EN.replace(from, to), "zh-CN": ZH })).toThrow(message);
});
