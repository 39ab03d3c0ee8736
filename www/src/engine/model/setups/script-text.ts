// Lexical rules of the script format (docs/reference/scripts.md).

/** The maximum number of characters in a script line. */
export const SCRIPT_LINE_MAX = 1000;

const ESCAPES: Record<string, string> = { '"': '\\"', "\\": "\\\\", "\n": "\\n", "\t": "\\t" };

/** Returns a string literal. Control characters without an escape sequence become spaces. */
export function quoted(text: string): string {
  const escaped = text.replaceAll(
    /["\\\p{Cc}\p{Cs}\u2028\u2029]/gu,
    (char) => ESCAPES[char] ?? " ",
  );
  return `"${escaped}"`;
}

/** With the default of 10 s, which equals syncLimit, each partition of a leader would expire sessions. */
export const LASTING_SESSION = "timeout 40s";
