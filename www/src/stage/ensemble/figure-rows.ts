// Lines of text and small pieces, and rows and columns of them. The origin is the top left corner.
import { sized, type Piece } from "../pieces/marks";
import { ellipsize, label, textWidth, type TextStyle } from "../pieces/text";

export { inColumn, inRow } from "../pieces/rows";

/** A line of text, shortened to fit. */
export function textLine(text: string, style: TextStyle, room = Infinity, height = 17): Piece {
  const shown = ellipsize(text, room - 4, style);
  const width = textWidth(shown, style) + 4;
  return sized(width, height, [label(shown, 2, height / 2, style)]);
}
