import { expect, test } from "vitest";

import { wrapText } from "../../src/lab/export/line-breaks";
import { escapeXml } from "../../src/lab/export/xml";
import { estimate } from "../../src/stage/pieces/text";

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
  expect(wrap("/a/path/wider/than/the/image", 50)).toEqual(["/a/path/wider/than/the/image"]);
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
