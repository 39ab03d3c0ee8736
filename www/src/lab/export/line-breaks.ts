// Line breaking for exported images, because SVG does not wrap text.

/** A word or one Chinese character, with the punctuation that must stay on its line. */
const UNBREAKABLE =
  /[（“]*(?:\p{sc=Han}|[^\s\p{sc=Han}，。；：、！？（）“”]+)[，。；：、！？）”]*\s*|./gsu;
/** A character with its accents. */
const CHARACTER = /.\p{M}*/gsu;

type WidthOf = (text: string) => number;

/** Breaks text into lines of at most `width`. A longer word is broken between its characters. */
export function wrapText(text: string, width: number, widthOf: WidthOf): string[] {
  const parts = [...text.matchAll(UNBREAKABLE)].flatMap(([word]) =>
    widthOf(word.trimEnd()) > width ? (word.match(CHARACTER) ?? []) : [word],
  );
  const lines: string[] = [];
  let line = "";
  for (const part of parts) {
    if (line && widthOf((line + part).trimEnd()) > width) {
      lines.push(line.trimEnd());
      line = "";
    }
    line += part;
  }
  return line.trim() ? [...lines, line.trimEnd()] : lines;
}
