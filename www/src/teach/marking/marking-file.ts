// The file that continues the marking on another computer (docs/reference/formats.md, section 6).
import { collectAssigned, restoreAssigned } from "../playlist/assigned";
import { assignedIds, keepAsDraft } from "../playlist/drafts";
import { encodeHandIn } from "../playlist/hand-in-code";
import {
  type Assigned,
  encodePlaylist,
  idOf,
  isListOf,
  isString,
  parseAssigned,
} from "../playlist/playlist-format";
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
const VERSION = 1;
const START = new RegExp(`^\\s*\\{\\s*"format"\\s*:\\s*"${FORMAT}"`);

/** Includes only the decisions about these assignments and submissions. */
export function formatMarking(assignments: readonly Assignment[], ledger: Ledger): string {
  const assigned = collectAssigned(assignments.flat().map(({ playlist }) => playlist));
  const ids = assigned.versions.map(idOf);
  const names = new Set([
    ...ids.map((id) => TABLE_PREFIX + id),
    ...ledger.submissions.map(({ key }) => OWNER_PREFIX + key),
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
  let fields: Record<string, unknown>;
  try {
    fields = JSON.parse(text) as typeof fields;
  } catch {
    return "damaged";
  }

  const { version, decisions, rows } = fields;
  if (typeof version === "number" && version > VERSION) return "newer";
  const assigned = parseAssigned(fields["assigned"]);
  if (!assigned || !isListOf(decisions, isDecision) || !isListOf(rows, isSavedRow))
    return "damaged";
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

function isDecision(decision: unknown): decision is Decision {
  const { name, value, time } = Object(decision) as Record<string, unknown>;
  return isString(name) && (value === null || isString(value)) && Number.isSafeInteger(time);
}

function isSavedRow(row: unknown): row is SavedRow {
  const fields = Object(row) as Record<string, unknown>;
  const { file, line, label, delimiter, cells, findings, text = "" } = fields;
  return (
    [file, label, text].every(isString) &&
    ["", ...DELIMITERS].some((one) => one === delimiter) &&
    (line === null || typeof line === "number") &&
    isListOf(cells, isString) &&
    isListOf(findings, isString)
  );
}
