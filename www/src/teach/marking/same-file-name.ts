// Keeps the lists of two classes apart, although their files have the same name.
import { groupBy } from "../../engine/model/group-by";
import { findSources, type Person } from "./class-sources";
import type { Row } from "./find-codes-in-rows";
import { idKey, nameKey } from "./names-and-ids";
import { areTwoClasses } from "./roll-numbers";

const studentsIn = (rows: readonly Row[]): Person[] =>
  findSources(rows).flatMap(({ is, people }) => (is === "table" ? people : []));

const keyOf = ({ id, name }: Person): string => idKey(id) || nameKey(name);

function isOtherClass(earlier: readonly Row[] | undefined, added: readonly Row[]): boolean {
  const listed = earlier ? studentsIn(earlier) : [];
  if (listed.length === 0) return false;

  const students = studentsIn(added);
  const keys = new Set(listed.map(keyOf));
  return !students.some((one) => keys.has(keyOf(one))) || areTwoClasses(listed, students);
}

/** Numbers each added file that would otherwise replace the table of another class. */
export function withDistinctNames(rows: readonly Row[], added: readonly Row[]): Row[] {
  const earlier = groupBy(rows, ({ file }) => file);
  return [...groupBy(added, ({ file }) => file)].flatMap(([name, own]) => {
    let file = name;
    for (let number = 2; isOtherClass(earlier.get(file), own); number += 1)
      file = name.replace(/(\.\w+)?$/, ` (${number})$1`);
    return own.map((row) => ({ ...row, file }));
  });
}
