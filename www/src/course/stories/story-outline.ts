// What the build collects about the stories (tools/outline). The build imports this module.

/** The story that covers the whole protocol. */
export const TOUR = "zab-in-ten-minutes";

/** The rows of the gallery. A story joins one with `@row`. */
export const GALLERY_ROWS = [
  "crashes",
  "writes",
  "partitions",
  "returns",
  "elections",
  "clients",
  "locks",
  "disks",
  "outages",
  "paxos",
] as const;

export type StoryOutline = {
  rows: Record<(typeof GALLERY_ROWS)[number], string[]>;
  /** Textbook examples that repeat a story with other numbers, each with the story that replaces it. */
  merged: Record<string, string>;
};
