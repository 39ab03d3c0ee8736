// Finds the damage and the layouts that keep a table from naming each student.
import { groupBy } from "../../engine/model/group-by";
import { t } from "../../i18n/t.svelte";
import type { Row } from "./find-codes-in-rows";
import { placeOf } from "./row-statuses";
import { hasSeveralStudents, isHeading } from "./table-columns";

/** A spreadsheet saves a long number as `2.02301E+11`, which many students then share. */
export const isRounded = (cell: string): boolean => /^\d([.,]\d+)?E\+\d+$/i.test(cell);

/** Returns a sentence for each kind of defect in each file. */
export function describeDefects(rows: readonly Row[]): string[] {
  return [...groupBy(rows, ({ file }) => file).values()].flatMap((own) => {
    const rounded = own.find(({ cells }) => cells.some(isRounded));
    const crowded = own.find((row) => isHeading(row) && hasSeveralStudents(row));
    return [
      ...(rounded ? [t("rows.rounded", { place: placeOf(rounded) })] : []),
      ...(crowded ? [t("rows.sideBySide", { place: placeOf(crowded) })] : []),
    ];
  });
}
