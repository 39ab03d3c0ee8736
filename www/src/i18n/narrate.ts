// Turns a narration item into a sentence. The simulator supplies the facts and the reasons
// (sim/src/lab/frames/narration); this module only chooses the words.
import type { Host, MessageFrame, Narration, SentenceArg } from "../engine/types";
import { errorName, shortPath, zxidText } from "./format-fields";
import { type Args, formatZxid } from "./format";
import type endings from "../../../messages/zh-CN/endings.json";
import type lesson from "../../../messages/zh-CN/lesson.json";
import type narration from "../../../messages/zh-CN/narration.json";
import type recording from "../../../messages/zh-CN/recording.json";
import { t, tOptional } from "./t.svelte";

/** `t` accepts only English keys, so a sentence that lacks either message is a type error. */
type ChineseKey = keyof (typeof narration & typeof endings & typeof lesson & typeof recording);

export type Sentence = {
  text: string;
  /** The hosts that the event involves, each once. The first is where it happened. */
  hosts: Host[];
  /** The id of the message that the sentence is about, if any. */
  message: string | null;
};

/** Look-ups for names that an item does not carry. */
export type Context = {
  name: (host: Host) => string;
  sessionOwner: (session: string) => Host | undefined;
  message: (id: string) => MessageFrame | undefined;
};

export function narrate(item: Narration, context: Context): Sentence {
  const hosts = new Set<Host>();
  const name = (host: Host): string => {
    hosts.add(host);
    return context.name(host);
  };
  const args: Record<string, Args[string]> = item.host ? { host: name(item.host) } : {};
  let message = null;
  for (const [placeholder, arg] of Object.entries(item.args)) {
    const value = formatArg(arg, { ...context, name });
    args[placeholder] = placeholder === "path" ? shortPath(value) : value;
    if ("message" in arg) message = arg.message;
  }
  // A server can be its own candidate.
  const { leader } = args;
  if (leader) args["candidate"] = String(leader) === args["host"] ? t("word.itself") : leader;
  return { text: t(`step.${item.key}` satisfies ChineseKey, args), hosts: [...hosts], message };
}

export function formatArg(
  arg: SentenceArg,
  { name, sessionOwner, message }: Context,
): Args[string] {
  if ("hosts" in arg) return arg.hosts.map(name);
  if ("zxid" in arg) return formatZxid(arg.zxid);
  if ("ballot" in arg) return `${arg.ballot.round}·${name(`s${arg.ballot.proposer}`)}`;
  if ("cause" in arg) return tOptional(`reason.${arg.cause.code}`) ?? arg.cause.text;
  if ("op" in arg) {
    const operation = tOptional(`op.${arg.op.code}`) ?? t("op.other", { op: arg.op.code });
    return [operation, shortPath(arg.op.path)].filter(Boolean).join(" ");
  }
  if ("error" in arg) {
    const code = errorName(arg.error);
    return tOptional(`error.${code}`) ?? t("error.other", { code });
  }
  if ("session" in arg) {
    const owner = sessionOwner(arg.session);
    return owner ? name(owner) : t("word.someClient");
  }
  if ("message" in arg) {
    const found = message(arg.message);
    if (!found) return t("word.someMessage");
    const direction = `${name(found.from)}→${name(found.to)}`;
    return [found.kind, zxidText(found.zxid), direction].filter(Boolean).join(" ");
  }
  return "number" in arg ? arg.number : arg.text;
}
