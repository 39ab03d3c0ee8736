// The text of the rows in the Events tab.
import type { Narration } from "../../../engine/types";
import { captionFor, type Scene, sentencesFor } from "../../../i18n/caption";
import { captionItem, Importance } from "../../../i18n/caption-priority";
import { currentLanguage } from "../../../i18n/t.svelte";
import {
  type BranchRecord,
  messagesOf,
  type NarratedStep,
} from "../../../engine/model/record/branch-record";

export type EventRow = {
  position: number;
  at_us: number;
  /** The step's caption, with any other sentence about a decision or a fault. */
  brief: string;
  /** All of the step's sentences, in order. */
  full: string;
  /** The sentences other than the caption. */
  rest: string;
};

/**
 * True for a step that changes little, such as a vote that is kept. A client's connection is listed
 * because its disconnection is.
 */
export const isRoutine = ({ narration }: NarratedStep): boolean =>
  narration.every((item) => item.importance < Importance.Normal && item.key !== "client.connected");

const cache = new WeakMap<NarratedStep, { language: string; row: EventRow }>();

export function eventRow(record: BranchRecord, step: NarratedStep): EventRow {
  const language = currentLanguage();
  const cached = cache.get(step);
  if (cached?.language === language) return cached.row;

  const { position, at_us, narration: items } = step;
  const scene = sceneAt(record, step);
  const caption = captionItem(items);
  const textOf = (items: readonly Narration[]): string[] =>
    sentencesFor(scene, items).map(({ text }) => text);
  const all = textOf(items);
  const captionText = items.length > 1 ? captionFor(scene, items).text : all[0];
  const major = items.filter((item) => item === caption || item.importance >= Importance.Major);
  const row = {
    position,
    at_us,
    brief: (major.length === items.length ? all : textOf(major)).join(" "),
    full: all.join(" "),
    rest: all.filter((text) => text !== captionText).join(" "),
  };
  cache.set(step, { language, row });
  return row;
}

/** Returns the hosts and messages as they were at the step, so that its text never changes. */
function sceneAt(record: BranchRecord, { position, narration: items }: NarratedStep): Scene {
  // Only an action names a message that is still in flight, and there can be thousands of those.
  const inFlight = record.frame(position)?.action
    ? record.around(position).map(({ flight }) => flight)
    : [];
  return {
    servers: record.sids.flatMap((sid) => record.server(sid, position) ?? []),
    clients: record.clientHosts.flatMap((host) => record.client(host, position) ?? []),
    flights: [...messagesOf(items), ...inFlight].map((flight) => ({
      flight,
      progress: 0,
      held: false,
      cut: false,
      lost: false,
    })),
  };
}
