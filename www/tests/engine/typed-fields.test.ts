// The simulator says what a call or a message means, whatever its path and its data look like.
import { expect, expectTypeOf, test } from "vitest";

import { factsOf } from "../../src/engine/model/diagram/diagram-facts";
import { SCRIPT_HEADER } from "../../src/engine/model/setups/presets";
import { isSameZxid } from "../../src/engine/model/zxid";
import type { Frame, Zxid } from "../../src/engine/types";
import { methodOf } from "../../src/stage/pieces/message";
import { proposalOf } from "../../src/stage/pieces/paxos-messages";
import { writtenValue } from "../../src/stage/pieces/plain-message";
import { defined } from "../support/defined";
import { recordOf } from "../support/step-pictures";
import { playedFrames } from "../support/real";

const play = (...lines: string[]): Promise<Frame[]> =>
  playedFrames([SCRIPT_HEADER, ...lines, ""].join("\n"));

const CONNECTED = ["given servers 3", "given established", "c1: connect 1", "run for 1s"];
const PAXOS = ["given paxos acceptors 3", "given paxos proposers 2"];

const sentIn = (frames: Frame[], kind: string) =>
  frames.flatMap(({ sent }) => sent).filter((message) => message.kind === kind);

test("a call has its method, and says whether it writes or sets a watch", async () => {
  const frames = await play(
    ...CONNECTED,
    'c1: create "/a watch"',
    'c1: get "/a watch"',
    'c1: get "/a watch" watch',
    "run for 1s",
    "c1: close",
    "run for 1s",
  );
  const calls = defined(frames.flatMap(({ clients }) => clients).at(-1)).done.slice(0, 3);
  expect(calls.map((call) => [methodOf(call), call.is_write, call.sets_watch])).toEqual([
    ["create", true, undefined],
    ["getData", undefined, undefined],
    ["getData", undefined, true],
  ]);
  expect(recordOf(frames).facts(Infinity).writes).toEqual({ submitted: 1, acknowledged: 1 });
});

test("the page can test zxids for equality, but cannot order them", () => {
  expectTypeOf<Zxid["counter"]>().toBeUnknown();
  expect(isSameZxid({ epoch: 1, counter: 2 }, { epoch: 1, counter: 3 })).toBe(false);
});

test("a forwarded request has the value that it writes", async () => {
  const frames = await play(...CONNECTED, 'c1: create /a "pink"', "run for 1s");
  expect(writtenValue(defined(sentIn(frames, "REQUEST").at(-1)), [])).toBe("pink");
});

test("a Paxos value that looks like a ballot stays a value", async () => {
  const frames = await play(
    ...PAXOS,
    'P1: propose "(7,P2)"',
    "run for 1s",
    'P2: propose "b"',
    "run for 1s",
  );
  expect(sentIn(frames, "PROMISE").map(proposalOf)).toEqual(
    expect.arrayContaining([
      { number: "1·P1", round: 1, value: "" },
      { number: "1·P1", round: 1, value: "(7,P2)" },
    ]),
  );
  expect(factsOf(recordOf(frames)).decisions).toMatchObject([
    { is: "chosen", value: "(7,P2)", count: { have: 2, all: 3 } },
  ]);
});

test("a Paxos tally includes the answers that arrive after the quorum", async () => {
  const frames = await play(...PAXOS, 'P1: propose "a"', "run for 1s");
  const { tallies } = factsOf(recordOf(frames));
  for (const kind of ["PREPARE", "ACCEPT"]) {
    const counts = tallies.of(defined(sentIn(frames, kind)[0]).id);
    expect(counts.map(({ voters, need }) => [voters.length, need])).toEqual([
      [0, 2],
      [1, 2],
      [2, null],
      [3, null],
    ]);
  }
});
