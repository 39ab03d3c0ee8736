// Words the lines of a transcript.
import type { LineKind, Narration } from "../../engine/types";
import { type BranchRecord, messagesOf } from "../../engine/model/record/branch-record";
import type { Line } from "../../engine/model/record/lines";
import { foldedSentences, type Scene } from "../../i18n/caption";
import { joinSentenceParts, type Part } from "../../i18n/parts";
import { currentLanguage } from "../../i18n/t.svelte";

export type Row = {
  key: string;
  kind: LineKind | "rest";
  /** The state at rest has no line that could be replayed. */
  line: Line | null;
  /** The last step that it is about. */
  position: number;
  at_us: number;
  parts: readonly Part[];
};

/** Returns the hosts and messages as they were at a step, so that its text never changes. */
export function sceneAt(record: BranchRecord, position: number): Scene {
  const frame = record.frame(position);
  // Only an action names a message that is still in flight, and there can be thousands of those.
  const inFlight = frame?.action ? record.around(position).map(({ flight }) => flight) : [];
  return {
    servers: record.sids.flatMap((sid) => record.server(sid, position) ?? []),
    clients: record.clientHosts.flatMap((host) => record.client(host, position) ?? []),
    flights: [...messagesOf(frame?.narration ?? []), ...inFlight].map((flight) => ({
      flight,
      progress: 0,
      held: false,
      cut: false,
      lost: false,
    })),
  };
}

const worded = new WeakMap<readonly Narration[], { language: string; parts: readonly Part[] }>();

function partsOf(
  record: BranchRecord,
  position: number,
  items: readonly Narration[],
): readonly Part[] {
  const language = currentLanguage();
  const known = worded.get(items);
  if (known?.language === language) return known.parts;
  const sentences = foldedSentences(sceneAt(record, position), items);
  const parts = joinSentenceParts(sentences.map((sentence) => sentence.parts));
  worded.set(items, { language, parts });
  return parts;
}

/** `told` chooses the sentences of a line. The states at rest are then left out. */
export function rowsOf(
  record: BranchRecord,
  lines: readonly Line[],
  told?: (line: Line) => readonly Narration[],
): Row[] {
  return lines.flatMap((line): Row[] => {
    const { kind, since, position, rested } = line;
    const at_us = record.timeAt(line.at);
    const parts = partsOf(record, position, told?.(line) ?? line.sentences);
    const row: Row = { key: String(since), kind, line, position, at_us, parts };
    if (!rested || told) return parts.length > 0 ? [row] : [];

    const before = partsOf(record, position, rested);
    return [
      {
        key: `before ${since}`,
        kind: "rest",
        line: null,
        position: since - 1,
        at_us,
        parts: before,
      },
      row,
    ];
  });
}

/** The last row, with the state at a position. A Paxos run has none. */
export function restRow(record: BranchRecord, position: number): Row[] {
  const situation = record.situation(position);
  if (!situation) return [];
  const parts = partsOf(record, position, situation.at_rest);
  return [
    { key: "rest", kind: "rest", line: null, position, at_us: record.timeAt(position), parts },
  ];
}
