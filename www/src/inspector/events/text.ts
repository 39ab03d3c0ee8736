// The text of the rows in the Events tab.
import type { Narration } from "../../core/types";
import { captionFor, type Scene, sentencesFor } from "../../i18n/caption";
import { currentLanguage } from "../../i18n/t.svelte";
import type { BranchRecord, Moment } from "../../model/record";

export type EventRow = {
  position: number;
  at_us: number;
  /** The step's caption. */
  headline: string;
  /** The step's other sentences. */
  details: string[];
  /** All sentences, for recognizing repeats. */
  text: string;
};

type Sentences = Omit<EventRow, "position" | "at_us">;

const cache = new WeakMap<Moment, { language: string; sentences: Sentences }>();

export function eventRow(record: BranchRecord, moment: Moment): EventRow {
  const { position, at_us, told } = moment;
  const language = currentLanguage();
  let cached = cache.get(moment);
  if (cached?.language !== language) {
    cached = { language, sentences: describe(sceneAt(record, position), told) };
    cache.set(moment, cached);
  }
  return { position, at_us, ...cached.sentences };
}

function describe(scene: Scene, items: readonly Narration[]): Sentences {
  const headline = captionFor(scene, items).text;
  const all = items.length > 1 ? sentencesFor(scene, items).map(({ text }) => text) : [headline];
  return {
    headline,
    details: all.filter((text) => text && text !== headline),
    text: all.join(" "),
  };
}

/** Returns the hosts and messages as they were at the step, so that its text never changes. */
function sceneAt(record: BranchRecord, position: number): Scene {
  return {
    servers: record.sids.flatMap((sid) => record.server(sid, position) ?? []),
    clients: record.clientHosts.flatMap((host) => record.client(host, position) ?? []),
    flights: record
      .around(position)
      .map(({ flight }) => ({ flight, progress: 0, held: false, cut: false, lost: false })),
  };
}
