// Picks the parts of a text that show whether it was read in the right encoding.

const LINES_MAX = 2;
/** The characters that are shown before and after the first one that is not ASCII. */
const BEFORE_MAX = 20;
const AFTER_MAX = 20;

/** Cuts no word or number at its start, and marks each cut, so that an id never looks damaged. */
function excerptOf(line: string): string {
  const first = line.search(/\P{ASCII}/u);
  let start = Math.max(0, first - BEFORE_MAX);
  while (start > 0 && start < first && /\w/.test(line.charAt(start - 1))) start += 1;

  const before = (start > 0 ? "…" : "") + line.slice(start, first);
  const after = [...line.slice(first)];
  return before + after.slice(0, AFTER_MAX).join("") + (after.length > AFTER_MAX ? "…" : "");
}

export function sampleOf(text: string): string {
  const lines = text.split(/[\r\n]+/).filter((line) => /\P{ASCII}/u.test(line));
  return lines.slice(0, LINES_MAX).map(excerptOf).join("\n");
}
