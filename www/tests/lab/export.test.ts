import { expect, test } from "vitest";

import { FREE_PLAY, freePlayScript } from "../../src/engine/model/setups/free-play";
import { wrapText } from "../../src/lab/export/line-breaks";
import { printable, printableLines } from "../../src/lab/export/printable";
import { transcriptLines, transcriptText } from "../../src/lab/export/transcript";
import { escapeXml } from "../../src/lab/export/xml";
import { estimate } from "../../src/stage/pieces/text";
import { virtualLab } from "../support/virtual-lab";

const widthOf = (text: string): number => estimate(text, 10, 400);
const wrap = (text: string, width: number): string[] => wrapText(text, width, widthOf);

test("wraps English between words and keeps all text", () => {
  const text = "S3 assigns zxid 1:1 to “create /a” and proposes the transaction to S1 and S2.";
  const lines = wrap(text, 140);
  expect(lines.length).toBeGreaterThan(2);
  expect(lines.join(" ")).toBe(text);
  for (const line of lines) expect(widthOf(line)).toBeLessThanOrEqual(140);
  expect(wrap(text, 2000)).toEqual([text]);
  expect(wrap("", 100)).toEqual([]);
});

test("breaks a word that is wider than a line", () => {
  const text = `C1 creates /${"e\u0301😀".repeat(30)} now`;
  const lines = wrap(text, 50);
  expect(lines.join("").replaceAll(" ", "")).toBe(text.replaceAll(" ", ""));
  for (const line of lines) {
    expect(widthOf(line)).toBeLessThanOrEqual(50);
    expect(line).not.toMatch(/^\p{M}|\p{Cs}/u);
  }
});

test("escapes what would end a line, control a terminal or reorder text", () => {
  expect(printable("a\n\r\t\x1b[2J\x07\x7f\x85\u2028\u202eb 值😀")).toBe(
    String.raw`a\n\r\t\u{1b}[2J\u{7}\u{7f}\u{85}\u{2028}\u{202e}b 值😀`,
  );
  expect(printableLines("one\r\ntwo\x07")).toBe("one\ntwo\\u{7}");
});

test("a transcript keeps values, names and the title on their lines", async () => {
  const { lab } = await virtualLab(freePlayScript(FREE_PLAY), true);
  const actions = [
    String.raw`c1: set /color "a\n9.000 s  S1"`,
    'c1: set /color "\x1b[2J\x07\u2028"',
    `c1: create /${"n".repeat(900)}-end "x"`,
  ];
  for (const line of actions) {
    expect(await lab.edits.act(line)).toBe(true);
    await lab.player.runUntilQuiet();
  }

  const text = transcriptText(lab, "two\nlines");
  const [, title, , ...lines] = text.trimEnd().split("\n");
  expect(title).toBe(String.raw`two\nlines`);
  expect(lines).toHaveLength(transcriptLines(lab, Infinity).length);
  expect(lines.join("")).not.toMatch(/[\p{Cc}\u2028]/u);
  expect(text).toContain(String.raw`a\n9.000 s  S1`);
  expect(text).toContain(`/${"n".repeat(39)}…${"n".repeat(36)}-end`);
  lab.dispose();
});

test("wraps Chinese between characters, but keeps punctuation with its word", () => {
  const text = "S2的日志和S1一样新（epoch和zxid都相同），而且myid更大：S1改投S2。已有2票，过半。";
  for (const width of [60, 71, 83, 97, 120]) {
    const lines = wrap(text, width);
    expect(lines.join("")).toBe(text);
    for (const line of lines) expect(line).not.toMatch(/^[，。：）]|（$/);
  }
});

test("escapes markup and replaces characters that XML forbids", () => {
  expect(escapeXml('<b a="1">&\u0001\ud800😀')).toBe("&lt;b a=&quot;1&quot;&gt;&amp;  😀");
});
