// What is drawn now, as a picture that stands alone: colours and fonts are written into it, and under it is what
// the moment tells. Any program that draws SVG can open it, so it has no style sheet and no colour that only browsers know.
import { measureWith } from "../../pieces/text";
import { escaped, inksOf } from "./inks";
import { linesOf } from "./lines";

export type Still = { svg: string; width: number; height: number };
export type Caption = { warning: string; sentence: string; time: string; language: string };

const EDGE = 20;
/** Above and below the words. */
const GAP = 15;
const SENTENCE = { size: 17, line: 25, weight: 600 };
const TIME = { size: 13, line: 20, weight: 500 };
/** Between two dots of the ground, as in stage/Stage.svelte. */
const DOTS = 26;
/** A picture for a slide is looked at from afar, on a large wall. */
const PNG_SCALE = 2;

/** The elements that draw the stage; null as long as there is none. */
export function stageOf(stage: Element): Still | null {
  const layers = [...stage.querySelectorAll(":scope > svg, :scope > canvas")];
  const board = layers.find((layer) => layer instanceof SVGSVGElement)?.viewBox.baseVal;
  if (!board) return null;
  const { width, height } = board;
  const inks = inksOf(stage);
  const svg = [
    `<defs><pattern id="dots" width="${DOTS}" height="${DOTS}" patternUnits="userSpaceOnUse">`,
    `<circle cx="${DOTS / 2}" cy="${DOTS / 2}" r="1.4"${inks.fill("hair")}/></pattern></defs>`,
    `<rect width="${width}" height="${height}"${inks.fill("board")}/>`,
    `<rect width="${width}" height="${height}" fill="url(#dots)"/>`,
    ...layers.map((layer) => layer instanceof HTMLCanvasElement
      ? many(layer, width, height) : [...layer.children].map((child) => inks.written(child)).join("")),
  ].join("");
  return { svg, width, height };
}

/** A whole file: the drawing of an element, under its warning if it has one, and above its caption. */
export function stillOf(element: Element, drawing: Still, { warning, sentence, time, language }: Caption): Still {
  const { width } = drawing;
  const { fontFamily } = getComputedStyle(element);
  // Only browsers know the first one. The next ones would be Chinese fonts, which others would take for all words.
  const fonts = fontFamily.replace("system-ui", 'system-ui, Arial, "DejaVu Sans"');
  const inks = inksOf(element);
  const wrapped = (text: string): string[] => linesOf(text, width - 2 * EDGE, measureWith(fontFamily), SENTENCE.size, SENTENCE.weight);
  const [warned, told] = [wrapped(warning), wrapped(sentence)];
  const top = warning ? GAP + warned.length * SENTENCE.line : 0;
  const bottom = top + drawing.height;
  const height = bottom + 2 * GAP + told.length * SENTENCE.line + TIME.line;
  const ground = (y: number, high: number, ink: string): string => `<rect y="${y}" width="${width}" height="${high}"${inks.fill(ink)}/>`;
  const written = (lines: string[], y: number, { size, line, weight }: typeof TIME, ink: string): string[] => lines.map((text, index) =>
    `<text x="${EDGE}" y="${y + (index + 0.7) * line}" font-size="${size}" font-weight="${weight}"${inks.fill(ink)}>${escaped(text)}</text>`);
  const svg = [
    `<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" width="${width}" height="${height}"`,
    ` viewBox="0 0 ${width} ${height}" xml:lang="${language}" font-family="${escaped(fonts)}" font-variant="tabular-nums">`,
    `<title>${escaped(`${warning} ${sentence}`.trim() || "Zablab")}</title>`,
    `<g transform="translate(0 ${top})">${drawing.svg}</g>`,
    warning && ground(0, top, "danger"),
    ...written(warned, GAP / 2, SENTENCE, "surface"),
    ground(bottom, height - bottom, "surface"),
    ground(bottom, 1, "hair"),
    ...written(told, bottom + GAP, SENTENCE, "text"),
    ...written([time], height - GAP - TIME.line, TIME, "muted"),
    "</svg>",
  ].join("");
  return { svg, width, height };
}

/** More messages than SVG can move are on a canvas. The old name of the address is the one that all programs know. */
const many = (canvas: HTMLCanvasElement, width: number, height: number): string =>
  canvas.dataset["full"] ? `<image width="${width}" height="${height}" xlink:href="${canvas.toDataURL()}"/>` : "";

export const svgFile = ({ svg }: Still): Blob => new Blob([svg], { type: "image/svg+xml" });

/** The same as pixels. */
export async function pngFile(still: Still): Promise<Blob> {
  const url = URL.createObjectURL(svgFile(still));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const canvas = document.createElement("canvas");
    canvas.width = Math.round(still.width * PNG_SCALE);
    canvas.height = Math.round(still.height * PNG_SCALE);
    canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
    return await new Promise((done, failed) => {
      canvas.toBlob((blob) => { if (blob) done(blob); else failed(new Error("the browser made no picture")); }, "image/png");
    });
  } finally {
    URL.revokeObjectURL(url);
  }
}
