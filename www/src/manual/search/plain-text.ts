// Removes the markup from a text that the search quotes.

export const plainText = (markdown: string): string =>
  markdown
    .replace(/^(```.*|\|[\s|:-]+\|)$/gm, "")
    .replace(/\[([^\]]+)\]\([^)]+\)/g, "$1")
    .replace(/^\* |\*\*|`|^\| (\| )?| \|$/gm, "")
    .replaceAll(" | ", " · ")
    .replace(/\s*\n\s*/g, "\n")
    .replace(/([。？！：；，]) /g, "$1")
    .trim();
