// Writes an animated GIF, frame by frame.
import { applyPalette, GIFEncoder, quantize } from "gifenc";

/** The last color of each palette is transparent. */
const TRANSPARENT = 255;
const KEEP_PREVIOUS_FRAME = 1;
/** The number of colors that are not rounded. A rounded background would show trails. */
const EXACT_COLORS = 32;

const channelsOf = (color: number): number[] => [
  ...new Uint8Array(Uint32Array.of(color).buffer, 0, 3),
];

/** Returns the most frequent colors, each with its rank. */
function commonest(colors: Uint32Array): Map<number, number> {
  const counts = new Map<number, number>();
  for (const color of colors) counts.set(color, (counts.get(color) ?? 0) + 1);
  const ranked = [...counts].sort(([, a], [, b]) => b - a).slice(0, EXACT_COLORS);
  return new Map(ranked.map(([color], rank) => [color, rank]));
}

export class GifWriter {
  readonly #encoder = GIFEncoder();
  #previous = new Uint32Array();

  /** Only the pixels that have changed are stored, which makes the file small. */
  add({ data, width, height }: ImageData, ms: number): void {
    const pixels = new Uint32Array(data.buffer);
    // A palette needs at least one pixel.
    const changed = [0];
    for (let at = 1; at < pixels.length; at += 1)
      if (pixels[at] !== this.#previous[at]) changed.push(at);
    this.#previous = pixels;

    const colors = Uint32Array.from(changed, (at) => pixels[at] ?? 0);
    const exact = commonest(colors);
    const bytes = new Uint8Array(colors.buffer);
    const rounded = quantize(bytes, TRANSPARENT - EXACT_COLORS);
    const indexes = applyPalette(bytes, rounded);
    const palette = [...[...exact.keys()].map(channelsOf), ...rounded];

    const frame = new Uint8Array(pixels.length).fill(TRANSPARENT);
    changed.forEach((at, index) => {
      frame[at] = exact.get(colors[index] ?? 0) ?? exact.size + (indexes[index] ?? 0);
    });

    this.#encoder.writeFrame(frame, width, height, {
      palette: Array.from({ length: TRANSPARENT + 1 }, (_, index) => palette[index] ?? [0, 0, 0]),
      delay: ms,
      transparent: true,
      transparentIndex: TRANSPARENT,
      dispose: KEEP_PREVIOUS_FRAME,
    });
  }

  finish(): Blob {
    this.#encoder.finish();
    return new Blob([this.#encoder.bytes()], { type: "image/gif" });
  }
}
