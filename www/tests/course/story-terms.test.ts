// The links from the texts of stories to the glossary.
import { expect, test } from "vitest";

import { plainTextOf } from "../../src/course/story-player/screens";
import type { RichPart } from "../../src/i18n/parts";
import { loadTopicTexts } from "../../src/manual/load-scenario-texts";
import { TOPIC_NAMES } from "../../src/manual/scenario-topics";
import { loadArticles, termKey } from "../../src/manual/texts";
import { GLOSSARY_FORMS } from "../../tools/stories/glossary-forms";
import { FIRST_LINKS_MAX, linkTerms } from "../../tools/stories/glossary-links";

const TILE: RichPart = { is: "zxid", text: "2:1", zxid: { epoch: 2, counter: 1 } };

function linksIn(parts: readonly RichPart[]): string[] {
  return parts.flatMap((part) => {
    if (typeof part === "string" || !("parts" in part)) return [];
    return part.is === "link" ? `${plainTextOf(part.parts)} ${part.target}` : linksIn(part.parts);
  });
}

test("every linked term is in the glossary", async () => {
  const keys = (await loadArticles("glossary")).map(termKey);
  expect(Object.keys(GLOSSARY_FORMS).filter((term) => !keys.includes(term))).toEqual([]);
});

test("a term is linked once, but not in code, a path or another word", () => {
  const parts: RichPart[] = [
    { is: "code", parts: ["session"] },
    " Quorums are looking at /znode, a ",
    { is: "strong", parts: ["snapshot"] },
    ", a sessionless quorum and ",
    TILE,
  ];
  const linked = linkTerms(parts, "en", new Set(), false);
  expect(linksIn(linked)).toEqual([
    "Quorums term:quorum",
    "snapshot term:snapshot",
    "2:1 term:zxid",
  ]);
  expect(plainTextOf(linked)).toBe(plainTextOf(parts));
});

test("Chinese terms are found without spaces", () => {
  const linked = linkTerms(["会话过半，得到CONNECTIONLOSS。"], "zh-CN", new Set(), false);
  expect(linksIn(linked)).toEqual([
    "会话 term:session",
    "过半 term:quorum",
    "CONNECTIONLOSS term:loss",
  ]);
});

test("among too many terms, those that the story has not linked come first", () => {
  const parts = ["quorum znode session snapshot replica"];
  const linked = new Set<string>();
  expect(linksIn(linkTerms(parts, "en", linked, false))).not.toContain("replica term:replica");
  expect(linksIn(linkTerms(parts, "en", linked, false))).toContain("replica term:replica");
});

test.each(TOPIC_NAMES)("in %s, links keep the texts and the first screens calm", async (topic) => {
  for (const { key, screens } of await loadTopicTexts(topic)) {
    for (const parts of Object.values(screens[0]?.parts ?? {}))
      expect(linksIn(parts).length, key).toBeLessThanOrEqual(FIRST_LINKS_MAX);
    for (const { en, parts } of screens.length > 1 ? screens : []) {
      const shown = plainTextOf(parts.en);
      expect(shown.replaceAll("\u00a0", " ")).toBe(en.paragraphs.join(" ").replace(/`|\*\*/g, ""));
      expect(shown).not.toMatch(/“value \d”/);
    }
  }
});
