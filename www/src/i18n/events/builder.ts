// The state and the helpers for building one sentence.
import type { Host, MessageFrame, TraceLine } from "../../core/types";
import { errorName, hostOf, opOf, textOf, zxidText } from "../fields";
import type { Args } from "../format";

export type Sentence = {
  text: string;
  /** The hosts that the event involves, each once. The first is where it happened. */
  hosts: Host[];
  /** The id of the message that the sentence is about, if any. */
  message: string | null;
};

/** Look-ups for names that an event does not carry. */
export type Context = {
  /** The display name of a host. The default is `S1` or `C1`. */
  name?: (host: Host) => string;
  sessionOwner?: (session: string) => Host | undefined;
  message?: (id: string) => MessageFrame | undefined;
};

/** The source of messages: the page's bundles, or a test's own. */
export type Translator = { t(key: string, args: Args): string; has(key: string): boolean };

/** Message arguments. `null` stands for a value that the event lacks. */
export type TemplateArgs = { [name: string]: Args[string] | null };
export type Template = { key: string; args?: TemplateArgs };
export type EventDescriber = (line: TraceLine, builder: SentenceBuilder) => Template;
export type EventDescribers = { readonly [event: string]: EventDescriber };

/** Formats the arguments of a sentence, and records the hosts and the message that they name. */
export class SentenceBuilder {
  readonly #hosts: Host[] = [];
  #message: string | null = null;
  readonly #translator: Translator;
  readonly #context: Context;

  constructor(translator: Translator, context: Context) {
    this.#translator = translator;
    this.#context = context;
  }

  /** Returns the display name of a host, given as a host name or a server id. */
  host(value: unknown): string {
    const host = hostOf(value);
    if (host === null) return this.text("word.noServer");
    if (!this.#hosts.includes(host)) this.#hosts.push(host);
    return this.#context.name?.(host) ?? host.toUpperCase();
  }

  hostList(value: unknown): string[] {
    return Array.isArray(value) ? value.map((host: unknown) => this.host(host)) : [];
  }

  /** Returns the name of the client that owns a session. */
  client(session: unknown): string {
    const owner = this.#context.sessionOwner?.(textOf(session));
    return owner === undefined ? this.text("word.someClient") : this.host(owner);
  }

  /** Describes a message by its kind, zxid and direction. */
  message(id: string): string {
    this.#message = id;
    const message = this.#context.message?.(id);
    if (!message) return this.text("word.someMessage");
    const direction = `${this.host(message.from)}→${this.host(message.to)}`;
    return [message.kind, zxidText(message.zxid), direction].filter(Boolean).join(" ");
  }

  text(key: string, args: Args = {}): string {
    return this.#translator.t(key, args);
  }

  has(key: string): boolean {
    return this.#translator.has(key);
  }

  operation(value: unknown): string {
    const op = opOf(value);
    return this.has(`op.${op}`) ? this.text(`op.${op}`) : this.text("op.other", { op });
  }

  error(code: number): string {
    const name = errorName(code);
    const key = `error.${name}`;
    return this.has(key) ? this.text(key) : this.text("error.other", { code: name });
  }

  /** Translates an event's messages by their codes. Any other message is quoted in English. */
  reasons(line: TraceLine): string[] {
    const messages: unknown[] = Array.isArray(line["notes"]) ? line["notes"] : [line["why"]];
    const codes: unknown[] = Array.isArray(line["reasons"]) ? line["reasons"] : [];
    return messages.map((message, index) => {
      const key = `reason.${textOf(codes[index])}`;
      return this.has(key) ? this.text(key) : textOf(message);
    });
  }

  finish(key: string, args: TemplateArgs): Sentence {
    const filled = Object.entries(args).map(([name, arg]) => [name, arg ?? this.text("word.none")]);
    const text = this.text(key, Object.fromEntries(filled) as Args);
    return { text, hosts: this.#hosts, message: this.#message };
  }
}

/** Describes an event that has a single message. */
export function simple(
  args: (line: TraceLine, builder: SentenceBuilder) => TemplateArgs = () => ({}),
): EventDescriber {
  return (line, builder) => ({ key: `event.${line.event}`, args: args(line, builder) });
}

/** Returns the key of an event that has one message per value of a field. */
export const keyByField = (line: TraceLine, field: string): string =>
  `event.${line.event}.${textOf(line[field])}`;

/** Returns true if `value` names the host where the event happened. */
export const isOwnHost = (line: TraceLine, value: unknown): boolean =>
  line.host !== undefined && hostOf(value) === line.host;

/** Describes an event whose `why` field is a text of the core. */
export const withReason = simple((line, builder) => ({ why: builder.reasons(line).join("") }));

/** Returns the key of a watch event, which has one message per event type. */
export function watchKey(line: TraceLine, builder: SentenceBuilder): string {
  const key = keyByField(line, "kind");
  return builder.has(key) ? key : `event.${line.event}.other`;
}
