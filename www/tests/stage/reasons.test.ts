// The reasons that the stage draws beside the hosts, on runs of the real simulator.
import { expect, test } from "vitest";

import { disclose } from "../../src/course/lesson/introduced-parts";
import type { Picture } from "../../src/engine/model/picture/picture";
import { isGroup, type Mark } from "../../src/stage/pieces/marks";
import { messageName, messageToken } from "../../src/stage/pieces/message";
import { figureContent } from "../../src/stage/ensemble/server-figure";
import { planJourneys } from "../../src/stage/ensemble/moving-messages";
import { hiddenAt } from "../../src/stage/ensemble/detail-levels";
import { describeDeadlines } from "../../src/stage/ensemble/panels/content";
import { buildScene } from "../../src/stage/ensemble/scene";
import { lightAround } from "../../src/stage/ensemble/see-as-host";
import { t } from "../../src/i18n/t.svelte";
import { defined } from "../support/defined";
import { overlap } from "../support/overlap";
import { labAfter, pictureOf } from "../support/scripted";
import { LOW_PHONE_STAGE, STAGES, textsOf } from "../support/stage-defects";
import { inOrder, saying } from "../support/wording";

const STAGE = STAGES["1280x720"];
const STARTED = ["start all", "run for 1s", "c1: connect 3", "run for 1s"];

const after = async (...lines: string[]) => pictureOf(await labAfter(...STARTED, ...lines));
const textOf = (marks: Mark[] = []): string =>
  textsOf(marks)
    .map(({ text }) => text)
    .join(" ");

function sceneOf(picture: Picture, viewpoint?: string) {
  return defined(buildScene(picture, { ...STAGE, path: null, viewpoint }));
}

/** `key` is a host and a topic. */
function note(picture: Picture, key: string, viewpoint?: string): string {
  const [host, topic] = key.split(" ");
  const marks = sceneOf(picture, viewpoint).hosts.find((one) => one.key === host)?.marks;
  return textOf(marks?.filter((mark) => isGroup(mark) && mark.topic?.name === topic));
}

const deadlines = (picture: Picture): string => describeDeadlines(picture).join();

test("a healthy ensemble has no notes and no deadlines", async () => {
  const picture = await after("c1: create /a", "advance 5s");
  expect(picture.deadlines).toHaveLength(4);
  expect([sceneOf(picture).notes, deadlines(picture)]).toEqual([[], ""]);
});

test("a leader that is cut off shows its ACKs, and its followers what they will do", async () => {
  const picture = await after("partition 3 from 1,2", "c1: create /a", "advance 5s");
  expect(sceneOf(picture).hosts.find(({ key }) => key === "s3")?.statements).toEqual([
    t("stage.count.needs", {
      count: t("stage.count.acks", { server: "S3", have: 1, all: 3, zxid: "1:2" }),
      need: 2,
    }),
  ]);
  for (const host of ["s1", "s2"])
    expect(note(picture, `${host} ring`)).toBe(t("stage.deadline.leader"));
});

test.each([338, 410])("on a phone of %i px, a time never lacks its effect", async (height) => {
  const picture = await after("partition 3 from 1,2", "advance 5s");
  const options = { ...LOW_PHONE_STAGE, height, path: null, hidden: ["further-notes"] } as const;
  const timers = defined(buildScene(picture, options))
    .hosts.flatMap(({ marks }) => marks)
    .filter((mark) => isGroup(mark) && mark.topic?.name === "ring");
  expect(timers.map((mark) => textOf([mark]))).not.toContain("");
});

test("of two timers that are running out, only the earlier one shows its time", async () => {
  const picture = await after("isolate 1", "advance 2s", "isolate 2", "advance 6s");
  expect(deadlines(picture)).toMatch(
    inOrder(
      ...["S1", "S2"].map((host) =>
        saying("stage.deadline.summary", { host, effect: t("stage.deadline.leader") }),
      ),
    ),
  );
  const timed = sceneOf(picture).hosts.filter(({ marks }) =>
    marks.some((mark) => isGroup(mark) && mark.topic?.name === "ring"),
  );
  expect(timed.map(({ key }) => key)).toEqual(["s1"]);
});

test.each([200, 240, 400])("a viewpoint's light covers no other host: %i px", async (height) => {
  const picture = await after("c1: create /a", "advance 5s");
  for (const viewpoint of ["s1", "s2", "s3", "c1"]) {
    const options = { width: 376, height, corners: [0, 0] as const, path: null, viewpoint };
    const { layout, hosts } = defined(buildScene(picture, { ...STAGE, ...options }));
    const light = defined(lightAround(layout, viewpoint));
    const covered = hosts.filter(({ boxes }) => boxes.some((box) => overlap(box, light)));
    expect([layout.shape, ...covered.map(({ key }) => key)]).toEqual(["rows", viewpoint]);
  }
});

test("a client between attempts to open another session has not crashed", async () => {
  const retrying = ["c1: close", "run for 1s", "crash 3", "c1: connect 3", "advance 500ms"];
  const picture = await after(...retrying);
  expect([picture.clients[0]?.server, picture.running.get("c1")]).toEqual([null, true]);
  expect((await after(...retrying, "c1: crash")).running.get("c1")).toBe(false);
});

test("an ephemeral znode hangs on its session until the deletion commits", async () => {
  const crashed = [
    "c2: connect 3 timeout 6s",
    "c2: create /lock ephemeral",
    "run for 1s",
    "c2: crash",
  ];
  const waiting = await after(...crashed, "advance 4500ms");
  expect(note(waiting, "c2 ephemeral")).toContain("/lock");
  expect(note(waiting, "c2 ring")).toBe(t("stage.deadline.session"));
  expect(note(waiting, "c1 ephemeral")).toBe("");
  expect(note(await after(...crashed, "isolate 3", "advance 8s"), "c2 ephemeral")).toContain(
    "/lock",
  );
  expect(note(await after(...crashed, "advance 8s"), "c2 ephemeral")).toBe("");
  expect(deadlines(await after(...crashed, "pause 3", "advance 5s"))).toContain(
    t("stage.deadline.frozenSession"),
  );
});

test("only the votes of a finished election have an age", async () => {
  const lab = await labAfter(...STARTED, "crash 3", "advance 2s", "start 3");
  const drawn = new Set<string>();
  const ages = [];
  while (!pictureOf(lab).servers[2]?.up?.leader && (await lab.player.stepForward())) {
    const picture = pictureOf(lab);
    for (const { message, piece } of planJourneys(sceneOf(picture), picture.flights)) {
      if (
        message.vote &&
        picture.servers[2]?.up?.role === "Looking" &&
        saying("stage.vote.age", { time: /\d s/ }).test(textOf(piece.marks))
      )
        drawn.add(`${message.from} ${message.reply}`);
    }
    ages.push(picture.deliveredVoteAge_us ?? 0);
  }
  expect([...drawn].sort()).toEqual(["s1 false", "s2 false"]);
  expect(Math.max(...ages)).toBeGreaterThanOrEqual(2e6);
});

test("a token has the whole name of its message, unless it is a ballot or a reply", async () => {
  const lab = await labAfter(...STARTED, "c2: connect 1", "c2: create /a", "run for 1s");
  const sent = Array.from({ length: lab.position }, (_, at) => lab.frameAt(at)?.sent ?? []).flat();
  expect(sent.map(({ kind }) => kind)).toContain("REQUEST");
  for (const message of sent.filter(({ ballot, kind }) => ballot === null && kind !== "reply")) {
    const { body, title } = messageToken(message, undefined);
    const words = textsOf(body.marks).flatMap(({ text }) => text.split(" "));
    expect([title, ...words]).toContain(messageName(message));
  }
});

test("a server that stops serving keeps its value, with an uncommitted one beside it", async () => {
  const { servers, data } = await after(
    'c1: create /a "cyan"',
    "run for 1s",
    "partition 3 from 1,2",
    'c1: set /a "pink"',
    "advance 15s",
  );
  const contents = servers.map((one) =>
    figureContent(one, { ...data.read(one, "/a"), path: "/a" }, true, []),
  );
  expect(contents[2]).toMatchObject({ read: { data: "cyan", refused: true }, proposed: "pink" });
});

test.each([
  [['c1: create /a "pink"']],
  [['c1: multi { create /b; create /a "pink" }']],
  [['c1: create /a "pink"', 'c1: set /a "lime"']],
])("a LOOKING server does not show the uncommitted value of %j", async (writes) => {
  const { servers, data } = await after("isolate 3", ...writes, "advance 15s");
  expect(data.on(3).get("/a")).toBeDefined();
  for (const server of servers) {
    const read = { ...data.read(server, "/a"), path: "/a" };
    expect(figureContent(server, read, true, []).read?.data).toBeNull();
  }
});

test("a server that is down needs DIFF, and SNAP once it has missed too much", async () => {
  const missing = async (count: number) =>
    pictureOf(
      await labAfter(
        "given commit-log-count 3",
        "given log-diff 0",
        ...STARTED,
        "crash 1",
        `c1: create /a sequential times ${count}`,
        "run for 1s",
      ),
    );
  expect(note(await missing(2), "s1 forecast")).toBe(`${t("stage.needs")} DIFF +2`);
  const behind = await missing(5);
  expect(note(behind, "s1 forecast")).toBe(`${t("stage.needs")} SNAP`);
  const asking = { ...STAGE, path: null, hidden: hiddenAt("protocol", true) };
  expect(textOf(buildScene(behind, asking)?.hosts[0]?.marks)).not.toContain("SNAP");
  expect(note(behind, "s1 forecast", "s1")).toBe("");
  expect(note(disclose(behind, new Set()), "s1 forecast")).toBe("");
});
