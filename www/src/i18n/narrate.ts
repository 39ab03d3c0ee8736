// What is told of a step as sentences, and whom they speak of.
//
// The core says what happened and why, as codes with what they speak of; here they only become
// words. Nothing is worked out. Every beat of sim/src/reel/story and every event of core/src/trace.rs
// and sim/src/trace.rs has its sentence: those of events are in events/.
import type { NarrationArg, NarrationItem, Narration as Told, TraceLine, Zxid } from "../core/types";
import { PAXOS } from "./events/paxos";
import { REQUESTS } from "./events/request";
import { RUN } from "./events/run";
import { type Context, type Narration, Tale, type Teller, type Words } from "./events/tale";
import { ZAB } from "./events/zab";
import { zxidText } from "./fields";
import type { Args } from "./format";

export type { Context, Narration, Words };

const TELLERS: { readonly [event: string]: Teller } = { ...ZAB, ...PAXOS, ...REQUESTS, ...RUN };

/** The events that have a sentence. */
export const NARRATED: readonly string[] = Object.keys(TELLERS);

/** Whether it is a beat, and not an event that speaks for itself. */
export const isBeat = (told: Told): told is NarrationItem => !("event" in told);

/** Everything that is told of a step, one sentence after the other. */
export function narrateAll(told: readonly Told[], words: Words, context: Context = {}): Narration {
  const parts = told.map((one) => isBeat(one) ? narrateBeat(one, words, context) : narrate(one, words, context));
  // Several requests that end alike in one step are told once.
  const text = [...new Set(parts.map((part) => part.text))];
  return {
    text: text.length === 0 ? "" : text.reduce((first, then) => words.t("word.then", { first, then })),
    hosts: [...new Set(parts.flatMap((part) => part.hosts))],
    message: parts.find((part) => part.message !== null)?.message ?? null,
  };
}

/** The sentence of a beat. */
export function narrateBeat(beat: NarrationItem, words: Words, context: Context = {}): Narration {
  const tale = new Tale(words, context);
  const args: { [name: string]: Args[string] } = { host: tale.host(beat.host) };
  for (const [name, arg] of Object.entries(beat.args)) args[name] = argText(arg, tale);
  return { text: words.t(`beat.${beat.tells}`, args), hosts: tale.hosts, message: null };
}

function argText(arg: NarrationArg, tale: Tale): Args[string] {
  if ("hosts" in arg) return tale.hostList(arg.hosts);
  if ("itself" in arg) return tale.word("word.itself");
  // Before the first transaction there is none.
  if ("zxid" in arg) return isFirst(arg.zxid) ? tale.word("word.nothing") : zxidText(arg.zxid) ?? tale.word("word.nothing");
  if ("op" in arg) return [tale.op(arg.op.code), arg.op.path].filter(Boolean).join(" ");
  return "number" in arg ? String(arg.number) : arg.text;
}

const isFirst = ({ epoch, counter }: Zxid): boolean => epoch === 0 && counter === 0;

/** The sentence of an event. */
export function narrate(line: TraceLine, words: Words, context: Context = {}): Narration {
  const tale = new Tale(words, context);
  const host = line.host === undefined ? null : tale.host(line.host);
  const told = TELLERS[line.event]?.(line, tale) ?? null;
  const key = told && words.has(told.key) ? told.key : null;
  if (told === null || key === null) {
    const other = host === null ? "event.other.nowhere" : "event.other";
    const text = words.t(other, { host: host ?? "", event: line.event });
    return { text, hosts: tale.hosts, message: null };
  }
  const args: { [name: string]: Args[string] } = { host: host ?? "" };
  for (const [name, value] of Object.entries(told.args ?? {})) {
    args[name] = value ?? words.t("word.nothing", {});
  }
  return { text: words.t(key, args), hosts: tale.hosts, message: tale.message };
}
