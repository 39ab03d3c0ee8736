// What an embed takes from its address and from the page around it.
import { expect, test } from "vitest";

import { commandOf } from "../src/embed/messages";
import { optionsOf } from "../src/embed/options";

test("all parameters are read", () => {
  expect(optionsOf("?embed=1&lesson=el-1&step=3&autoplay=0&rail=0&theme=dark&lang=zh&keys=0&origin=https://example.org/course/")).toEqual({
    options: { lesson: "#/lesson/el-1", step: 3, autoplay: false, rail: false, keys: false, theme: "dark", origin: "https://example.org" },
    wrong: [],
  });
});

test.each(["step=-1", "autoplay=yes", "theme=blue", "lang=fr", "origin=*", "origin=null", "lesson="])("%s is named, and counts as absent", (query) => {
  const [name, value] = query.split("=");
  expect(optionsOf(query)).toMatchObject({ options: optionsOf("").options, wrong: [{ name, value }] });
});

test("a command is read, and what is for others is passed over", () => {
  expect(commandOf({ zablab: 1, do: "step" })).toEqual({ do: "step", by: 1 });
  expect(commandOf({ zablab: 1, do: "goto", to: "https://example.org/#/bug/M02" })).toEqual({ do: "goto", to: "#/bug/M02", step: null });
  expect([null, "slide:start", { do: "play" }].map(commandOf)).toEqual([null, null, null]);
});

test.each([
  [{ zablab: 2, do: "play" }, "version 2; this page knows 1"],
  [{ do: "jump" }, 'no command is called "jump"'],
  [{ do: "seek", position: 1.5 }, "seek: position"],
  [{ do: "step", by: 1e9 }, "step: by"],
  [{ do: "goto" }, "goto: to"],
  [{ do: "goto", to: "el-1" }, "goto: to"],
  [{ do: "goto", step: "2" }, "goto: step"],
  [{ do: "setLang", lang: "fr" }, "setLang: lang"],
  [{ do: "setTheme" }, "setTheme: theme"],
])("%j is refused", (message, why) => {
  expect(commandOf({ zablab: 1, ...message })).toContain(why);
});
