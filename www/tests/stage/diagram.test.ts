import { afterAll, beforeAll, expect, test } from "vitest";

import { hostName } from "../../src/engine/model/hosts";
import { AXIS_HEIGHT, lanesFor, layoutLanes } from "../../src/stage/diagram/layout";
import { rowOf } from "../../src/stage/diagram/event-rows";
import { EventSearch } from "../../src/stage/diagram/event-search.svelte";
import { densityOf } from "../../src/engine/model/diagram/diagram-density";
import { eventsOf } from "../../src/engine/model/diagram/diagram-events";
import { Lab } from "../../src/engine/model/lab.svelte";
import { actionsOf, DEFAULT, scriptOf } from "../../src/engine/model/setups/presets";
import { t } from "../../src/i18n/t.svelte";
import { realPort } from "../support/real";

/** The default run, up to its first commit. */
let lab: Lab;
beforeAll(async () => {
  lab = new Lab(realPort());
  await lab.opener.open(scriptOf(DEFAULT), actionsOf(DEFAULT));
  while (!lab.marks.some(({ mark }) => mark === "committed")) await lab.player.stepForward();
});
afterAll(() => lab.dispose());

function course(): NonNullable<Lab["recording"]> {
  if (!lab.recording) throw new Error("no run is open");
  return lab.recording;
}

test("lists every message once, in order, with its result", () => {
  const { record } = course();
  const events = eventsOf(record, false);
  const positions = events.map(({ position }) => position);
  expect(positions).toEqual(positions.toSorted((a, b) => a - b));
  expect(events.flatMap(({ life }) => life ?? [])).toEqual(
    record.lives.filter(({ flight }) => !flight.quiet),
  );
  expect(eventsOf(record, true).length).toBeGreaterThan(events.length);
  const rows = events.map((event) => rowOf(lab, event));
  expect(rows).toContainEqual({
    time: "1.096 s",
    host: "S3",
    event: t("diagram.table.sends", { message: "PROPOSAL 1:1", to: "S1" }),
    result: expect.stringMatching(/^1\.106 s: S1 .*1:1/),
  });
  expect(rows.filter(({ event }) => event === "")).toEqual([]);
});

test("searches the visible text and hex zxids, and filters by host and category", () => {
  const search = new EventSearch(lab);
  const found = (query: string) => {
    search.query = query;
    return search.matches.flatMap((index) => search.events[index]?.life?.flight ?? []);
  };
  expect(found("commit S2")).toMatchObject([{ kind: "COMMIT", to: "s2" }]);
  expect(found("proposal 0x100000001")).toHaveLength(2);
  found("1:1 ack");
  const [first = -1, second] = search.matches;
  expect(first).toBeGreaterThanOrEqual(0);
  expect(search.next(-1, 1)).toBe(first);
  expect(search.next(first, 1)).toBe(second);
  expect(search.next(first, -1)).toBe(search.matches.at(-1));
  expect([found("no such text"), search.next(0, 1)]).toEqual([[], null]);

  search.hosts = "not s2";
  expect(search.events.some(({ host }) => host === "s2")).toBe(false);
  expect([search.hasLane("s2"), search.hasLane("s1")]).toEqual([false, true]);
  search.hosts = "only s2";
  search.category = "broadcast";
  const messages = search.events.map(({ life }) => life?.flight);
  expect(messages.length).toBeGreaterThan(1);
  for (const message of messages) {
    expect(message?.family).toBe("broadcast");
    expect([message?.from, message?.to]).toContain("s2");
  }
  expect(search.hasLane("s1")).toBe(true);
});

test("the overview counts every message once", () => {
  const { record, timeMap } = course();
  const step = lab.duration / 10;
  const counts = densityOf(record, timeMap, { from: 0, step, count: 11 }, ({ quiet }) => !quiet);
  const end = timeMap.place(11 * step).position;
  for (const host of ["s1", "s2", "s3", "c1"]) {
    const sent = record.lives.filter(
      (life) => life.flight.from === host && !life.flight.quiet && life.sent < end,
    );
    expect(counts.get(host)?.reduce((sum, count) => sum + count, 0)).toBe(sent.length);
  }
});

test("names a client as its script does", () => {
  const clients = (lab.picture?.clients ?? []).map((client) => ({ ...client, name: "c" }));
  expect(hostName("c1", { servers: [], clients })).toBe("C");
});

test.each([1, 4, 8, 11])("fits %i lanes into a low stage", (count) => {
  const hosts = Array.from({ length: count }, (_, index) => `s${index + 1}`);
  const { lanes, height } = layoutLanes(hosts, 350);
  expect(height + AXIS_HEIGHT).toBe(350);
  for (const y of lanes.values()) expect(Math.min(y, height - y)).toBeGreaterThanOrEqual(13);
});

test("the hosts that a text names have lanes in view, and the others give way", () => {
  const hosts = ["s1", "s2", "s3", "s4", "s5", "c1"];
  const named = new Set(["s5", "c2"]);
  expect(lanesFor(hosts, named, 400)).toEqual([...hosts, "c2"]);
  expect(lanesFor(hosts, new Set(), 160)).toEqual(hosts);

  const lanes = lanesFor(hosts, named, 160);
  expect(lanes).toEqual(["s1", "s2", "s5", "c2"]);
  expect(layoutLanes(lanes, 160).height + AXIS_HEIGHT).toBe(160);
});
