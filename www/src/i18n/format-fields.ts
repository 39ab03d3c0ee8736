// Formats the fields of frames: rounds, zxids, error codes and paths.
import { ERROR_NAMES, type Zxid } from "../engine/types";
import { formatZxid } from "./format";

type Fields = { readonly [field: string]: unknown };

function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function textOf(value: unknown): string {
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

const ERRORS = new Map(ERROR_NAMES);

export function errorName(code: number): string {
  return ERRORS.get(code) ?? String(code);
}

/** Of a longer path, a text shows this many characters of its start and of its end. */
const PATH_END_LENGTH = 40;

/** Reads a path, and abbreviates it if it is long, or has the unique prefix of a recipe's znode. */
export function shortPath(value: unknown): string {
  const path = textOf(value).replace(/\/_c_[0-9a-f]{16}-/, "/…");
  const characters = [...path];
  if (characters.length <= 2 * PATH_END_LENGTH) return path;
  characters.splice(PATH_END_LENGTH, characters.length - 2 * PATH_END_LENGTH, "…");
  return characters.join("");
}

/** Keeps the first `length` characters of a longer text, and adds an ellipsis. */
export function shorten(text: string, length: number): string {
  const characters = [...text];
  return characters.length > length ? `${characters.slice(0, length).join("")}…` : text;
}
