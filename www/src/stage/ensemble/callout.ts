// The label that a lesson or a story gives a host.
import { type Piece, sized } from "../pieces/marks";
import { box } from "../pieces/outlines";
import { ellipsize, label, textWidth } from "../pieces/text";
import type { Note } from "./notes";

const CALLOUT = { weight: 700, fill: "text" };

export const calloutNote = (text: string, room: number): Note => ({
  topic: "label",
  forms: calloutForms(text, room),
});

/** A label that is too long for its cell takes two lines. */
function calloutForms(text: string, room: number): Piece[] {
  const forms = [callout([text], 14), callout([text], 12)];
  if (forms.some(({ box }) => box.width <= room)) return forms;

  const half = Math.ceil(text.length / 2);
  const [split = half] = [...text.matchAll(/[ ，]/g)]
    .map(({ index }) => index + 1)
    .sort((a, b) => Math.abs(a - half) - Math.abs(b - half));
  const lines = [text.slice(0, split).trim(), text.slice(split)];
  const fitted = lines.map((line) => ellipsize(line, room - 11, { ...CALLOUT, size: 12 }));
  return [callout(fitted, 12)];
}

function callout(lines: readonly string[], size: number): Piece {
  const style = { ...CALLOUT, size };
  const width = Math.ceil(Math.max(...lines.map((line) => textWidth(line, style))) + size * 0.8);
  const pitch = size + 2;
  const height = lines.length * pitch + 6;
  return sized(width, height, [
    { d: box(0, 0, width, height, 7), fill: "spot", stroke: "line", width: 1 },
    ...lines.map((line, index) =>
      label(line, width / 2, 3 + (index + 0.5) * pitch, style, "middle"),
    ),
  ]);
}
