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
import { t } from "../../src/i18n/t.svelte";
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
  const old = [
    t("drawing.list", { servers: "S1–S3", all: 3 }),
    t("drawing.voters.enough", { have: 3, all: 3, server: "S3" }),
  ];
  const seven = (servers: string): string => t("drawing.list", { servers, all: 7 });
  expect(await countsAt("second-ensemble", "one")).toEqual([old]);
  expect(await countsAt("second-ensemble", "waiting")).toEqual([
    old,
    [seven("S5–S7"), t("drawing.voters.needs", { have: 3, all: 7, server: "S7", need: 4 })],
  ]);
  expect(await countsAt("second-ensemble", "controllers")).toEqual([
    old,
    [seven("S4–S7"), t("drawing.voters.enough", { have: 4, all: 7, server: "S7" })],
  ]);
  expect(await countsAt("second-ensemble-fixed", "point")).toEqual([
    old,
    [
      t("drawing.list", { servers: "S4", all: 4 }),
      t("drawing.voters.enough", { have: 4, all: 4, server: "S3" }),
    ],
  ]);
  expect(await countsAt("stuck-leader", "stuck")).toEqual([]);
});

test("each group has its own count", async () => {
  const group = (name: string, have: number, all: number): string =>
    t("drawing.group.count", { name, have, all });
  const halved = [group("East", 0, 3), group("West", 3, 3)];
  for (const mark of ["failed", "no-quorum"]) {
    expect(await countsAt("two-sites", mark)).toEqual([
      [
        t("drawing.list.groups", { servers: "S4–S6", all: 2 }),
        ...halved,
        t("drawing.groups.needs", { have: 1, all: 2, need: 2 }),
      ],
    ]);
  }
  expect(await countsAt("two-sites-fixed", "point")).toEqual([
    [
      t("drawing.list.groups", { servers: "S4–S7", all: 3 }),
      ...halved,
      group("North", 1, 1),
      t("drawing.groups.enough", { have: 2, all: 3 }),
    ],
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
  expect(faults?.bands?.map(({ text }) => text)).toEqual([t("stage.flag.stuck")]);
  expect(heartbeats?.dots?.length).toBeGreaterThanOrEqual(30);
  expect(timer).toMatchObject({ note: t("drawing.span.leader", { time: "10 s" }), results: [] });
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
    Array(2).fill([{ text: t("drawing.fired.session"), at_us: pause.to_us }]),
  );

  const { text, screen, picture } = await openScreen("pause-expires-sessions", "paused");
  const { deadlines } = calmPicture(picture, text, screen);
  expect(deadlines.map(({ kind }) => kind)).not.toContain("session");
});

test("each transfer of the snapshot ends with initLimit", async () => {
  const [snapshot, timer] = await lanesAt("sync-never-finishes", "still");
  expect([snapshot?.note, timer?.note]).toEqual([
    t("drawing.snapshot.size", { size: "400 MB", time: "32 s" }),
    t("drawing.span.establish", { time: "20 s" }),
  ]);
  expect(resultsOf(timer)).toEqual(Array(3).fill(t("drawing.fired.establish")));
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
