// Formats measurements and their budgets as a Markdown table.

/** A row without `most` has no budget. */
export type Row = { measure: string; figure: number; unit: string; most?: number };

export const quantile = (values: readonly number[], share: number): number =>
  [...values].sort((a, b) => a - b)[Math.ceil(share * values.length) - 1] ?? NaN;

function cells({ measure, figure, unit, most }: Row): string[] {
  const text = (value: number): string =>
    `${value.toLocaleString("en", { maximumSignificantDigits: 3 })} ${unit}`.trim();
  if (most !== undefined)
    return [measure, text(figure), `≤ ${text(most)}`, figure <= most ? "yes" : "NO"];
  return [measure, text(figure), "", ""];
}

export function table(rows: readonly Row[]): string {
  const lines = [
    ["Measure", "Figure", "Budget", "Holds"],
    ["---", "---", "---", "---"],
    ...rows.map(cells),
  ];
  const width = (column: number): number =>
    Math.max(...lines.map((line) => line[column]?.length ?? 0));
  return lines
    .map((line) => `| ${line.map((cell, column) => cell.padEnd(width(column))).join(" | ")} |\n`)
    .join("");
}
