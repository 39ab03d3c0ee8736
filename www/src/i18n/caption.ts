// The text of a step: one caption for the stage, and one sentence per item for the Events tab.
import type { Host, MessageFrame, Narration } from "../engine/types";
import { groupBy } from "../engine/model/group-by";
import { called } from "../engine/model/hosts";
import type { Picture } from "../engine/model/picture/picture";
import { messagesOf } from "../engine/model/record/branch-record";
import { captionItem } from "./caption-priority";
import { type Context, hostList, narrate, type Sentence } from "./narrate";
import { joinSentenceParts, textOf } from "./parts";
import { captionPauseMs, phaseMs } from "./reading-time";
import { tParts } from "./t.svelte";

export type { Sentence };

/** The part of a picture that gives hosts, sessions and messages their names. */
export type Scene = Pick<Picture, "servers" | "clients" | "flights">;

/** Of more simultaneous events than this, the caption names the last ones. */
const SENTENCES_MAX = 6;

const EMPTY: Sentence = { parts: [], text: "", hosts: [], message: null };

/** Returns the caption at the cursor: the summary, or else that of the last narrated step. */
export function captionOf(picture: Picture): Sentence {
  if (!picture.summary?.length) return captionFor(picture, picture.moment?.narration ?? []);
  const all = foldedSentences(picture, picture.summary);
  const shown = withoutDuplicates(all).map(({ parts }) => parts);
  const omitted = shown.splice(0, Math.max(0, shown.length - SENTENCES_MAX));
  if (omitted.length > 0) shown.push(tParts("caption.more", { count: omitted.length }));
  const parts = joinSentenceParts(shown);
  return { parts, text: textOf(parts), hosts: all.at(-1)?.hosts ?? [], message: null };
}

/** Returns the sentences of some items. One that applies to several hosts is said only once. */
export function foldedSentences(scene: Scene, items: readonly Narration[]): Sentence[] {
  const context = contextOf(scene, items);
  const groups = groupBy(items, ({ key, args }) => JSON.stringify([key, args]));
  return [...groups.values()].map((alike) => narrateAlike(alike, context));
}

/** Narrates items that differ only in their host, as one sentence and a list of the other hosts. */
function narrateAlike([first, ...rest]: readonly Narration[], context: Context): Sentence {
  if (!first) return EMPTY;
  const sentence = narrate(first, context);
  const others = rest.filter((item) => narrate(item, context).text !== sentence.text);
  const hosts = [...new Set(others.flatMap(({ host }) => host ?? []))];
  if (hosts.length === 0) return sentence;
  const likewise = tParts("caption.likewise", { hosts: hostList(hosts, context) });
  const parts = joinSentenceParts([sentence.parts, likewise]);
  return { ...sentence, parts, text: textOf(parts), hosts: [...sentence.hosts, ...hosts] };
}

/** Returns the items that the caption at the cursor consists of. */
export function captionItems({ summary, moment }: Picture): readonly Narration[] {
  if (summary?.length) return summary;
  const item = captionItem(moment?.narration ?? []);
  return item ? [item] : [];
}

export const joinSentences = (sentences: readonly string[]): string =>
  textOf(joinSentenceParts(sentences.filter(Boolean).map((sentence) => [sentence])));

/** Returns the caption of any step: the sentence of its most important item. */
export function captionFor(scene: Scene, items: readonly Narration[]): Sentence {
  const item = captionItem(items);
  return item ? narrate(item, contextOf(scene, items)) : EMPTY;
}

/** Returns the sentences of all items of a step, in order and without duplicates. */
export function sentencesFor(scene: Scene, items: readonly Narration[]): Sentence[] {
  const context = contextOf(scene, items);
  return withoutDuplicates(items.map((item) => narrate(item, context)));
}

function withoutDuplicates(sentences: readonly Sentence[]): Sentence[] {
  return [...new Map(sentences.map((sentence) => [sentence.text, sentence])).values()];
}

/** Returns how long playback at 1× waits for the caption to be read, in milliseconds. */
export function readingTime(picture: Picture): number {
  if (picture.summary) return phaseMs(captionOf(picture).text);
  const item = captionItem(picture.moment?.narration ?? []);
  return item ? captionPauseMs(captionOf(picture).text, item.importance) : 0;
}

export function contextOf(
  { servers, clients, flights }: Scene,
  items: readonly Narration[],
): Context {
  return {
    name: (host: Host): string =>
      clients.find((client) => client.host === host)?.name.toUpperCase() ?? called(host, servers),
    sessionOwner: (session: string): Host | undefined =>
      clients.find((client) => client.session === session)?.host,
    message: (id: string): MessageFrame | undefined =>
      messagesOf(items).find((message) => message.id === id) ??
      flights.find(({ flight }) => flight.id === id)?.flight,
  };
}
