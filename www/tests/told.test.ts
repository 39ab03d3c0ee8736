import { describe, expect, test } from "vitest";
import type { Narration } from "../src/core/types";
import { format, type Message } from "../src/i18n/format";
import { LANGUAGES } from "../src/i18n/language";
import { narrateAll } from "../src/i18n/narrate";
import { kinds, lessons } from "./fixtures/told.json";

type Catalogue = { readonly [key: string]: Message };
const files = import.meta.glob<{ default: Catalogue }>("../src/i18n/messages/*/narration.json", { eager: true });

/** What is told, one moment a line. */
function print(moments: readonly Narration[][], language: string): string {
  const messages = files[`../src/i18n/messages/${language}/narration.json`]?.default ?? {};
  const words = {
    has: (key: string) => Object.hasOwn(messages, key),
    t: (key: string, args: Parameters<typeof format>[1]) => format(messages[key] ?? key, args, language),
  };
  return `${moments.map((one) => narrateAll(one, words).text).join("\n")}\n`;
}

describe("the story of", () => {
  // To be read: from the text alone one knows who won and why, and when a write was safe.
  for (const [lesson, moments] of Object.entries(lessons)) {
    test.each(LANGUAGES)(`${lesson} reads well in %s`, async (language) => {
      const text = print(moments as unknown as Narration[][], language);
      await expect(text).toMatchFileSnapshot(`fixtures/told/${lesson}.${language}.txt`);
    });
  }
});

/** Words that Chinese keeps: of the protocol, of ZooKeeper's commands, and values of the lessons. */
const KEPT = /\b(zxid|watch|fsync|exists|sync|multi|syncLimit|initLimit|jute\.maxbuffer|reconfig|old|new|v\d|ms)\b/g;

describe("a sentence of every kind that the lessons tell", () => {
  test.each(LANGUAGES)("is whole and in %s alone", (language) => {
    expect(kinds.length).toBeGreaterThan(100);
    for (const told of kinds as unknown as Narration[]) {
      const text = print([[told]], language).trim();
      const which = `${text} ${JSON.stringify(told)}`;
      expect(text, which).not.toMatch(/[{}]|undefined|null|\[object|(event|beat|why|op|error)\./);
      if (language === "en") expect(text, which).not.toMatch(/\p{sc=Han}/u);
      else {
        expect(text, which).toMatch(/\p{sc=Han}/u);
        // Paths and quoted values are the reader's own; sessions are numbers.
        const words = text.replace(/\/[\w-]+|“[^”]*”|0x[0-9a-f]+/gu, "").replace(KEPT, "");
        expect(words, which).not.toMatch(/[a-z]{3,}/);
      }
    }
  });
});
