// Grouping and folding in the Events tab.
import * as fc from "fast-check";
import { expect, test } from "vitest";

import { foldRepeats, groupsAt } from "../../src/lab/inspector/events/group-and-fold";
import { phaseSpans, type PhaseState } from "../../src/engine/model/record/phases-and-outages";

const fold = (letters: string): string[] =>
  foldRepeats([...letters].map((text) => ({ text }))).map(
    ({ events, count }) => events.map(({ text }) => text).join("") + (count > 1 ? count : ""),
  );

test.each([
  ["", []],
  ["aaab", ["a3", "b"]],
  ["aba", ["a", "b", "a"]],
  ["xabcabcabcab", ["x", "abc3", "a", "b"]],
  ["aabaab", ["aab2"]],
])("repeats in '%s' fold to %j", (letters, expected) => {
  expect(fold(letters)).toEqual(expected);
});

test("folding loses no event and keeps their order", async () => {
  await fc.assert(
    fc.property(fc.array(fc.constantFrom("a", "b", "c"), { maxLength: 60 }), (texts) => {
      const unfolded = foldRepeats(texts.map((text) => ({ text }))).flatMap(({ events, count }) =>
        Array.from({ length: count }, () => events.map(({ text }) => text)).flat(),
      );
      expect(unfolded).toEqual(texts);
    }),
  );
});

test("groups reveal nothing after the cursor", () => {
  const point = (position: number) => ({ position, at_us: position * 1000, display_ms: position });
  const changes: [number, PhaseState][] = [
    [0, { phase: "election", leader: null, epoch: null, available: false }],
    [10, { phase: "sync", leader: 3, epoch: null, available: false }],
    [15, { phase: "sync", leader: 3, epoch: 1, available: false }],
    [20, { phase: "broadcast", leader: 3, epoch: 1, available: true }],
  ];
  const phases = phaseSpans(
    changes.map(([position, state]) => ({ at: point(position), state })),
    point(50),
  );
  expect(groupsAt(phases, point(12))).toEqual([
    { phase: "election", leader: null, epoch: null, first: 0, last: 9, duration_us: 10_000 },
    { phase: "sync", leader: 3, epoch: null, first: 10, last: 12, duration_us: 2000 },
  ]);
  expect(groupsAt(phases, point(20)).at(-1)).toMatchObject({
    phase: "broadcast",
    epoch: 1,
    first: 20,
    last: 20,
  });
});
