// Equal parts of frames are kept once, and nothing else changes by that.
import * as fc from "fast-check";
import { expect, test } from "vitest";

import { shareParts } from "../../src/engine/deduplicate-frames";

test("equal parts of two values become one object", () => {
  const server = (due_us: number) => ({
    log: [{ zxid: { epoch: 1, counter: 2 }, op: "create" }],
    timer: { due_us },
  });
  const [first, second] = [server(1), server(2)];
  shareParts(first);
  shareParts(second);
  expect(second.log).toBe(first.log);
  expect([first, second]).toEqual([server(1), server(2)]);
});

test("values are unchanged, even if their hashes collide", async () => {
  const alike = [
    { a: 1 },
    { b: 1 },
    { a: true },
    { a: 1.5 },
    [null],
    [0],
    [false],
    [2 ** 32],
    { a: 1, b: 1 },
    { b: 1, a: 1 },
    [],
    {},
    "",
  ];
  await fc.assert(
    fc.property(fc.array(fc.jsonValue()), (values) => {
      const text = JSON.stringify([alike, values, values]);
      const read = JSON.parse(text) as unknown[];
      shareParts(read);
      expect(JSON.stringify(read)).toBe(text);
    }),
    { seed: 1 },
  );
});
