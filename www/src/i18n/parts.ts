// A text as a list of parts, in which a run's hosts, zxids, epochs and paths are typed.
import { sidOf } from "../engine/model/hosts";
import type { Host, Zxid } from "../engine/types";

/** `text` is how the name is written. */
export type Name = { text: string } & (
  | { is: "host"; host: Host }
  | { is: "zxid"; zxid: Zxid }
  | { is: "epoch"; epoch: number }
  | { is: "path"; path: string }
  | { is: "value"; value: string }
);

/** A string is plain text, whatever it looks like. */
export type Part = string | Name;

/** An author's text also has code, bold terms and links. A link's target is like `term:zxid`. */
export type RichPart<Piece = Part> =
  | Piece
  | { is: "code"; parts: readonly RichPart<Piece>[] }
  | { is: "strong"; parts: readonly RichPart<Piece>[] }
  | { is: "link"; target: string; parts: readonly RichPart<Piece>[] };

const partText = (part: Part): string => (typeof part === "string" ? part : part.text);

export const textOf = (parts: readonly Part[]): string => parts.map(partText).join("");

export const isName = (part: Part): part is Name => typeof part !== "string";

export function namesIn(parts: readonly RichPart[]): Name[] {
  return parts.flatMap((part) => {
    if (typeof part === "string") return [];
    return "parts" in part ? namesIn(part.parts) : part;
  });
}

/** The usual names of clients. Any other one is the user's own word. */
const NUMBERED_CLIENT = /^C\d+$/;

/** Whether a name is bold in a sentence. */
export function isEmphasized(name: Name): boolean {
  if (name.is === "host") return sidOf(name.host) !== null || NUMBERED_CLIENT.test(name.text);
  return name.is === "zxid";
}

export const joinParts = (texts: readonly (readonly Part[])[], separator: string): Part[] =>
  texts.flatMap((parts, index) => (index === 0 ? parts : [separator, ...parts]));

/** Removes the spaces that an empty argument leaves at either end of a message. */
export function trimParts(parts: readonly Part[]): Part[] {
  const filled = parts.filter((part) => part !== "");
  return filled.map((part, index) => {
    if (typeof part !== "string") return part;
    const rest = index === 0 ? part.trimStart() : part;
    return index === filled.length - 1 ? rest.trimEnd() : rest;
  });
}

/** Chinese has no space between sentences. */
export function joinSentenceParts(sentences: readonly (readonly Part[])[]): Part[] {
  const joined: Part[] = [];
  for (const sentence of sentences) {
    if (sentence.length === 0) continue;
    const last = joined.at(-1);
    if (last !== undefined && !partText(last).endsWith("。")) joined.push(" ");
    joined.push(...sentence);
  }
  return joined;
}

/** Removes the full stop with which the message of a sentence ends. */
export function withoutFullStop(parts: readonly Part[]): readonly Part[] {
  const last = parts.at(-1);
  if (typeof last !== "string") return parts;
  return [...parts.slice(0, -1), last.replace(/[.。]$/, "")];
}
