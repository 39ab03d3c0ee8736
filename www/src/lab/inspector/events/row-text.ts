// The text of the steps in the Events tab.
import { captionFor, sentencesFor } from "../../../i18n/caption";
import { currentLanguage } from "../../../i18n/t.svelte";
import type { BranchRecord, NarratedStep } from "../../../engine/model/record/branch-record";
import { sceneAt } from "../../transcript/rows";

export type EventRow = {
  position: number;
  at_us: number;
  /** All of the step's sentences, in order. */
  text: string;
  /** The sentences other than the caption. */
  rest: string;
};

const cache = new WeakMap<NarratedStep, { language: string; row: EventRow }>();

export function eventRow(record: BranchRecord, step: NarratedStep): EventRow {
  const language = currentLanguage();
  const cached = cache.get(step);
  if (cached?.language === language) return cached.row;

  const { position, at_us, narration: items } = step;
  const scene = sceneAt(record, position);
  const all = sentencesFor(scene, items).map(({ text }) => text);
  const caption = items.length > 1 ? captionFor(scene, items).text : all[0];
  const rest = all.filter((text) => text !== caption).join(" ");
  const row = { position, at_us, text: all.join(" "), rest };
  cache.set(step, { language, row });
  return row;
}
