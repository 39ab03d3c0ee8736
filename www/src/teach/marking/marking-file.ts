// The file that continues the marking on another computer (docs/reference/formats.md, section 6).
import * as v from "valibot";

import { collectAssigned, restoreAssigned } from "../playlist/assigned";
import { assignedIds, keepAsDraft } from "../playlist/drafts";
import { encodeHandIn } from "../playlist/hand-in-code";
import { type Assigned, encodePlaylist, idOf, parseAssigned } from "../playlist/playlist-format";
import { encodeSheet } from "./answer-code";
import { type Assignment, TABLE_PREFIX } from "./assignments";
import type { Ledger } from "./class-ledger";
import { type Decision, listDecisions, mergeDecisions } from "./decisions";
import { DELIMITERS, FAILURES, type Finding, type Row, rowsOf } from "./find-codes-in-rows";
import { OWNER_PREFIX } from "./reassignments";

export type SavedMarking = { assigned: Assigned; decisions: Decision[]; rows: Row[] };

/** Each finding is its code or link, or the name of its failure. */
type SavedRow = Omit<Row, "findings"> & { findings: string[] };

const FORMAT = "zablab-marking";
const VERSION = 2;
const START = new RegExp(`^\\s*\\{\\s*"format"\\s*:\\s*"${FORMAT}"`);

const StoredMarking = v.object({
  assigned: v.unknown(),
  decisions: v.array(
    v.object({
      name: v.string(),
      value: v.nullable(v.string()),
      time: v.pipe(v.number(), v.safeInteger()),
    }),
  ),
  rows: v.array(
    v.object({
      file: v.string(),
      line: v.nullable(v.number()),
      label: v.string(),
      delimiter: v.picklist(["", ...DELIMITERS]),
      cells: v.array(v.string()),
      findings: v.array(v.string()),
      text: v.exactOptional(v.string()),
    }),
  ),
});
const NewerMarking = v.object({ version: v.pipe(v.number(), v.gtValue(VERSION)) });

/** Includes only the decisions about these assignments and submissions. */
export function formatMarking(assignments: readonly Assignment[], ledger: Ledger): string {
  const assigned = collectAssigned(assignments.flat().map(({ playlist }) => playlist));
  const ids = assigned.versions.map(idOf);
  const names = new Set([
    ...ids.map((id) => TABLE_PREFIX + id),
    ...ledger.submissions.map(({ key }) => OWNER_PREFIX + key),
    ...ledger.submissions.map(({ releasedKey }) => OWNER_PREFIX + releasedKey),
  ]);
  const decisions = listDecisions().filter(
    ({ name }) => names.has(name) || ids.some((id) => name.startsWith(`${id}.`)),
  );
  const rows = ledger.entries.map(({ row }): SavedRow => ({
    ...row,
    findings: row.findings.map(formatFinding),
  }));
  return JSON.stringify({ format: FORMAT, version: VERSION, assigned, decisions, rows });
}

export const isMarkingFile = (text: string): boolean => START.test(text);

export function parseMarking(text: string): SavedMarking | "damaged" | "newer" {
  const { output: fields } = v.safeParse(v.pipe(v.string(), v.parseJson()), text);
  if (v.is(NewerMarking, fields)) return "newer";
  if (!v.is(StoredMarking, fields)) return "damaged";
  const { decisions, rows } = fields;
  const assigned = parseAssigned(fields.assigned);
  if (!assigned) return "damaged";
  return {
    assigned,
    decisions,
    rows: rows.map((row) => ({ ...row, findings: row.findings.map(parseFinding) })),
  };
}

/** Stores everything but the rows in this browser. A homework that is new here can then be edited. */
export function restoreMarking({ assigned, decisions }: SavedMarking): void {
  const [homework] = assigned.versions;
  if (homework && !assignedIds().includes(idOf(homework))) keepAsDraft(homework);

  restoreAssigned(assigned);
  mergeDecisions(decisions);
}

function formatFinding(finding: Finding): string {
  if (finding.is === "hand-in") return encodeHandIn(finding.code);
  if (finding.is === "sheet") return encodeSheet(finding.code);
  if (finding.is === "playlist") return encodePlaylist(finding.playlist);
  return finding.is === "exercise" ? finding.link : finding.is;
}

function parseFinding(text: string): Finding {
  const failure = FAILURES.find((is) => is === text);
  if (failure) return { is: failure };
  return rowsOf(text)[0]?.findings[0] ?? { is: "damaged" };
}
