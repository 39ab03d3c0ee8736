// The data behind the inspector's sections, in runs of the real simulator.
import { readFile } from "node:fs/promises";
import { assert, expect, test } from "vitest";

import { INVARIANTS } from "../../src/engine/types";
import { invariantGroups } from "../../src/lab/inspector/checks/invariants";
import { violationsOf } from "../../src/lab/inspector/checks/violations";
import { ballotsAt } from "../../src/engine/model/record/ballots";
import { foldFrames } from "../../src/engine/model/record/fold-frames";
import { corruptAction, listEntries, syncsAt } from "../../src/lab/inspector/details/logs";
import { isDamaged } from "../../src/stage/logs/entries";
import { type SessionRow, sessionRows } from "../../src/lab/inspector/details/sessions";
import { roundsAt, tallyRows } from "../../src/lab/inspector/details/votes";
import { firedWatchesAt, watchRows } from "../../src/lab/inspector/details/watches";
import { sections } from "../../src/lab/inspector/sections.svelte";
import { openTarget } from "../../src/lab/inspector/targets";
import { Lab } from "../../src/engine/model/lab.svelte";
import { SCRIPT_HEADER } from "../../src/engine/model/setups/presets";
import { frame } from "../support/frames";
import { realPort } from "../support/real";
import { pictureOf } from "../support/scripted";

const read = (path: string): Promise<string> => readFile(new URL(path, import.meta.url), "utf8");
const lesson = (name: string): Promise<string> => read(`../../../lessons/${name}.txt`);

const sessionsOf = (lab: Lab): SessionRow[] => sessionRows(pictureOf(lab));

/** Opens a script and steps forward until the condition holds. */
async function play(script: string, condition: (lab: Lab) => unknown): Promise<Lab> {
  const lab = new Lab(realPort());
  lab.player.configure({ reducedMotion: true });
  expect(await lab.opener.openPlayed(script), lab.problem?.message).toBe(true);
  await stepUntil(lab, condition);
  return lab;
}

async function stepUntil(lab: Lab, condition: (lab: Lab) => unknown): Promise<void> {
  for (let steps = 0; steps < 600 && !condition(lab); steps += 1) await lab.player.stepForward();
  expect(condition(lab)).toBeTruthy();
}

test("a fold depends only on the branch and the position", () => {
  const sum = foldFrames({ total: 0 }, ({ total }, { at_us }) => ({ total: total + at_us }));
  const main = Array.from({ length: 700 }, (_, position) => frame(position, 1));
  const branch = main.map((shared, position) => (position < 300 ? shared : frame(position, 2)));
  for (const position of [699, 3, 512, 299, 300, 511]) {
    expect(sum({ frameAt: (step) => main[step] }, position).total).toBe(position + 1);
    expect(sum({ frameAt: (step) => branch[step] }, position).total).toBe(
      position + 1 + Math.max(0, position - 299),
    );
  }
});

test("every invariant is in exactly one group", () => {
  const listed = [false, true]
    .flatMap(invariantGroups)
    .flatMap(({ invariants }) => invariants.map(({ id }) => id));
  expect(listed.sort()).toEqual(Object.keys(INVARIANTS).sort());
});

test.each([
  ["scenarios/recovery/bug-newleader-ack-before-fsync", "early ACK", "asked NEWLEADER"],
  ["scenarios/epochs/bug-epoch-reused", "early LEADERINFO", "arrived FOLLOWERINFO"],
  ["scenarios/recovery/bug-current-epoch-written-late", "early ACK", "asked NEWLEADER"],
  ["scenarios/broadcast/bug-follower-acks-before-fsync", "early ACK", "asked PROPOSAL"],
  ["scenarios/epochs/bug-older-epoch-accepted", "wrong ACKEPOCH", "asked LEADERINFO"],
])(
  "the violation in %s has the witnesses %s and %s, each in flight at its step",
  async (name, ...expected) => {
    const lab = await play(await lesson(name), ({ picture }) => picture?.broken.length);
    const [violation] = violationsOf(lab);
    assert(violation);
    expect(violation.messages.map(({ role, message }) => `${role} ${message.kind}`)).toEqual(
      expected,
    );
    for (const { position, message } of violation.messages) {
      lab.player.seekPosition(position);
      expect(pictureOf(lab).flights.map(({ flight }) => flight)).toContainEqual(message);
      expect(violationsOf(lab)[0]).toBe(violation);
    }
  },
);

test.each([
  ["scenarios/sync/sync-diff", "diff.window"],
  ["scenarios/sync/sync-trunc-diff", "trunc.other"],
  ["scenarios/sync/snap-across-epochs", "snap.other"],
  ["scenarios/sync/sync-trunc", "trunc.ahead"],
  ["scenarios/sync/sync-snap", "snap.old"],
])("the synchronization in %s has the reason %s", async (name, why) => {
  const find = (lab: Lab) =>
    syncsAt(lab, lab.cursor.position).find((sync) => sync.why !== "diff.same");
  expect(find(await play(await lesson(name), find))?.why).toBe(why);
});

test.each([0, 1, 2])(
  "corrupted entry %i stays visible after its server crashes",
  async (column) => {
    const script = `${SCRIPT_HEADER}\ngiven servers 3\ngiven log all: (1,1)..(1,2)\ngiven log all: (2,1)\nstart all\nrun for 1s\n`;
    const lab = await play(script, ({ picture }) => picture?.servers[0]?.up?.serving);
    const cell = () => {
      const [server] = pictureOf(lab).servers;
      assert(server);
      const entries = listEntries(server);
      const entry = entries[column];
      assert(entry);
      return { server, entries, action: corruptAction(server, entry) };
    };
    const { action } = cell();
    assert("line" in action);
    for (const line of [action.line, "crash 1"]) {
      expect(await lab.edits.act(line)).toBe(true);
      const { server, entries, action } = cell();
      expect(entries.findIndex((entry) => isDamaged(server, entry))).toBe(column);
      expect(entries.map((entry) => entry.state)).not.toContain("torn");
      expect(action).toEqual({ reason: "alreadyDamaged" });
    }
  },
);

test("a server waits 200 ms after a quorum, and its tally keeps the vote that it changed", async () => {
  const round = (lab: Lab) => roundsAt(lab, lab.cursor.position)[1];
  const lab = await play(
    `${SCRIPT_HEADER}\ngiven servers 3\nstart 1,2\nrun for 1s\n`,
    (lab) => round(lab)?.wait,
  );
  const { servers, at_us } = pictureOf(lab);
  expect(round(lab)?.wait).toEqual({ since_us: at_us, due_us: at_us + 200_000 });
  assert(servers[0]?.up);
  const rows = tallyRows(servers[0].up, servers, round(lab)?.cast);
  expect(rows.map(({ candidate, slots }) => [candidate, slots[0]?.state])).toEqual([
    [2, "in"],
    [1, "changed"],
  ]);
  await stepUntil(lab, () => !round(lab));
  expect(pictureOf(lab).at_us).toBe(roundsAt(lab, lab.cursor.position - 1)[1]?.wait?.due_us);
});

test("a session outlives its client, its expiry fires watches, and another session moves", async () => {
  const lab = await play(
    await read("../fixtures/sessions.txt"),
    (lab) => sessionsOf(lab)[0]?.host && !sessionsOf(lab)[0]?.client,
  );
  const fired = () => firedWatchesAt(lab, lab.cursor.position);
  expect(sessionsOf(lab)[0]).toMatchObject({
    host: "c1",
    state: "active",
    timeout_ms: 4000,
    ephemerals: ["/master"],
    deadlines: [{ sid: 3 }],
  });
  expect(watchRows(pictureOf(lab).clients).find(({ path }) => path === "/master")?.hosts).toEqual([
    "c2",
    "c3",
  ]);

  await stepUntil(lab, () => fired()[0]?.hosts.length === 2);
  expect(fired().map(({ path, type }) => `${path} ${type}`)).toEqual([
    "/master NodeDeleted",
    "/config NodeDataChanged",
  ]);
  expect(watchRows(pictureOf(lab).clients)).toEqual([]);
  expect(sessionsOf(lab)[0]).toMatchObject({ state: "expired", deadlines: [], ephemerals: [] });

  const server = sessionsOf(lab)[1]?.client?.server;
  await lab.edits.act(`crash ${server}`);
  await stepUntil(lab, () => sessionsOf(lab)[1]?.previous_server);
  expect(sessionsOf(lab)[1]).toMatchObject({ state: "active", previous_server: server });
});

test("a paused client believes that it is connected after its session has expired", async () => {
  const script = (await read("../fixtures/sessions.txt")).replace("ann: crash", "ann: pause");
  const lab = await play(script, (lab) => sessionsOf(lab)[0]?.state === "expired");
  expect(sessionsOf(lab)[0]).toMatchObject({
    client: { expired_unaware: true, state: "Connected", paused: true },
  });
  await lab.edits.act("ann: resume");
  await stepUntil(lab, () => !sessionsOf(lab)[0]?.client?.expired_unaware);
  expect(sessionsOf(lab)[0]?.state).toBe("expired");
});

test("of three ballots, one is rejected, one is chosen, and one adopts the chosen value", async () => {
  const rows = (lab: Lab) => ballotsAt(lab, lab.cursor.position);
  const lab = await play(
    await lesson("scenarios/paxos/paxos-competing-proposals"),
    (lab) => rows(lab)[2]?.value,
  );
  expect(rows(lab)).toMatchObject([
    { value: "v1", responses: [{ accepted: true }, { promised: true, rejected: true }] },
    { value: "v2", adopted: false },
    {
      value: "v2",
      adopted: true,
      responses: [{ reported: { value: "v1" } }, { reported: { value: "v2" } }],
    },
  ]);
  expect(rows(lab).map(({ chosen }) => chosen !== null)).toEqual([false, true, false]);
  expect(rows(lab).map(({ wanted }) => wanted)).toEqual(["v1", "v2", "v1"]);
  expect([openTarget(lab, "votes"), sections.requested]).toEqual(["details", "ballots"]);
});

test("a ballot keeps its proposer's value if a later command is ignored", async () => {
  const script = [
    "zablab script 2",
    "given paxos acceptors 3",
    "given paxos proposers 1",
    'P1: prepare 2 "first"',
    'P1: prepare 1 "too low"',
    "run for 1s",
  ];
  const rows = (lab: Lab) => ballotsAt(lab, lab.cursor.position);
  const lab = await play(`${script.join("\n")}\n`, (lab) => rows(lab)[0]?.has_promises);
  expect(rows(lab).map(({ wanted }) => wanted)).toEqual(["first"]);
});

test("a target keeps the selection only if its section is shown with it", async () => {
  const lab = await play(await read("../fixtures/sessions.txt"), () => true);
  lab.select({ kind: "server", sid: 1 });
  expect([openTarget(lab, "log"), sections.requested, lab.selection?.kind]).toEqual([
    "details",
    "server.log",
    "server",
  ]);
  expect([openTarget(lab, "sessions"), sections.requested, lab.selection]).toEqual([
    "details",
    "sessions",
    null,
  ]);
  expect([openTarget(lab, "server"), lab.selection?.kind]).toEqual(["details", "server"]);
  expect([openTarget(lab, "story"), openTarget(lab, "tree")]).toEqual(["events", "znodes"]);
});
