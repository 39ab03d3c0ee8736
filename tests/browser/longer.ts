// Pseudo-localization with texts 40% longer than English, and a check for clipped text.
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Page } from "playwright-core";

import { DIST } from "./harness";

const MESSAGES = join(DIST, "../src/i18n/messages/en");

/** Lengthens each word, except placeholders and words in capitals. */
const longer = (text: string): string =>
  text.replace(/\{\w+\}|\\.|[A-Z]?[a-z]+/g, (word) =>
    /^\w/.test(word) ? word + "ëñàïéñ".slice(0, Math.round(word.length * 0.4)) : word,
  );

/** Replaces the English messages of the page. */
export async function speakLonger(page: Page): Promise<void> {
  const files = (await readdir(MESSAGES)).filter((file) => file.endsWith(".json"));
  const bundles = new Map(
    await Promise.all(
      files.map(async (file) => {
        const texts: unknown = JSON.parse(
          await readFile(join(MESSAGES, file), "utf8"),
          (_, value: unknown) => (typeof value === "string" ? longer(value) : value),
        );
        return [file.replace(".json", ""), texts as object] as const;
      }),
    ),
  );
  await page.route(/\/assets\/[^/]+\.js$/, async (route) => {
    const script = await readFile(join(DIST, new URL(route.request().url()).pathname), "utf8");
    // A bundle is recognized by its first key. A script exports one as default, or several by
    // name.
    const inside = [...bundles].filter(([, texts]) =>
      new RegExp(`\\{"${Object.keys(texts)[0]}":`).test(script),
    );
    if (inside.length === 0) return route.continue();
    const body = inside
      .map(
        ([name, texts]) =>
          `export ${inside.length > 1 ? `const ${name} =` : "default"} ${JSON.stringify(texts)};`,
      )
      .join("\n");
    return route.fulfill({ contentType: "text/javascript; charset=utf-8", body });
  });
}

/** Returns texts that overflow a button, or are clipped without a scrollbar or an ellipsis. */
export const clipped = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const isCut = (text: Node): boolean => {
      const range = document.createRange();
      range.selectNode(text);
      const own = range.getBoundingClientRect();
      for (
        let around = text.parentElement;
        around && own.width > 0;
        around = around.parentElement
      ) {
        const { overflow, textOverflow } = getComputedStyle(around);
        if (/auto|scroll/.test(overflow) || textOverflow === "ellipsis") return false;
        if (overflow === "visible" && !around.matches(".button")) continue;
        const box = around.getBoundingClientRect();
        // Visually hidden.
        if (box.width <= 1) return false;
        if (
          Math.max(
            box.left - own.left,
            own.right - box.right,
            box.top - own.top,
            own.bottom - box.bottom,
          ) > 2
        )
          return true;
      }
      return false;
    };
    const found: string[] = [];
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let text; (text = texts.nextNode());) {
      const { parentElement: parent, textContent: words } = text;
      // The diagram is drawn beyond its edges.
      if (words?.trim() && parent?.checkVisibility() && !parent.closest(".strip") && isCut(text))
        found.push(`cut off: "${words.trim().slice(0, 40)}"`);
    }
    return found;
  });
