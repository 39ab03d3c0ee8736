// Stored data refers to scripts by their text of version 1, and tests must name their revision.
import { expect, test } from "vitest";

import { asVersion1 } from "../../src/engine/model/storage/version-1-script";
import { playedFrames } from "../support/real";
import { assertRevisionsNamed } from "../support/watch-core";

test("a script of version 2 has the digests of the text that it replaced", () => {
  const released = "zablab script 1\n# Title\ngiven revision 4\ngiven servers 3\nstart all\n";
  expect(asVersion1("zablab script 2\n# Title\ngiven servers 3\nstart all\n")).toBe(released);
  expect(asVersion1(released)).toBe(released);
});

test("a test fails if it opens a script that names no revision", async () => {
  for (const script of ["start 1", "zablab script 1\nstart 1"]) {
    await playedFrames(script);
    expect(assertRevisionsNamed).toThrow(script);
  }
  for (const line of ["zablab script 2", "given revision 1", "# default revision"]) {
    await playedFrames(`${line}\nstart 1`);
    expect(assertRevisionsNamed).not.toThrow();
  }
});
