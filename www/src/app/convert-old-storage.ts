// Converts what earlier releases have stored in the browser, so that its readers know only today's
// shapes. Nothing records that this was done, because a saved HTML file of an earlier release can
// write old values again at any time.
import { KEYS } from "../course/lesson/progress-keys";
import {
  readStored,
  readText,
  storedText,
  writeConverted,
  writeText,
} from "../engine/model/storage/browser-storage";
import type { Row } from "../teach/marking/find-codes-in-rows";

/** The renamed lessons of lessons/old-ids.tsv, a table that the first view does not load. */
const RENAMED_LESSONS = new Map([
  ["bg-1", "finding-bugs"],
  ["el-1", "leader-election"],
  ["zb-3", "write-path"],
]);

/** Call it before anything reads the storage. It writes nothing unless it finds an old value. */
export function convertOldStorage(): void {
  renameLessons();
  movePreviousRun();
  moveFollowedRoute();
  addCellsToMarkingRows();
}

/** In these lists, a lesson's id is a word, or the part of a word before its first colon. */
function renameLessons(): void {
  for (const key of [KEYS.finished, KEYS.results, KEYS.position]) {
    const text = readText("browser", key) ?? "";
    const renamed = text.replace(
      /([^\s:]+)(\S*)/g,
      (_, id: string, rest: string) => (RENAMED_LESSONS.get(id) ?? id) + rest,
    );
    if (renamed !== text) writeConverted("browser", key, renamed);
  }
}

/** Release 3e6f5fc had another key for the previous run. */
function movePreviousRun(): void {
  const oldKey = "zablab.left";
  const key = "zablab.previousRun";
  const link = readText("tab", oldKey);
  if (link === null || readText("tab", key) !== null) return;

  if (writeConverted("tab", key, link)) writeText("tab", oldKey, null);
}

/** Release 0.5.0 stored no stage, but each tab had the route that it followed. */
function moveFollowedRoute(): void {
  const oldKey = "zablab.route";
  const route = readStored<string>("tab", oldKey, (name) => name === "hour" || name === "election");
  if (route === undefined || readText("browser", KEYS.stage)) return;

  if (writeConverted("browser", KEYS.stage, route)) writeText("tab", oldKey, null);
}

/** Release 23c4f9b2 kept only the label of a table's row. */
type RowWithoutCells = Omit<Row, "delimiter" | "cells"> & { isNamed: boolean };

function addCellsToMarkingRows(): void {
  const key = "zablab.codes.files";
  const rows = readStored<(Row | RowWithoutCells)[]>("tab", key, (rows) =>
    rows.every(({ label }) => typeof label === "string"),
  );
  if (rows === undefined || rows.every((row) => "cells" in row)) return;

  writeConverted("tab", key, storedText(rows.map(withCells)));
}

function withCells(row: Row | RowWithoutCells): Row {
  if ("cells" in row) return row;
  const { isNamed, ...rest } = row;
  if (row.line === null) return { ...rest, delimiter: "", cells: [] };
  return { ...rest, delimiter: isNamed ? "," : "", cells: row.label.split(" · ") };
}
