// Marks pasted codes as the marking page does, for students who all have the same variants.
import { ledgerOf } from "../../src/teach/marking/class-ledger";
import { membersOf } from "../../src/teach/marking/class-members";
import type { Cell } from "../../src/ui/csv-encoding";
import { rowsOf } from "../../src/teach/marking/find-codes-in-rows";
import { reportOf } from "../../src/teach/marking/marks-csv";
import { markStudent } from "../../src/teach/marking/student-marks";
import { resultOf } from "../../src/teach/marking/student-results";
import { Gradebook } from "../../src/teach/marking/gradebook";
import { idOf, type Playlist } from "../../src/teach/playlist/playlist-format";
import type { Variant } from "../../src/teach/playlist/variant-solver";

export function reportOfText(
  text: string,
  playlist: Playlist,
  variants: readonly (Variant | null)[],
  file = "",
): Cell[][] {
  const members = membersOf(ledgerOf(rowsOf(text, file)), [idOf(playlist)]);
  const results = members.map((member) => {
    const marked = member.code && markStudent(member.code, variants);
    return resultOf({ member, marked, others: [] }, new Gradebook(playlist), undefined);
  });
  return reportOf(results);
}
