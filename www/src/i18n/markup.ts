// The inline Markdown of an author's text: code, bold terms and links.
import type { Part, RichPart } from "./parts";

/** The capture group makes `split` keep the matches, at the odd indexes. */
const MARKUP = /(`[^`]+`|\*\*.+?\*\*|\[[^\]]+\]\(\w+:[^)\s]+\))/;

/** `split` divides the text between the marks. By default, it has no names. */
export function parseMarkup<Piece = Part>(
  text: string,
  split: (text: string) => (Piece | string)[] = (plain) => [plain],
): RichPart<Piece | string>[] {
  return text.split(MARKUP).flatMap((piece, index): RichPart<Piece | string>[] => {
    if (index % 2 === 0) return piece === "" ? [] : split(piece);
    if (piece.startsWith("`")) return [{ is: "code", parts: split(piece.slice(1, -1)) }];
    if (piece.startsWith("**")) {
      return [{ is: "strong", parts: parseMarkup(piece.slice(2, -2), split) }];
    }

    const middle = piece.indexOf("](");
    const parts = parseMarkup(piece.slice(1, middle), split);
    return [{ is: "link", target: piece.slice(middle + 2, -1), parts }];
  });
}
