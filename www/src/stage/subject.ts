import type { Host, Sid } from "../engine/types";
import { formatZxid } from "../i18n/format";
import type { Name } from "../i18n/parts";
import type { Focus } from "./focus";

export const EVIDENCE_KINDS = [
  "tally",
  "comparison",
  "election",
  "deadline",
  "rule",
  "calls",
  "timeouts",
  "none",
] as const;

/**
 * The evidence that a text asks for. `election` is how a server decided its last election. `calls`
 * is what the clients have sent and received, and `timeouts` adds their session timeouts to that.
 */
export type ChosenEvidence = {
  kind: (typeof EVIDENCE_KINDS)[number];
  /** The server whose evidence it is. Null accepts any. */
  server: Sid | null;
  /** The step at which it was decided. By default, the latest. */
  position?: number;
};

/** What a text beside a picture names. Every view draws it, in view and legible. */
export type Subject = {
  hosts: ReadonlySet<Host>;
  /** Log entries, in the form of `formatZxid`. */
  zxids: readonly string[];
  paths: readonly string[];
  /** What the text's author emphasizes. The names above dim and frame nothing. */
  focus?: Focus | undefined;
  evidence?: ChosenEvidence | null;
  /** The messages and concepts that a story's text uses. A view leaves out the others. */
  terms?: readonly string[] | undefined;
};

/** Without a list of terms, a picture shows everything. */
export const usesTerm = ({ terms }: Pick<Subject, "terms">, term: string): boolean =>
  terms?.includes(term) ?? true;

export const NO_SUBJECT: Subject = { hosts: new Set(), zxids: [], paths: [] };

export function subjectOf(names: readonly Name[]): Subject {
  const zxids = names.filter((name) => name.is === "zxid").map(({ zxid }) => formatZxid(zxid));
  const paths = names.filter((name) => name.is === "path").map(({ path }) => path);
  return {
    hosts: new Set(names.filter((name) => name.is === "host").map(({ host }) => host)),
    zxids: [...new Set(zxids)],
    paths: [...new Set(paths)],
  };
}

/** Adds a focus to what a text names, because whatever it emphasizes must be in view too. */
export function withFocusInView(named: Subject, focus: Focus | undefined): Subject {
  if (!focus) return named;
  return {
    hosts: new Set([...focus.hosts, ...focus.links.flat(), ...named.hosts]),
    zxids: [...new Set([...focus.zxids, ...named.zxids])],
    paths: [...new Set([...focus.paths, ...named.paths])],
    focus,
  };
}
