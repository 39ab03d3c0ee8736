// Composes a standalone image from a drawing and its caption, and encodes it as SVG or PNG.
import { base64 } from "@scure/base";

import { estimate } from "../../stage/pieces/text";
import type { Paint } from "./colors";
import { wrapText } from "./line-breaks";
import type { Drawing } from "./element-to-svg";
import { printable } from "./printable";
import { escapeXml, SANS_FONTS } from "./xml";

export type ImageText = {
  warning: string;
  caption: string;
  time: string;
  language: string;
  /** The captions of all frames of an animation. Each frame has room for the longest. */
  captions?: readonly string[];
};

const MARGIN = 22;
const PADDING = 16;
const IMAGE_FONT = { size: 19, lineHeight: 26, weight: 600 };
/** An animation is read from the back of a room, and has no other text on its slide. */
const ANIMATION_FONT = { size: 28, lineHeight: 35, weight: 600 };
const TIME_EMS = 5.25;
const PNG_SCALE = 2;

/** Returns an SVG document with the known-bug warning above the drawing and the caption below. */
export function composeImage(drawing: Drawing, text: ImageText, paint: Paint): Drawing {
  const { width } = drawing;
  const { size, lineHeight, weight } = text.captions ? ANIMATION_FONT : IMAGE_FONT;
  const widthOf = widthMeasure(size, weight);
  const warning = wrapText(text.warning, width - 2 * MARGIN, widthOf);
  const wrap = (caption: string): string[] =>
    wrapText(printable(caption), width - 3 * MARGIN - TIME_EMS * size, widthOf);
  const caption = wrap(text.caption);
  const rows = Math.max(1, caption.length, ...(text.captions ?? []).map((one) => wrap(one).length));
  const top = warning.length > 0 ? PADDING + warning.length * lineHeight : 0;
  const bottom = top + drawing.height;
  const height = bottom + 2 * PADDING + rows * lineHeight;

  const band = (y: number, depth: number, color: string): string =>
    `<rect y="${y}" width="${width}" height="${depth}"${paint("fill", `var(--${color})`)}/>`;
  const write = (lines: string[], y: number, color: string, anchor = "start"): string[] =>
    lines.map((line, index) => {
      const x = anchor === "start" ? MARGIN : width - MARGIN;
      const position = `x="${x}" y="${y + (index + 0.75) * lineHeight}" text-anchor="${anchor}"`;
      const font = `font-size="${size}" font-weight="${weight}"`;
      return `<text ${position} ${font}${paint("fill", `var(--${color})`)}>${escapeXml(line)}</text>`;
    });
  const svg = [
    '<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink"',
    ` width="${width}" height="${height}" viewBox="0 0 ${width} ${height}"`,
    ` xml:lang="${text.language}" font-family="${SANS_FONTS}">`,
    `<title>${escapeXml(`${text.warning} ${printable(text.caption)}`.trim() || "Zablab")}</title>`,
    band(0, height, "board"),
    `<g transform="translate(0 ${top})">${drawing.svg}</g>`,
    top > 0 ? band(0, top, "danger") : "",
    ...write(warning, PADDING / 2, "surface"),
    band(bottom, height - bottom, "surface"),
    band(bottom, 1, "hair"),
    ...write(caption, bottom + PADDING, "text"),
    ...write([text.time], bottom + PADDING, "muted", "end"),
    "</svg>",
  ].join("");
  return { svg, width, height };
}

/** The estimate is the same on every computer, but too small for wide letters of other scripts. */
function widthMeasure(size: number, weight: number): (text: string) => number {
  const context = document.createElement("canvas").getContext("2d");
  if (context) context.font = `${weight} ${size}px ${SANS_FONTS}`;
  return (text) => Math.max(estimate(text, size, weight), context?.measureText(text).width ?? 0);
}

export const encodeSvg = (svg: string): Blob => new Blob([svg], { type: "image/svg+xml" });

export async function encodePng(drawing: Drawing): Promise<Blob> {
  const { canvas } = await rasterize(drawing, await inlineFonts(), PNG_SCALE);
  const png = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, "image/png"));
  if (!png) throw new Error("the browser cannot encode the image as PNG");
  return png;
}

/** Paints an image on a new canvas. `fonts` is the result of `inlineFonts`. */
export async function rasterize(
  { svg, width, height }: Drawing,
  fonts: string,
  scale: number,
): Promise<CanvasRenderingContext2D> {
  const styled = svg.replace("</title>", () => `</title><style>${fonts}</style>`);
  const url = URL.createObjectURL(encodeSvg(styled));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const canvas = document.createElement("canvas");
    canvas.width = width * scale;
    canvas.height = height * scale;
    const context = canvas.getContext("2d");
    if (!context) throw new Error("the browser cannot draw an image of this size");
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    return context;
  } finally {
    URL.revokeObjectURL(url);
  }
}

/** Returns the page's `@font-face` rules with data URLs, because an SVG image cannot load files. */
export async function inlineFonts(): Promise<string> {
  const ownPrefix = window.zablabFile ? "blob:" : window.location.origin;
  const rules = [...document.styleSheets]
    .filter(({ href }) => href === null || href.startsWith(ownPrefix))
    .flatMap((sheet) => [...sheet.cssRules])
    .filter((rule) => rule instanceof CSSFontFaceRule);
  const inlined = await Promise.allSettled(
    rules.map(async ({ cssText, parentStyleSheet }) => {
      const file = /url\("?([^")]+)/.exec(cssText)?.[1];
      if (file === undefined) return "";
      const response = await fetch(new URL(file, parentStyleSheet?.href ?? document.baseURI));
      const bytes = new Uint8Array(await response.arrayBuffer());
      return escapeXml(cssText.replace(file, `data:font/woff2;base64,${base64.encode(bytes)}`));
    }),
  );
  // A font that cannot be fetched falls back to a system font.
  return inlined.map((result) => (result.status === "fulfilled" ? result.value : "")).join("");
}
