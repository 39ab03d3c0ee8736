import { expect, test } from "vitest";

import { parseCommand } from "../../src/teach/embed/parent-channel";
import { parseOptions } from "../../src/teach/embed/url-options";
import { releasedAddress } from "../../src/teach/embed/released-runs";

test("parses all parameters", () => {
  expect(
    parseOptions(
      "?embed=1&lesson=leader-election&step=3&autoplay=0&rail=0&theme=dark&lang=zh&keys=0&view=data&origin=https://example.org/course/",
    ),
  ).toEqual({
    options: {
      lesson: "#/lesson/leader-election",
      step: 3,
      autoplay: false,
      rail: false,
      keys: false,
      theme: "dark",
      view: "data",
      origin: "https://example.org",
    },
    invalid: [],
  });
});

test.each([
  "step=-1",
  "autoplay=yes",
  "theme=blue",
  "lang=fr",
  "origin=*",
  "origin=null",
  "origin=https://[",
  "view=tree",
  "lesson=",
])("reports and ignores %s", (query) => {
  const [name, value] = query.split("=");
  expect(parseOptions(query)).toMatchObject({
    options: parseOptions("").options,
    invalid: [{ name, value }],
  });
});

test("parses commands and ignores unrelated messages", () => {
  expect(parseCommand({ zablab: 1, do: "step" })).toEqual({ do: "step", by: 1 });
  expect(parseCommand({ zablab: 1, do: "goto", to: "https://example.org/#/bug/M02" })).toEqual({
    do: "goto",
    to: "#/bug/M02",
    step: null,
  });
  expect([null, "slide:start", { do: "play" }].map(parseCommand)).toEqual([null, null, null]);
});

test.each([
  [{ zablab: 2, do: "play" }, "unsupported version 2"],
  [{ do: "jump" }, 'unknown command "jump"'],
  [{ do: "seek", position: 1.5 }, "seek: position"],
  [{ do: "step", by: 1e9 }, "step: by"],
  [{ do: "goto" }, "goto: to"],
  [{ do: "goto", to: "leader-election" }, "goto: to"],
  [{ do: "goto", step: "2" }, "goto: step"],
  [{ do: "setLang", lang: "fr" }, "setLang: lang"],
  [{ do: "setView", view: "tree" }, "setView: view"],
  [{ do: "setTheme" }, "setTheme: theme"],
])("rejects %j", (message, why) => {
  expect(parseCommand({ zablab: 1, ...message })).toContain(why);
});

test("a scenario or bug whose steps have changed maps to its released run", async () => {
  const link = await releasedAddress("#/scenario/bug-trunc-without-fsync/crash");
  expect(link).toMatch(/^#\/lab\/z1\./);
  expect(await releasedAddress("#/bug/m47")).toBe(link);
  for (const changed of [
    "#/scenario/stale-read",
    "#/scenario/av-4-b",
    "#/bug/M02",
    "#/scenario/two-sites",
    "#/scenario/pause-expires-sessions/paused",
  ])
    expect(await releasedAddress(changed)).toMatch(/^#\/lab\/z1\./);
  for (const same of ["#/scenario/paxos-competing-proposals", "#/bug/unknown"])
    expect(await releasedAddress(same)).toBe(same);
});
