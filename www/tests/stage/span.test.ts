// What the space-time diagram shows, and the causes of a message.
import { expect, test } from "vitest";

import { thinOut } from "../../src/stage/diagram/layout";
import { causesOf, orderOf, type Point, sendingOf } from "../../src/engine/model/diagram/causality";
import { Lab } from "../../src/engine/model/lab.svelte";
import type { Life } from "../../src/engine/model/record/branch-record";
import { type Span, spanOf } from "../../src/engine/model/diagram/diagram-span";
import { actionsOf, DEFAULT, scriptOf } from "../../src/engine/model/setups/presets";
import { realPort } from "../support/real";


async function elected(): Promise<{ lab: Lab; all: Span }> {
  const lab = new Lab(realPort());
  await lab.opener.open(scriptOf(DEFAULT), actionsOf(DEFAULT));
  while (!lab.marks.some(({ mark }) => mark === "committed")) await lab.player.stepForward();
  if (!lab.recording) throw new Error("it is open");
  const { record, timeMap } = lab.recording;
  return { lab, all: spanOf(record, timeMap, 0, lab.duration, false) };
}

test("each host has a line without gaps, and each message lies between two of them", async () => {
  const { lab, all } = await elected();
  expect(all.lines.map(({ host }) => host)).toEqual(["s1", "s2", "s3", "c1"]);
  for (const { bands } of all.lines) {
    expect(bands[0]?.from).toBe(0);
    expect(bands.at(-1)?.to).toBe(lab.duration);
    bands.slice(1).forEach((band, index) => expect(band.from).toBe(bands[index]?.to));
  }
  expect(all.lines[2]?.bands.map(({ role }) => role)).toEqual(["down", "Looking", "Leading"]);
  expect(all.arrows.length).toBeGreaterThan(20);
  for (const { from, to } of all.arrows) expect(to).toBeGreaterThan(from);
  // A time range contains only the items that overlap it.
  const middle = lab.duration / 2;
  const part = spanOf(lab.recording!.record, lab.recording!.timeMap, middle, middle + 1, false);
  for (const { flight, from, to } of part.arrows) expect([flight.id, from <= middle + 500, to >= middle - 500]).toEqual([flight.id, true, true]);
});

test("a commit is caused by an ACK, and the ACK by the proposal", async () => {
  const { lab } = await elected();
  const { record } = lab.recording!;
  const of = (kind: string): Life[] => record.lives.filter(({ flight }) => flight.kind === kind);
  const [commit] = of("COMMIT");
  const [proposal] = of("PROPOSAL");
  if (!commit || !proposal) throw new Error("it was committed");
  const causes = causesOf(record, sendingOf(commit));
  expect(of("PROPOSAL").some(({ flight }) => causes.has(flight.id))).toBe(true);
  expect(of("ACK").some(({ flight }) => causes.has(flight.id))).toBe(true);
  for (const { flight, end } of record.lives.filter((one) => causes.has(one.flight.id))) {
    expect([flight.id, (end ?? Infinity) <= commit.sent]).toEqual([flight.id, true]);
  }
  expect(causes.has(commit.flight.id)).toBe(false);
});

test("two events are either ordered by a chain of messages or concurrent", async () => {
  const { lab } = await elected();
  const { record } = lab.recording!;
  const pick = (kind: string, from: string): Life => {
    const found = record.lives.find(({ flight }) => flight.kind === kind && flight.from === from);
    if (!found) throw new Error(`${from} sent a ${kind}`);
    return found;
  };
  const acks = [pick("ACK", "s1"), pick("ACK", "s2")].map(sendingOf) as [Point, Point];
  expect(orderOf(record, ...acks)).toEqual({ order: "concurrent", way: [] });
  const proposal = sendingOf(pick("PROPOSAL", "s3"));
  const commit = sendingOf(pick("COMMIT", "s3"));
  expect(orderOf(record, proposal, commit)).toEqual({ order: "before", way: [] });
  expect(orderOf(record, proposal, proposal).order).toBe("together");
  const logged = record.lives.findLast(({ flight, sent }) => flight.kind === "ACK" && flight.from === "s1" && sent < commit.position)!;
  const { order, way } = orderOf(record, commit, sendingOf(logged));
  expect([order, way.at(0)?.flight.from, way.at(-1)?.flight.to]).toEqual(["after", "s1", "s3"]);
  // Each message of the chain is sent by the previous receiver, after the previous delivery.
  way.slice(1).forEach(({ flight, sent }, index) => {
    expect([flight.from, sent >= (way[index]?.end ?? Infinity)]).toEqual([way[index]?.flight.to, true]);
  });
});

test("labels keep a minimum distance, and later labels do not affect earlier ones", () => {
  const places = Array.from({ length: 200 }, (_, index) => index * 17);
  const kept = thinOut(places, (x) => x, 60);
  expect(kept.length).toBeGreaterThan(20);
  kept.slice(1).forEach((x, index) => expect(x - (kept[index] ?? 0)).toBeGreaterThanOrEqual(60));
  expect(thinOut(places.slice(0, 100), (x) => x, 60)).toEqual(kept.filter((x) => x < 1700));
});

test.each([["", false], ["given bug M32\n", true]])("an ACK is sent before the disk write ends only with a bug: %j", async (bug, isEarly) => {
  const lab = new Lab(realPort());
  await lab.opener.open(scriptOf(DEFAULT) + bug, actionsOf(DEFAULT));
  while (!lab.marks.some(({ mark }) => mark === "committed")) await lab.player.stepForward();
  const { lines, arrows } = spanOf(lab.recording!.record, lab.recording!.timeMap, 0, lab.duration, false);
  const ack = arrows.findLast(({ flight }) => flight.kind === "ACK" && flight.from === "s1");
  const write = lines[0]?.writes.at(-1);
  expect(write?.to).toBeGreaterThan(write?.from ?? Infinity);
  expect(ack?.from).toBe(isEarly ? write?.from : write?.to);
});
