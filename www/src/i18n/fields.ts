// Reads the untyped fields of a trace event (docs/develop/formats.md, section 4).
import type { Host, TraceLine, Vote, Zxid } from "../core/types";
import { formatZxid } from "./format";

export type Fields = { readonly [field: string]: unknown };

export function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export function numberOf(value: unknown): number | null {
  return typeof value === "number" && Number.isFinite(value) ? value : null;
}

export function textOf(value: unknown): string {
  if (typeof value === "string") return value;
  return typeof value === "number" || typeof value === "boolean" ? String(value) : "";
}

/** Converts a 64-bit hex string, such as an election round, to decimal. */
export function decimalOf(value: unknown): string {
  return typeof value === "string" && /^0x[0-9a-f]+$/i.test(value)
    ? BigInt(value).toString()
    : textOf(value);
}

/** The epoch of zxid -1, which packets without a zxid carry. */
const NO_EPOCH = 0xffff_ffff;

/** Formats a zxid field, or returns null if it holds no zxid. */
export function zxidText(value: unknown): string | null {
  if (!isFields(value)) return null;
  const { epoch, counter } = value as Partial<Zxid>;
  if (typeof epoch !== "number" || typeof counter !== "number" || epoch === NO_EPOCH) return null;
  return formatZxid({ epoch, counter });
}

export function voteOf(value: unknown): Vote | null {
  return isFields(value) && isFields(value["zxid"]) ? (value as unknown as Vote) : null;
}

/** Reads a serialized Rust enum: `"Answered"` or `{ "Adopted": "Zxid" }`. */
export function variantOf(value: unknown): { name: string; payload: unknown } {
  if (typeof value === "string") return { name: value, payload: null };
  if (!isFields(value)) return { name: "", payload: null };
  const [entry] = Object.entries(value);
  return entry ? { name: entry[0], payload: entry[1] } : { name: "", payload: null };
}

const HOST = /^[sc]\d+$/;

/** Reads a host name or a server id. */
export function hostOf(value: unknown): Host | null {
  if (typeof value === "number") return value >= 0 ? `s${value}` : null;
  return typeof value === "string" && HOST.test(value) ? value : null;
}

/** Reads the fault of a `FaultInjected` event, which is its only non-standard field. */
export function faultOf(line: TraceLine): { fault: string; fields: Fields } {
  const known = new Set(["v", "seq", "at_us", "host", "event"]);
  for (const [key, value] of Object.entries(line)) {
    if (!known.has(key)) return { fault: key, fields: isFields(value) ? value : {} };
  }
  return { fault: "", fields: {} };
}

/** ZooKeeper's error names, by code. */
const ERRORS = new Map([
  [-1, "SYSTEMERROR"],
  [-2, "RUNTIMEINCONSISTENCY"],
  [-3, "DATAINCONSISTENCY"],
  [-4, "CONNECTIONLOSS"],
  [-5, "MARSHALLINGERROR"],
  [-6, "UNIMPLEMENTED"],
  [-7, "OPERATIONTIMEOUT"],
  [-8, "BADARGUMENTS"],
  [-12, "UNKNOWNSESSION"],
  [-101, "NONODE"],
  [-102, "NOAUTH"],
  [-103, "BADVERSION"],
  [-108, "NOCHILDRENFOREPHEMERALS"],
  [-110, "NODEEXISTS"],
  [-111, "NOTEMPTY"],
  [-112, "SESSIONEXPIRED"],
  [-114, "INVALIDACL"],
  [-115, "AUTHFAILED"],
  [-118, "SESSIONMOVED"],
  [-119, "NOTREADONLY"],
  [-121, "NOWATCHER"],
  [-125, "QUOTAEXCEEDED"],
  [-127, "THROTTLEDOP"],
]);

export function errorName(code: number): string {
  return ERRORS.get(code) ?? String(code);
}

/** Operation codes, by the name of the `OpCode` variant. */
const OPS = new Map([
  ["Error", -1],
  ["CreateSession", -10],
  ["CloseSession", -11],
  ["Create", 1],
  ["Delete", 2],
  ["Exists", 3],
  ["GetData", 4],
  ["SetData", 5],
  ["GetAcl", 6],
  ["SetAcl", 7],
  ["GetChildren", 8],
  ["Sync", 9],
  ["Ping", 11],
  ["GetChildren2", 12],
  ["Check", 13],
  ["Multi", 14],
  ["Create2", 15],
  ["SetWatches", 101],
]);

/** Returns the code of an operation that is given by code or by name. */
export function opOf(value: unknown): string {
  return typeof value === "number"
    ? String(value)
    : String(OPS.get(textOf(value)) ?? textOf(value));
}

/** Reads a path, and abbreviates the unique prefix that recipes give their znodes. */
export function shortPath(value: unknown): string {
  return textOf(value).replace(/\/_c_[0-9a-f]{16}-/, "/…");
}
