// The script lines that forms and gestures produce.
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";

import { quoted } from "../../src/engine/model/setups/script-text";
import {
  commandLine,
  isTooLong,
  type Link,
  linkLines,
  locateError,
  newClientName,
  startingAt,
} from "../../src/lab/actions/script-lines";

/** Parses a string literal of a script. Null if the text is not exactly one. */
function unquote(text: string): string | null {
  const content = /^"((?:[^"\\]|\\["\\nt])*)"$/u.exec(text)?.[1];
  return (
    content?.replace(/\\(["\\nt])/gu, (_, char: string) => ({ n: "\n", t: "\t" })[char] ?? char) ??
    null
  );
}

const CONTROL = /[\p{Cc}\u2028\u2029]/u;
const anyText = fc.string({ unit: "binary" });

describe("quote", () => {
  test("turns any text into one literal on one line", async () => {
    await fc.assert(
      fc.property(anyText, (text) => !CONTROL.test(quoted(text)) && unquote(quoted(text)) !== null),
    );
  });

  test("preserves printable text", async () => {
    const printable = fc.string({ unit: "grapheme" }).filter((text) => !CONTROL.test(text));
    await fc.assert(fc.property(printable, (text) => unquote(quoted(text)) === text));
    expect(unquote(quoted('a\n\tb "c" \\ # d'))).toBe('a\n\tb "c" \\ # d');
  });
});

test("a line may have at most 1,000 characters", () => {
  expect([998, 999].map((length) => isTooLong(quoted("x".repeat(length))))).toEqual([false, true]);
});

test("a syntax error's column refers to the typed text", () => {
  expect(commandLine("c1", "get -w /a ")).toEqual({ line: "c1: get -w /a", offset: 4 });
  expect(commandLine("c1", "c2: get /a")).toEqual({ line: "c2: get /a", offset: 0 });
  expect(commandLine(null, "crash 1")).toEqual({ line: "crash 1", offset: 0 });
  expect(locateError({ message: "line 1, column 9: expected a path", column: 9 }, 4)).toEqual({
    message: "expected a path",
    column: 5,
  });
  expect(locateError({ message: "server 9 does not exist" }, 4)).toEqual({
    message: "server 9 does not exist",
    column: null,
  });
});

test("a new client gets an unused name and starts at the chosen server", () => {
  expect(newClientName([])).toBe("c1");
  expect(newClientName([{ name: "c2" }])).toBe("c3");
  expect(startingAt(2, [1, 2, 3])).toEqual([2, 3, 1]);
});

test("partition lines cover exactly the given links, and a two-sided partition is one line", async () => {
  expect(
    linkLines("heal", [
      ["1", "3"],
      ["3", "1"],
      ["1", "4"],
      ["2", "3"],
      ["4", "2"],
    ]),
  ).toEqual(["heal 1,2 from 3,4"]);
  const host = fc.constantFrom("1", "2", "3", "4", "5");
  const keys = (links: readonly Link[]) => new Set(links.map((link) => link.toSorted().join()));
  await fc.assert(
    fc.property(fc.array(fc.tuple(host, host).filter(([a, b]) => a !== b)), (links) => {
      const covered = linkLines("partition", links).flatMap((line) => {
        const [, left = "", , right = ""] = line.split(" ");
        return left.split(",").flatMap((a) => right.split(",").map((b): Link => [a, b]));
      });
      expect(keys(covered)).toEqual(keys(links));
    }),
  );
});
