// Every script of lessons/ in the page's module. Natively they are played by tests/tests/lessons.rs.
import { beforeAll, expect, test } from "vitest";

import { Client } from "../src/core/client";
import { traceHash } from "../src/core/wasm/zablab_wasm.js";
import { loadCore, realPort } from "./support/real";

const scripts = import.meta.glob<string>("./*/script*.txt", { base: "../../lessons", query: "?raw", import: "default", eager: true });
/** The frames of its fifty clients take minutes. */
const CROWD = "./rc-6/script.txt";

let client: Client;
beforeAll(async () => {
  await loadCore();
  client = new Client(realPort(), { loading: () => undefined, ready: () => undefined, failed: expect.fail });
});

test.each(Object.entries(scripts).filter(([name]) => name !== CROWD))("%s is played, and ends as it expects", async (_, script) => {
  const { view } = await client.ask({ do: "open", played: script });
  expect(view.length).toBeGreaterThan(0);
  await client.ask({ do: "seek", branch: 0, position: view.length });
  const lines = script.split("\n");
  for (const line of lines.slice(lines.findLastIndex((one) => !/^(expect|#|$)/.test(one)) + 1)) {
    // The page knows no marks, and to count events it would play the run again.
    const predicate = /^expect (?!.*count\()(.+)/.exec(line)?.[1];
    if (predicate) expect((await client.ask({ do: "check", predicate })).value, line).toBe(true);
  }
});

test(`${CROWD} is played without frames, and all that it expects is true`, () => {
  expect(traceHash(scripts[CROWD] ?? "", 1n)).toMatch(/^[0-9a-f]+$/);
}, 120_000);
