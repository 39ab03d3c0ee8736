// The space-time diagram as it is drawn now. Two sides stand above each other, so that one moment is at one place.
import { measureWith } from "../../pieces/text";
import { escaped, inksOf } from "./inks";
import { linesOf } from "./lines";
import type { Still } from "./still";

/** The width of the hosts' names, and the air around all. */
const NAMES = 56;
const EDGE = 20;
const TEXT = { size: 14, line: 20 };

/** Null if no arrows are shown. */
export function diagramOf(diagram: Element): Still | null {
  const strips = [...diagram.querySelectorAll(".strip")];
  if (!strips[0]) return null;
  const width = NAMES + strips[0].clientWidth;
  const inks = inksOf(diagram);
  const measure = measureWith(getComputedStyle(diagram).fontFamily);
  const parts: string[] = [];
  let height = 0;
  const write = (text: string, y: number, weight: number, ink = "text"): void => {
    parts.push(`<text x="${EDGE}" y="${y + 0.35 * TEXT.size}" font-size="${TEXT.size}" font-weight="${weight}"${inks.fill(ink)}>${escaped(text)}</text>`);
  };
  for (const strip of strips) {
    height += EDGE / 2;
    const side = strip.closest(".part");
    const above = [
      { text: side?.getAttribute("aria-label"), weight: 700, ink: side?.querySelector("h2.wrong") ? "danger" : "text" },
      { text: side?.querySelector(".difference")?.textContent, weight: 400, ink: "text" },
    ];
    for (const { text, weight, ink } of above) {
      for (const line of linesOf(text ?? "", width - 2 * EDGE, measure, TEXT.size, weight)) {
        write(line, height + TEXT.line / 2, weight, ink);
        height += TEXT.line;
      }
    }
    for (const name of strip.parentElement?.querySelectorAll<HTMLElement>(".name") ?? []) write(name.textContent, height + name.offsetTop, 700);
    const drawn = [...strip.querySelectorAll(":scope > svg > *")].map((child) => inks.styled(child)).join("");
    parts.push(`<svg x="${NAMES}" y="${height}" width="${strip.clientWidth}" height="${strip.clientHeight}">${drawn}</svg>`);
    height += strip.clientHeight;
  }
  height += EDGE / 2;
  return { svg: `<rect width="${width}" height="${height}"${inks.fill("board")}/>${parts.join("")}`, width, height };
}
