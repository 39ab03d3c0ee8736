// Keeps a user's text on its line in an exported file, as `zablab-sim run --narrate` does.

/**
 * Characters that end a line, control a terminal, or reorder the text after them. Bidirectional
 * isolates stay, because `isolate` uses them to keep a right-to-left name in its place.
 */
const UNPRINTABLE = /[\p{Cc}\u200e\u200f\u2028-\u202e]/gu;
const SHORT_ESCAPES: Record<string, string> = { "\n": "\\n", "\r": "\\r", "\t": "\\t" };

/** Replaces such characters with escapes like `\n` and `\u{1b}`. */
export function printable(text: string): string {
  return text.replace(
    UNPRINTABLE,
    (char) => SHORT_ESCAPES[char] ?? `\\u{${char.charCodeAt(0).toString(16)}}`,
  );
}

/** For an author's paragraphs, whose line breaks are meant. */
export const printableLines = (text: string): string =>
  text.split(/\r?\n/).map(printable).join("\n");
