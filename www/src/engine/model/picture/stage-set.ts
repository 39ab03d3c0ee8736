// What a story's stage keeps room for on all of its screens, so that only the run moves anything.
import type { Host, LinkDirection, Sid } from "../../types";

export type StageSet = {
  /** The clients that any screen draws, each with the server that it stands near. */
  clients: readonly { host: Host; home: Sid | undefined }[];
  /** The blocked links of each screen that has any. */
  partitions: readonly LinkDirection[][];
  hasLogs: boolean;
  hasVotes: boolean;
  /** The log entries that keep their rows, in the form of `formatZxid`. */
  entries: readonly string[];
};
