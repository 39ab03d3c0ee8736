import type { Host } from "../engine/types";

/** What a text beside a picture names. Every view draws it, in view and legible. */
export type Subject = {
  hosts: ReadonlySet<Host>;
  /** Log entries, in the form of `formatZxid`. */
  zxids: readonly string[];
  paths: readonly string[];
};

export const NO_SUBJECT: Subject = { hosts: new Set(), zxids: [], paths: [] };
