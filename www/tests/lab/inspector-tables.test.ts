// The log entries and the vote tallies of the Details tab.
import fc from "fast-check";
import { describe, expect, test } from "vitest";

import type { LogEntry, ServerFrame, ServerState, Zxid } from "../../src/engine/types";
import { formatZxid } from "../../src/i18n/format";
import { uncommittedInTree } from "../../src/engine/model/picture/uncommitted-writes";
import { listEntries } from "../../src/lab/inspector/details/logs";
import { truncatedAt } from "../../src/lab/inspector/details/truncated";
import { tallyRows } from "../../src/lab/inspector/details/votes";
import { BranchRecord } from "../../src/engine/model/record/branch-record";
import election from "../fixtures/election.txt?raw";
import { frame, server } from "../support/frames";
import { playedFrames } from "../support/real";

const ELECTION = await playedFrames(election);

const entry = (zxid: Zxid, state: LogEntry["state"] = "applied"): LogEntry => ({
  zxid,
  op: "set",
  path: "/a",
  state,
});
const [a, b, c] = [
  { epoch: 1, counter: 1 },
  { epoch: 1, counter: 2 },
  { epoch: 2, counter: 1 },
] as const;

const record = new BranchRecord();
record.append(ELECTION);
const serversAt = (position: number): ServerFrame[] =>
  record.sids.flatMap((sid) => record.server(sid, position) ?? []);

describe("a server's entries", () => {
  test("are listed once each, in zxid order", () => {
    const u32 = fc.integer({ min: 0, max: 2 ** 32 - 1 });
    const byZxid = (x: Zxid, y: Zxid): number => x.epoch - y.epoch || x.counter - y.counter;
    fc.assert(
      fc.property(fc.array(fc.record({ epoch: u32, counter: u32 }), { maxLength: 8 }), (zxids) => {
        const listed = listEntries(
          server(
            1,
            zxids.map((zxid) => entry(zxid)),
          ),
        );
        expect(listed.map(({ zxid }) => formatZxid(zxid))).toEqual([
          ...new Set(zxids.toSorted(byZxid).map(formatZxid)),
        ]);
      }),
    );
  });

  test("include the truncated ones", () => {
    const last = server(1, [entry(a), entry(c)]);
    const frames = [
      server(1, [entry(a), entry(b, "disk")]),
      server(2, [entry(a)]),
      server(1, [entry(a)]),
      last,
    ].map((changed, position) => frame(position, 0, { servers: [changed] }));
    const lab = {
      marks: [{ story: 0, position: 2, mark: "truncated" as const, frame: null }],
      frameAt: (position: number) => frames[position],
    };
    expect(truncatedAt(lab, 1).size).toBe(0);
    expect(listEntries(last, truncatedAt(lab, 3))).toEqual([
      entry(a),
      entry(b, "truncated"),
      entry(c),
    ]);
  });
});

test("finds an applied entry that is not known to be committed", () => {
  const down = server(1, [entry(a), entry(b, "disk")]);
  const applied = (last_applied: Zxid): ServerFrame => ({
    ...down,
    up: { last_applied } as ServerState,
  });
  expect(uncommittedInTree(applied(b))).toEqual([entry(b, "disk")]);
  expect(uncommittedInTree(applied(a))).toEqual([]);
  expect(uncommittedInTree(down)).toEqual([]);
});

describe("votes", () => {
  test("a tally has a row per candidate and a slot per voter", () => {
    const up = record.server(3, 49)?.up;
    const rows = up ? tallyRows(up, serversAt(49)) : [];
    expect(
      rows.map(({ candidate, slots }) => [candidate, ...slots.map(({ state }) => state)]),
    ).toEqual([
      [3, "open", "open", "in"],
      [2, "in", "in", "open"],
    ]);
  });

  test("the record keeps the notifications that a server received", () => {
    const received = record.notifications("s3", 49, 12);
    expect(received.map(({ position, flight }) => [position, flight.from])).toEqual([
      [47, "s1"],
      [48, "s1"],
      [49, "s2"],
    ]);
    expect(record.notifications("s3", 48, 1).map(({ position }) => position)).toEqual([48]);
    expect(record.notifications("s3", 46, 12)).toEqual([]);
    const fork = record.fork(48);
    expect(fork.notifications("s3", 60, 12)).toHaveLength(2);
    fork.truncate(47);
    expect(fork.notifications("s3", 60, 12)).toHaveLength(1);
  });
});
