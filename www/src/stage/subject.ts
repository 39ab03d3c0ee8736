import type { Host } from "../engine/types";
import { formatZxid } from "../i18n/format";
import type { Name } from "../i18n/parts";

/** What a text beside a picture names. Every view draws it, in view and legible. */
export type Subject = {
  hosts: ReadonlySet<Host>;
  /** Log entries, in the form of `formatZxid`. */
  zxids: readonly string[];
  paths: readonly string[];
};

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
