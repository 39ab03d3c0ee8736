// The log entries and the vote tallies of the Details tab.
import { describe, expect, test } from "vitest";

import type { LogEntry, ServerFrame, Zxid } from "../../src/engine/types";
import { formatZxid } from "../../src/i18n/format";
import { uncommittedInTree } from "../../src/engine/model/picture/uncommitted-writes";
import { listEntries } from "../../src/lab/inspector/details/logs";
import { truncatedAt } from "../../src/lab/inspector/details/truncated";
import { tallyRows } from "../../src/lab/inspector/details/votes";
import election from "../fixtures/election.txt?raw";
import { defined } from "../support/defined";
import { frame, server, truncation } from "../support/frames";
import { playedFile } from "../support/played";
import { playedFrames } from "../support/real";
import { recordOf } from "../support/step-pictures";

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

const record = recordOf(ELECTION);
const serversAt = (position: number): ServerFrame[] =>
  record.sids.flatMap((sid) => record.server(sid, position) ?? []);

describe("a server's entries", () => {
  test("include the truncated ones", () => {
    const last = server(1, [entry(a), entry(c)]);
    const discards = [truncation(1, [entry(b, "truncated")], { after: a })];
    const frames = [0, 1, 2, 3].map((at) => frame(at, 0, at === 2 ? { discards } : {}));
    const lab = {
      marks: [{ display_ms: 0, position: 2, mark: "truncated" as const, frame: null }],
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

test("a server without a leader has an uncommitted write in its tree", async () => {
  const { pictures } = await playedFile("scenarios/sync/sync-trunc-diff");
  const lists = pictures.map(({ servers }) =>
    uncommittedInTree(defined(servers[2])).map(({ zxid }) => formatZxid(zxid)),
  );
  expect([lists[0], lists.at(-1)]).toEqual([[], []]);
  expect(lists).toContainEqual(["5:3"]);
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
