// One sentence while it is made: where its words come from, what is known besides the event, and whom it names. Not here:
// which event has which sentence (the files beside this one).
import type { MessageFrame, Host, TraceLine } from "../../core/types";
import { errorName, hostOf, opOf, textOf, zxidText } from "../fields";
import type { Args } from "../format";

export type Narration = {
  text: string;
  /** The hosts that the sentence names, each once. */
  hosts: Host[];
  /** The message that it speaks of, if it names one. */
  message: string | null;
};

/** What is known besides the event itself. */
export type Context = {
  /** What a host is called; `S1`, `C1` without it. */
  name?: (host: Host) => string;
  /** The message of this name, if it is known. */
  message?: (id: string) => MessageFrame | undefined;
};

/** Where sentences come from: `t` and `isKey` of t.svelte.ts, or a test's own. */
export type Words = { t(key: string, args: Args): string; has(key: string): boolean };

export type ToldArgs = { [name: string]: Args[string] | null };
export type Sentence = { key: string; args?: ToldArgs };
export type Teller = (line: TraceLine, tale: Tale) => Sentence;

/** What a sentence needs while it is made. */
export class Tale {
  readonly hosts: Host[] = [];
  message: string | null = null;
  readonly #words: Words;
  readonly #context: Context;

  constructor(words: Words, context: Context) {
    this.#words = words;
    this.#context = context;
  }

  /** A host as it is called. */
  host(value: unknown): string {
    const host = hostOf(value);
    if (host === null) return this.word("word.nobody");
    if (!this.hosts.includes(host)) this.hosts.push(host);
    return this.#context.name?.(host) ?? host.toUpperCase();
  }

  /** A message by its kind, its transaction and its way: its name says nothing to a reader. */
  messageWords(id: string): string {
    this.message = id;
    const flight = this.#context.message?.(id);
    if (!flight) return this.word("word.message.some");
    const way = `${this.host(flight.from)}→${this.host(flight.to)}`;
    return this.word("word.message", { what: [flight.kind, zxidText(flight.zxid), way].filter(Boolean).join(" ") });
  }

  hostList(value: unknown): string[] {
    return Array.isArray(value) ? value.map((one: unknown) => this.host(one)) : [];
  }

  word(key: string, args: Args = {}): string {
    return this.#words.t(key, args);
  }

  has(key: string): boolean {
    return this.#words.has(key);
  }

  op(value: unknown): string {
    const op = opOf(value);
    return this.has(`op.${op}`) ? this.word(`op.${op}`) : this.word("op.other", { op });
  }

  error(code: number): string {
    const name = errorName(code);
    const key = `error.${name}`;
    return this.has(key) ? this.word(key) : this.word("error.other", { code: name });
  }

  /** Words that the core wrote: in the reader's language if they are known. */
  why(value: unknown): string {
    const text = textOf(value);
    const key = `why.${text.toLowerCase().replace(/[^a-z]+/g, "-")}`;
    return this.has(key) ? this.word(key) : text;
  }
}

/** A sentence that takes nothing but some of the event's fields. */
export function plain(args: (line: TraceLine, tale: Tale) => ToldArgs = () => ({})): Teller {
  return (line, tale) => ({ key: `event.${line.event}`, args: args(line, tale) });
}

export const by = (line: TraceLine, name: string) => `event.${line.event}.${textOf(line[name])}`;
export const isSelf = (line: TraceLine, value: unknown) => line.host !== undefined && hostOf(value) === line.host;

/** The sentence for a kind if there is one, else the one for all others. */
export function ofKind(line: TraceLine, tale: Tale): Sentence {
  const key = `event.${line.event}.${textOf(line["kind"])}`;
  const args = { path: textOf(line["path"]), zxid: zxidText(line["zxid"]) };
  return { key: tale.has(key) ? key : `event.${line.event}.other`, args };
}

/** A sentence whose reason the core wrote. */
export const why = plain((line, tale) => ({ why: tale.why(line["why"]) }));
