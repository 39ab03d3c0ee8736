// Rows and columns of pieces. The origin is the top left corner.
import { at, type Piece, sized } from "./marks";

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

/** Puts pieces under each other. `align` is 0 for their left edges, and 1 for their right ones. */
export function inColumn(pieces: readonly Piece[], align: number, gap = 0): Piece {
  const width = Math.max(0, ...pieces.map((piece) => piece.box.width));
  let y = -gap;
  const marks = pieces.map((piece) => {
    y += piece.box.height + gap;
    return at(align * (width - piece.box.width), y - piece.box.height, piece.marks);
  });
  return sized(width, Math.max(0, y), marks);
}
