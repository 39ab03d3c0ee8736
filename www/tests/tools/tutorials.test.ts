// The tutorials name controls as the page does, and their pictures stay small.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";

import { Marked } from "marked";
import { expect, test } from "vitest";

import { readMessages } from "../../tools/messages";
import { DOCS, IMAGES } from "../../tools/screenshots/paths";

const TUTORIALS = join(DOCS, "tutorials");
/** The screenshots are part of zablab.html. */
const MAX_SCREENSHOT_BYTES = 1_800_000;

/** Makes "Item 1/12" equal to its message, "Item {place}". */
const withoutNumbers = (text: string): string => text.replace(/\{\w+\}|\d[\d/]*/g, "#");

test.for(readdirSync(TUTORIALS))("%s uses the labels and pictures of its language", (name) => {
  const language = name.endsWith(".zh-CN.md") ? "zh-CN" : "en";
  const messages = Object.values(readMessages(language))
    .flatMap((message) => (typeof message === "string" ? message : Object.values(message)))
    .map(withoutNumbers);
  const labels: string[] = [];
  const pictures: string[] = [];
  const html = new Marked({
    walkTokens(token) {
      if (token.type === "strong") labels.push(token.text as string);
      if (token.type === "image") pictures.push(token.href as string);
    },
  }).parse(readFileSync(join(TUTORIALS, name), "utf8"));

  // Only a tutorial that stays in the terminal has neither.
  expect(labels.length > 0).toBe(pictures.length > 0);
  expect(labels.filter((label) => !messages.includes(withoutNumbers(label)))).toEqual([]);
  // Markdown does not end bold text between a punctuation mark and a Chinese character.
  expect(html).not.toContain("**");
  expect(pictures.filter((path) => !path.endsWith(`.${language}.webp`))).toEqual([]);
});

test("the screenshots fit their budget", () => {
  const screenshots = readdirSync(IMAGES).filter((name) => name.endsWith(".webp"));
  const bytes = screenshots.reduce((sum, name) => sum + statSync(join(IMAGES, name)).size, 0);
  expect(bytes).toBeLessThanOrEqual(MAX_SCREENSHOT_BYTES);
});
