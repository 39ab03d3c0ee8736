// Every script of lessons/ in the page's module. Natively they are played by tests/tests/lessons.rs.
import { beforeAll, expect, test } from "vitest";

import { Client } from "../src/core/client";
import { loadCore, realPort } from "./support/real";

const scripts = import.meta.glob<string>("./*/script*.txt", { base: "../../lessons", query: "?raw", import: "default", eager: true });
/** To hand a lock through a herd of fifty takes the module a minute: rc-6 ends here after the second holder. */
const shortened = (name: string, script: string): string =>
  (name === "./rc-6/script.txt" ? script.replace(/== 50 within 60s\n[^]*/, "== 2 within 60s\n") : script);

let client: Client;
beforeAll(async () => {
  await loadCore();
  client = new Client(realPort(), { loading: () => undefined, ready: () => undefined, failed: expect.fail });
});

test.each(Object.entries(scripts))("%s is played, and ends as it expects", async (name, whole) => {
  const script = shortened(name, whole);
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
