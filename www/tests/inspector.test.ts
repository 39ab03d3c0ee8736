// What the panes of the inspector look up, in runs of the real core.
import { readFile } from "node:fs/promises";
import { beforeAll, expect, test } from "vitest";

import { INVARIANTS } from "../src/core/types";
import { Lab } from "../src/model/lab.svelte";
import { ballotsAt } from "../src/panes/ballots";
import { groupsFor } from "../src/panes/invariants";
import { damageOf, isDamaged, logTable, syncsAt } from "../src/panes/logs";
import { sessionRows } from "../src/panes/sessions";
import { soFar } from "../src/panes/so-far";
import { ledgersAt, voteTable } from "../src/panes/votes";
import { wakesAt, watchTable } from "../src/panes/watches";
import { breaksOf } from "../src/panes/witnesses";
import { frame } from "./support/frames";
import { loadCore, realPort } from "./support/real";

beforeAll(loadCore);

const lesson = (name: string): Promise<string> => readFile(new URL(`../../lessons/${name}.txt`, import.meta.url), "utf8");

/** A script, from its start to the first moment at which something is so. */
async function played(script: string, holds: (lab: Lab) => unknown): Promise<Lab> {
  const lab = new Lab(realPort());
  lab.setReducedMotion(true);
  expect(await lab.openPlayed(script), lab.problem?.message).toBe(true);
  await until(lab, holds);
  return lab;
}

async function until(lab: Lab, holds: (lab: Lab) => unknown): Promise<void> {
  for (let n = 0; n < 600 && !holds(lab); n += 1) await lab.stepForward();
  expect(holds(lab)).toBeTruthy();
}

test("what is folded depends on branch and step alone", () => {
  const sum = soFar({ us: 0 }, ({ us }, { at_us }) => ({ us: us + at_us }));
  const main = Array.from({ length: 700 }, (_, at) => frame(at, 1));
  const other = main.map((one, at) => (at < 300 ? one : frame(at, 2)));
  for (const at of [699, 3, 512, 299, 300, 511]) {
    expect(sum({ frameAt: (at) => main[at] }, at).us).toBe(at + 1);
    expect(sum({ frameAt: (at) => other[at] }, at).us).toBe(at + 1 + Math.max(0, at - 299));
  }
});

test("each invariant of the core is in one group", () => {
  const listed = [false, true].flatMap(groupsFor).flatMap(({ rules }) => rules.map(({ id }) => id));
  expect(listed.sort()).toEqual(Object.keys(INVARIANTS).sort());
});

test.each([
  ["bg-2/script", "early ACK", "asked NEWLEADER"],
  ["bg-13/script", "early LEADERINFO", "arrived FOLLOWERINFO"],
  ["bg-14/script", "early ACK", "asked NEWLEADER"],
  ["fa-1/script-c", "early ACK", "asked PROPOSAL"],
  ["bg-34/script", "wrong ACKEPOCH", "asked LEADERINFO"],
])("the break of %s has the witnesses %s and %s, each in flight where it leads", async (name, ...expected) => {
  const lab = await played(await lesson(name), ({ picture }) => picture?.broken.length);
  const found = breaksOf(lab)[0]!;
  expect(found.messages.map(({ is, flight }) => `${is} ${flight.kind}`)).toEqual(expected);
  for (const { position, flight } of found.messages) {
    lab.seekPosition(position);
    expect(lab.picture?.flights.map((now) => now.flight)).toContainEqual(flight);
    expect(breaksOf(lab)[0]).toBe(found);
  }
});

test.each([
  ["sy-1/script", "diff.window"], ["sy-2/script", "trunc.other"], ["sy-2/script-b", "snap.other"],
  ["sy-3/script", "trunc.ahead"], ["sy-4/script", "snap.old"],
])("%s is explained as %s", async (name, why) => {
  const found = (lab: Lab) => syncsAt(lab, lab.cursor.position).find((one) => one.why !== "diff.same");
  expect(found(await played(await lesson(name), found))?.why).toBe(why);
});

test.each([0, 1, 2])("record %i of a log is seen damaged, also when its server is down", async (column) => {
  const script = "zablab script 1\ngiven servers 3\ngiven log all: (1,1)..(1,2)\ngiven log all: (2,1)\nstart all\nrun for 1s\n";
  const lab = await played(script, ({ picture }) => picture?.servers[0]?.up?.serving);
  const row = () => logTable(lab.picture!.servers).rows[0]!;
  const damage = damageOf(row().server, row().tiles[column]!);
  for (const line of ["line" in damage ? damage.line : "", "crash 1"]) {
    expect(await lab.act(line)).toBe(true);
    const { server, tiles } = row();
    expect(tiles.findIndex((one) => one && isDamaged(server, one))).toBe(column);
    expect(tiles.map((one) => one?.state)).not.toContain("torn");
    expect(damageOf(server, tiles[column]!)).toEqual({ why: "already" });
  }
});

test("a server waits 200 ms after a quorum, and its ledger keeps the vote that it gave up", async () => {
  const ledger = (lab: Lab) => ledgersAt(lab, lab.cursor.position)[1];
  const lab = await played("zablab script 1\ngiven servers 3\nstart 1,2\nrun for 1s\n", (lab) => ledger(lab)?.wait);
  const { servers, at_us } = lab.picture!;
  expect(ledger(lab)?.wait).toEqual({ since_us: at_us, due_us: at_us + 200_000 });
  const { rows } = voteTable(servers[0]!.up!, servers, ledger(lab)?.cast);
  expect(rows.map(({ candidate, cells }) => [candidate, cells[0]?.state])).toEqual([[2, "in"], [1, "changed"]]);
  await until(lab, () => !ledger(lab));
  expect(lab.picture?.at_us).toBe(ledgersAt(lab, lab.cursor.position - 1)[1]?.wait?.due_us);
});

test("a session outlives its client, and its end wakes all who watch its znode; another one moves", async () => {
  const rows = (lab: Lab) => sessionRows(lab, lab.cursor.position, lab.picture!);
  const lab = await played(await readFile(new URL("fixtures/sessions.txt", import.meta.url), "utf8"), (lab) => rows(lab)[0]?.state === "alone");
  expect(rows(lab)[0]).toMatchObject({ host: "c1", timeout_ms: 4000, ephemerals: ["/master"], deadlines: [{ sid: 3 }] });
  expect(watchTable(lab.picture!.clients).find(({ path }) => path === "/master")?.hosts).toEqual(["c2", "c3"]);
  await until(lab, () => wakesAt(lab, lab.cursor.position)[0]?.hosts.length === 2);
  expect(wakesAt(lab, lab.cursor.position).map(({ path, change }) => `${path} ${change}`)).toEqual(["/master NodeDeleted", "/config NodeDataChanged"]);
  expect(watchTable(lab.picture!.clients)).toEqual([]);
  expect(rows(lab)[0]).toMatchObject({ state: "expired", deadlines: [], ephemerals: [] });
  const from = rows(lab)[1]?.client?.server;
  await lab.act(`crash ${from}`);
  await until(lab, () => rows(lab)[1]?.state === "moved");
  expect(rows(lab)[1]?.from).toBe(from);
});

test("the ballots of two proposers: one refused, one chosen, one that takes its value over", async () => {
  const rows = (lab: Lab) => ballotsAt(lab, lab.cursor.position);
  const lab = await played(await lesson("px-3/script"), (lab) => rows(lab)[2]?.value);
  expect(rows(lab)).toMatchObject([
    { value: "v1", answers: { s1: { accepted: true }, s2: { promised: true, refused: true } } },
    { value: "v2", adopted: false },
    { value: "v2", adopted: true, answers: { s1: { reported: { value: "v1" } }, s2: { reported: { value: "v2" } } } },
  ]);
  expect(rows(lab).map(({ chosen }) => chosen !== undefined)).toEqual([false, true, false]);
});
