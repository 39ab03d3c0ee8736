// Comparing two runs: one time axis, one instant, the first difference, and the outcomes.
import { expect, test } from "vitest";

import { choosePair } from "../../src/stage/diagram/branch-pair";
import { outcomeRows } from "../../src/stage/diagram/outcome-rows";
import type { Lane } from "../../src/engine/model/api";
import { Comparison, onlyIn } from "../../src/engine/model/reruns/comparison";
import { Continuation } from "../../src/engine/model/reruns/continuation";
import { Lab } from "../../src/engine/model/lab.svelte";
import { outcomeOf, pairZnodes } from "../../src/engine/model/record/run-outcome";
import { actionsOf, DEFAULT, scriptOf } from "../../src/engine/model/setups/presets";
import type { BranchRecord } from "../../src/engine/model/record/branch-record";
import { nearestSending } from "../../src/engine/model/diagram/diagram-span";
import { spareCore } from "../../src/engine/model/reruns/spare-simulator";
import { t } from "../../src/i18n/t.svelte";
import { defined } from "../support/defined";
import { realPort } from "../support/real";

const timeOf = (record: BranchRecord, position: number): number =>
  record.frame(position)?.at_us ?? Infinity;

/** C1 creates /a on the first branch. On the second, the leader fails while it proposes the write. */
async function forked(fault: string): Promise<{ lab: Lab; other: Continuation; fork: number }> {
  const lab = new Lab(realPort());
  await lab.opener.open(scriptOf(DEFAULT), actionsOf(DEFAULT));
  await lab.player.runUntilQuiet();
  await lab.edits.act('c1: create /a "x"');
  await lab.player.advanceBy(100);
  const request = defined(
    defined(lab.recording).record.lives.findLast(({ flight }) => flight.kind === "REQUEST"),
  );
  lab.player.seekPosition(request.sent);
  await lab.edits.act(fault);
  await lab.player.advanceBy(30_000);
  const { record, fork } = defined(await lab.queries.loadBranch(0));
  const other = new Continuation(0, record, async () => {
    const core = spareCore(realPort());
    await core.ask({ do: "open", link: defined(await lab.queries.exportAs("zlab")).text });
    return core;
  });
  return { lab, other, fork };
}

test("a branch is continued exactly as the lab would continue it", async () => {
  const { lab, other } = await forked("pause 3");
  const until_us = defined(lab.picture).at_us;
  expect(other.until_us).toBeLessThan(until_us);
  await other.reach(until_us);
  await lab.edits.switchBranch(0);
  await lab.player.reach(other.record.length);
  const { record } = defined(lab.recording);
  const frames = (of: BranchRecord) =>
    Array.from({ length: other.record.length }, (_, position) => of.frame(position));
  expect(frames(other.record)).toEqual(frames(record));
  expect(timeOf(record, other.record.length)).toBeGreaterThan(until_us);
});

test("both runs are at the cursor's time wherever it is, or where the shorter run ends", async () => {
  const { lab, other, fork } = await forked("pause 3");
  const { record, timeMap } = defined(lab.recording);
  const short = new Comparison([record, other.record], fork).instantAt(lab.cursor, other.until_us);
  expect(short).toMatchObject({ at_us: other.until_us, isCutShort: true });
  expect(timeOf(record, short.positions[0])).toBeLessThanOrEqual(short.at_us);

  await other.reach(timeMap.lastTime);
  const comparison = new Comparison([record, other.record], fork);
  let previous = 0;
  for (let time = 0; time < lab.duration; time += 70) {
    const cursor = timeMap.place(time);
    const instant = comparison.instantAt(cursor);
    expect(instant.at_us).toBe(timeMap.time(cursor));
    comparison.records.forEach((run, side) => {
      const position = defined(instant.positions[side]);
      expect(timeOf(run, position)).toBeLessThanOrEqual(instant.at_us);
      expect(timeOf(run, position + 1)).toBeGreaterThanOrEqual(instant.at_us);
      // The state in a lane's head is never one that its line reaches only later.
      expect(defined(comparison.times[side]).at(position)).toBeLessThanOrEqual(
        instant.display_ms + 1e-6,
      );
    });
    expect(instant.display_ms).toBeGreaterThanOrEqual(previous - 1e-6);
    previous = instant.display_ms;
  }
  for (const { position, at_us } of other.record.narratedBetween(fork, Infinity, false)) {
    const instant = comparison.instantAt(comparison.placeOfOther(position));
    expect(instant.at_us).toBe(at_us);
  }

  // While the followers wait for the paused leader, the first branch has no messages to show.
  const end = comparison.times[0].at(lab.position);
  const window = { from: end - 500, to: end, seen: end };
  const last = other.record.lives.findLast(({ flight }) => !flight.quiet);
  expect(nearestSending(other.record, comparison.times[1], window, false)).toBe(last?.sent);
  expect(
    nearestSending(other.record, comparison.times[1], { ...window, from: 0 }, false),
  ).toBeNull();
});

test("the outcomes name the leader, the surviving writes and the outage", async () => {
  const { lab, other, fork } = await forked("crash 3");
  const { record, timeMap } = defined(lab.recording);
  await other.reach(timeMap.lastTime);
  const comparison = new Comparison([record, other.record], fork);
  const { positions, at_us } = comparison.instantAt(lab.cursor);
  const outcomes = comparison.records.map((run, side) =>
    outcomeOf(run, defined(positions[side]), at_us),
  );
  const znodes = pairZnodes(defined(outcomes[0]).tree, defined(outcomes[1]).tree);
  expect(outcomeRows(outcomes, znodes, { isPaxos: false, hasBug: false })).toMatchObject([
    {
      name: t("diagram.outcome.leader"),
      differs: true,
      cells: [
        { text: t("diagram.outcome.inEpoch", { server: "S2", epoch: 2 }) },
        { text: t("diagram.outcome.inEpoch", { server: "S3", epoch: 1 }) },
      ],
    },
    {
      name: t("diagram.outcome.writes"),
      cells: [
        {
          text: t("diagram.outcome.missing", { path: "/a" }),
          note: t("diagram.outcome.acknowledged", { acknowledged: 0, count: 1 }),
        },
        {
          text: t("diagram.outcome.value", { path: "/a", data: "x" }),
          note: t("diagram.outcome.acknowledged", { acknowledged: 1, count: 1 }),
        },
      ],
    },
    {
      name: t("diagram.outcome.outage"),
      cells: [{ text: expect.stringMatching(/^0\.\d\d s$/) }, { text: t("diagram.outcome.none") }],
    },
  ]);
  const [outage] = lab.outages;
  expect(outcomes[0]?.outage.total_us).toBe(defined(outage).to.at_us - defined(outage).from.at_us);
  expect(comparison.differences.map((first) => first?.narration)).toMatchObject([
    [{ host: "s3" }],
    [{ key: expect.stringMatching(/^propos/), host: "s3" }],
  ]);
  expect(onlyIn(record, record, 0, false)).toBeNull();
});

test("the compared pair is kept while it contains the current branch", () => {
  const lane = (id: number, parent: number | null, current = false) =>
    ({
      id,
      current,
      parent: parent === null ? null : { branch: parent, position: 1, display_ms: 1 },
    }) as Lane;
  expect(choosePair([lane(0, null), lane(1, 0, true)], [0, 1])).toEqual([0, 1]);
  expect(choosePair([lane(0, null, true), lane(1, 0), lane(2, 0)], [1, 2])).toEqual([0, 2]);
  expect(choosePair([lane(0, null, true), lane(1, 0), lane(2, 0)], [0, 1])).toEqual([0, 1]);
  expect(choosePair([lane(0, null), lane(1, 0), lane(2, 1, true)], [0, 1])).toEqual([1, 2]);
});
