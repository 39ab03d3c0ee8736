// Turns a narration item or a trace event into a sentence. The simulator supplies the facts and
// the reasons (sim/src/lab/frames/narration); this module only chooses the words.
import type { Narration, NarrationArg, NarrationItem, TraceLine } from "../core/types";
import {
  type Context,
  type EventDescribers,
  type Sentence,
  SentenceBuilder,
  type Template,
  type Translator,
} from "./events/builder";
import { PAXOS_EVENTS } from "./events/paxos";
import { REQUEST_EVENTS } from "./events/request";
import { SIMULATOR_EVENTS } from "./events/simulator";
import { ZAB_EVENTS } from "./events/zab";
import { shortPath } from "./fields";
import { type Args, formatZxid } from "./format";

const DESCRIBERS: EventDescribers = {
  ...ZAB_EVENTS,
  ...PAXOS_EVENTS,
  ...REQUEST_EVENTS,
  ...SIMULATOR_EVENTS,
};

/** The names of the trace events that have a sentence. */
export const NARRATED_EVENTS: readonly string[] = Object.keys(DESCRIBERS);

/** Returns true for a narration item, and false for a raw trace event. */
export const isNarrationItem = (item: Narration): item is NarrationItem => !("event" in item);

/** Returns the sentence of an item. An item without a message gets a generic sentence. */
export function narrate(item: Narration, translator: Translator, context: Context = {}): Sentence {
  const builder = new SentenceBuilder(translator, context);
  const host = item.host === undefined ? null : builder.host(item.host);
  const template = isNarrationItem(item)
    ? itemTemplate(item, builder)
    : eventTemplate(item, builder);
  if (template && translator.has(template.key)) {
    return builder.finish(template.key, { host: host ?? "", ...template.args });
  }
  return host === null
    ? builder.finish("event.other.global", {})
    : builder.finish("event.other", { host });
}

function eventTemplate(line: TraceLine, builder: SentenceBuilder): Template | undefined {
  return Object.hasOwn(DESCRIBERS, line.event)
    ? DESCRIBERS[line.event]?.(line, builder)
    : undefined;
}

function itemTemplate(item: NarrationItem, builder: SentenceBuilder): Template {
  const args = Object.entries(item.args).map(([name, arg]) => [name, formatArg(arg, builder)]);
  const values = Object.fromEntries(args) as Args;
  // The reply to `reconfig` carries data, but its request has no path.
  const variant = values["path"] === "" ? ".noPath" : "";
  return { key: `step.${item.tells}${variant}`, args: values };
}

function formatArg(arg: NarrationArg, builder: SentenceBuilder): Args[string] {
  if ("hosts" in arg) return builder.hostList(arg.hosts);
  if ("itself" in arg) return builder.host(arg.itself);
  if ("zxid" in arg) return formatZxid(arg.zxid);
  if ("op" in arg)
    return [builder.operation(arg.op.code), shortPath(arg.op.path)].filter(Boolean).join(" ");
  return "number" in arg ? arg.number : arg.text;
}
