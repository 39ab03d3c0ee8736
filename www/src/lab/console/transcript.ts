// Reads a client's console from the recorded steps.
import type { ConsoleEntry, Host } from "../../engine/types";
import type { BranchRecord } from "../../engine/model/record/branch-record";

export type Transcript = {
  entries: ConsoleEntry[];
  /** Null if the next command starts zkCli. */
  prompt: string | null;
  busy: boolean;
  /** The number of commands that the client has received and not started. */
  queued: number;
};

/** Returns the state of a client's console after `position` steps. */
export function transcriptAt(
  record: BranchRecord | undefined,
  host: Host | undefined,
  position: number,
): Transcript {
  const changes = record?.consoles(position).filter((change) => change.host === host) ?? [];
  const { prompt = null, busy = false, queued = 0 } = changes.at(-1) ?? {};
  return { entries: changes.flatMap(({ printed }) => printed), prompt, busy, queued };
}

/** Returns an entry's text for display. Bidirectional controls in data must not reorder it. */
export function displayText({ kind, text }: Pick<ConsoleEntry, "kind" | "text">): string {
  const visible = text.replace(/[\u202a-\u202e\u2066-\u2069]/g, "\ufffd");
  return kind === "event" ? visible.trim().replace(/\n+/g, "\n") : visible;
}
