// The message files, message formatting and the choice of language.
import { readFile } from "node:fs/promises";
import { describe, expect, test } from "vitest";

import {
  format,
  formatParts,
  formatSeconds,
  formatZxid,
  formatZxidHex,
  isolate,
  type Message,
  placeholders,
} from "../../src/i18n/format";
import { chooseLanguage, languageOf, LANGUAGES } from "../../src/i18n/language";
import { t, tOptional } from "../../src/i18n/t.svelte";
import { bugMessages } from "../../tools/messages";
import { withTouchWording } from "../../src/i18n/touch-wording";

type Catalogue = { readonly [key: string]: Message };
const files = import.meta.glob<{ default: Catalogue }>("../../../messages/*/*.json", {
  eager: true,
});
const sources = import.meta.glob<string>("../../../messages/*/*.json", {
  query: "?raw",
  import: "default",
  eager: true,
});
const catalogues = new Map(
  Object.entries(files).map(([path, file]) => {
    return [path.replace("../../../messages/", "").replace(".json", ""), file.default];
  }),
);
for (const language of LANGUAGES) catalogues.set(`${language}/bug-table`, bugMessages(language));

const catalogue = (name: string): Catalogue => catalogues.get(name) ?? {};
const fileNames = [...new Set([...catalogues.keys()].map((name) => name.split("/")[1] ?? ""))];

/** Messages that end with a space, because other text follows them. */
const SEPARATORS = ["explain.name", "stage.name.separator"];

test("each invariant has a text in every language, and the English one is the simulator's", async () => {
  const source = await readFile(
    new URL("../../../sim/src/invariants/catalog.rs", import.meta.url),
    "utf8",
  );
  const rules = [...source.matchAll(/^ {4}([A-Z]\d+) "(.*)",$/gm)].map(([, id, text]) => [
    `broken.${id}`,
    text,
  ]);
  expect(rules.length).toBeGreaterThan(40);
  expect(catalogue("en/broken")).toMatchObject(Object.fromEntries(rules));
  for (const [key] of rules) expect(catalogue("zh-CN/broken")).toHaveProperty([key ?? ""]);
});

describe("the catalogues", () => {
  test.each(fileNames)(
    "of %s have the same keys and placeholders in both languages",
    (fileName) => {
      const en = catalogue(`en/${fileName}`);
      const zh = catalogue(`zh-CN/${fileName}`);
      expect(Object.keys(zh).sort()).toEqual(Object.keys(en).sort());
      for (const [key, message] of Object.entries(en)) {
        expect([...placeholders(zh[key] ?? "")].sort(), key).toEqual(
          [...placeholders(message)].sort(),
        );
      }
    },
  );

  test("have no empty text, no stray space, and no half-width punctuation in Chinese", () => {
    for (const [name, messages] of catalogues) {
      for (const [key, message] of Object.entries(messages)) {
        const texts = typeof message === "string" ? [message] : Object.values(message);
        expect(texts.length, `${name} ${key}`).toBeGreaterThan(0);
        for (const text of texts) {
          if (!SEPARATORS.includes(key)) expect(text.trim(), `${name} ${key}`).toBe(text);
          expect(text, `${name} ${key}`).not.toBe("");
          if (name.startsWith("zh"))
            expect(text, `${name} ${key}`).not.toMatch(/\p{sc=Han}\s*[,;!?]|\p{sc=Han}[.:]/u);
        }
      }
    }
  });

  test("leave the space between Chinese and Latin to the style sheet, except in SVG text", () => {
    for (const [name, messages] of catalogues) {
      // SVG text has no `text-autospace`.
      if (!name.startsWith("zh") || /\/(stage|diagram|data)$/.test(name)) continue;
      for (const [key, message] of Object.entries(messages)) {
        expect(JSON.stringify(message), `${name} ${key}`).not.toMatch(
          /\p{sc=Han} [\w{]|[\w}] \p{sc=Han}/u,
        );
      }
    }
  });

  test("share no key", () => {
    const keys = fileNames.flatMap((fileName) => Object.keys(catalogue(`en/${fileName}`)));
    expect(new Set(keys).size).toBe(keys.length);
  });

  test("repeat no key within a file, where the last one would win", () => {
    for (const [path, text] of Object.entries(sources)) {
      const keys = Array.from(text.matchAll(/^ {2}"([^"]+)":/gm), ([, key]) => key);
      expect
        .soft(
          keys.filter((key, index) => keys.indexOf(key) !== index),
          path,
        )
        .toEqual([]);
    }
  });

  test("have no braces except around placeholders", () => {
    for (const [name, messages] of catalogues) {
      for (const [key, message] of Object.entries(messages)) {
        const args = Object.fromEntries(Array.from(placeholders(message), (one) => [one, ""]));
        const texts = typeof message === "string" ? [message] : Object.values(message);
        for (const text of texts)
          expect(format(text, args, "en"), `${name} ${key}`).not.toMatch(/[{}]/);
      }
    }
  });

  test("have every plural form of their language", () => {
    for (const [name, messages] of catalogues) {
      const language = name.split("/")[0] ?? "en";
      const forms = new Intl.PluralRules(language).resolvedOptions().pluralCategories;
      for (const [key, message] of Object.entries(messages)) {
        if (typeof message === "string") continue;
        for (const form of forms) expect(message, `${name} ${key}`).toHaveProperty(form);
      }
    }
  });
});

describe("a message", () => {
  test("takes its arguments, and its form from the count", () => {
    expect(format("{a} and {b}", { a: "x", b: 1234 }, "en")).toBe("x and 1,234");
    expect(format("{list}", { list: ["S1", "S2", "S3"] }, "zh-CN")).toBe("S1、S2和S3");
    const plural = { "=0": "none", one: "{count} step", other: "{count} steps" };
    expect([0, 1, 2].map((count) => format(plural, { count }, "en"))).toEqual([
      "none",
      "1 step",
      "2 steps",
    ]);
  });

  test("fails a test if an argument is missing", () => {
    expect(() => format("{a} of {b}", { a: 1 }, "en")).toThrow('no argument "b"');
    expect(() => formatParts("{a} of {b}", { b: 1 }, "en")).toThrow('no argument "a"');
  });

  test("fails the type check if an argument is missing, also with a computed key", () => {
    const path = "zab" as "zab" | "using";
    const code = "other" as string;
    // @ts-expect-error It needs `all`.
    expect(() => t("course.done", { done: 1 })).toThrow('no argument "all"');
    // @ts-expect-error Both messages need `count` and `all`.
    expect(() => t(`path.${path}.about`)).toThrow("no argument");
    // @ts-expect-error One message of this form needs `code`.
    expect(() => tOptional(`error.${code}`)).toThrow('no argument "code"');
  });
});

describe("user text", () => {
  test("is isolated if it could reorder the sentence", () => {
    expect(format("{path} exists", { path: "/a\u202eb" }, "en")).toBe(
      "\u2066/a\u202eb\u2069 exists",
    );
    expect(format("{paths}", { paths: ["/א", "/b"] }, "en")).toBe("\u2066/א\u2069 and /b");
    expect(isolate("/plain/节点")).toBe("/plain/节点");
  });

  test("cannot close its isolate, or leave one open", () => {
    expect(isolate("\u2069\u202ex")).toBe("\u2066\u202ex\u2069");
    expect(isolate("\u2067x")).toBe("\u2066\u2067x\u2069\u2069");
    expect(isolate("a\n\u202ex")).toBe("\u2066a \u202ex\u2069");
  });

  test("is not searched for placeholders", () => {
    expect(format("{a} {b}", { a: "{b}", b: "x" }, "en")).toBe("{b} x");
  });
});

test("zxids and times have one notation", () => {
  expect(formatZxid({ epoch: 2, counter: 26 })).toBe("2:26");
  expect(formatZxidHex({ epoch: 0, counter: 0 })).toBe("0x0");
  expect(formatZxidHex({ epoch: 2, counter: 26 })).toBe("0x20000001a");
  expect(formatZxidHex({ epoch: 0x7fff_ffff, counter: 0xffff_ffff })).toBe("0x7fffffffffffffff");
  expect([formatSeconds(91_010_000), formatSeconds(1_500, 3)]).toEqual(["91.01 s", "0.002 s"]);
});

describe("the language", () => {
  const none = { query: "", hash: "", saved: null, browser: [] };

  test("comes from the URL, then from storage, then from the browser", () => {
    expect(chooseLanguage({ ...none, query: "?lang=zh", saved: "en" })).toBe("zh-CN");
    expect(chooseLanguage({ ...none, hash: "#/lab?lang=zh-CN", saved: "en" })).toBe("zh-CN");
    expect(chooseLanguage({ ...none, saved: "zh-CN", browser: ["en-GB"] })).toBe("zh-CN");
    expect(chooseLanguage({ ...none, browser: ["fr-FR", "zh-TW", "en"] })).toBe("zh-CN");
    expect(chooseLanguage({ ...none, query: "?lang=xx", browser: ["fr"] })).toBe("en");
  });

  test("is recognized by any of its tags", () => {
    expect(["EN", "en-US", "zh_Hans", "zh-cn", "de", ""].map(languageOf)).toEqual([
      "en",
      "en",
      "zh-CN",
      "zh-CN",
      null,
      null,
    ]);
  });
});

test("a touch screen is told to tap", () => {
  const messages = { a: "Click it, or click {name}.", b: "Shift-click, or use a clicker." };
  expect(withTouchWording(messages)).toEqual({ ...messages, a: "Tap it, or tap {name}." });
});
