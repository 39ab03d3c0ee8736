// Stacks the rows of text and tiles beside a piece. The origin is the center of the piece.
import { at, explained, sized, type Box, type Mark, type Piece } from "../pieces/marks";
import { box } from "../pieces/outlines";
import { ellipsize, label, textWidth, type TextStyle } from "../pieces/text";
import { union } from "./geometry";
import type { Facing } from "./sizes";

/** A drawing, and the boxes that it covers. The first box holds the piece. */
export type Figure = { marks: Mark[]; boxes: Box[] };

/** A line of text on the color of the stage, which hides the link behind it. */
export function textLine(text: string, style: TextStyle, room: number, height = 18): Piece {
  const shown = ellipsize(text, room - 4, style);
  const width = textWidth(shown, style) + 4;
  return sized(width, height, [
    { d: box(0, 0, width, height + 0.5, 3), fill: "board" },
    label(shown, 2, height / 2 + 0.5, style),
  ]);
}

/** Puts pieces side by side, and centers them vertically. */
export function inRow(pieces: readonly Piece[], gap: number): Piece {
  const height = Math.max(0, ...pieces.map((piece) => piece.box.height));
  let x = -gap;
  const marks = pieces.map((piece) => {
    x += piece.box.width + gap;
    return at(x - piece.box.width, (height - piece.box.height) / 2, piece.marks);
  });
  return sized(Math.max(0, x), height, marks);
}

/** Gives a piece a tooltip topic. */
export const about = (topic: string, piece: Piece): Piece => ({
  ...piece,
  marks: [explained(topic, 0, 0, piece)],
});

/** The first row is nearest to the piece, or at the top if the rows are beside it. */
export function stack(rows: readonly Piece[], area: Box, facing: Facing, gap: number): Figure {
  const total = rows.reduce((sum, row) => sum + row.box.height + gap, -gap);
  const spare = area.height - total;
  let y = area.y + (facing === "down" ? 0 : facing === "up" ? spare : spare / 2);
  const share = facing === "left" ? 1 : facing === "right" ? 0 : 0.5;
  const boxes: Box[] = [];
  const marks = (facing === "up" ? [...rows].reverse() : rows).map((row) => {
    const x = area.x + share * (area.width - row.box.width);
    if (row.box.width > 0) boxes.push({ ...row.box, x, y });
    y += row.box.height + gap;
    return at(x, y - row.box.height - gap, row.marks);
  });
  return { marks, boxes: boxes.length > 0 ? [union(boxes)] : [] };
}
