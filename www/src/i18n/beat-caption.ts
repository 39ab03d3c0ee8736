// The part of a beat's caption before its decision: what travels, and what passes.
import { groupBy } from "../engine/model/group-by";
import type { BeatCaption, Interlude } from "../engine/model/picture/beat-view";
import type { Host, MessageFrame } from "../engine/types";
import { groupName } from "./groups";
import { type Context, hostList, type Sentence } from "./narrate";
import { type Part, textOf } from "./parts";
import { tParts } from "./t.svelte";

const sentence = (parts: Part[], hosts: readonly Host[] = []): Sentence => ({
  parts,
  text: textOf(parts),
  hosts: [...hosts],
  message: null,
});

const distinct = (hosts: readonly Host[]): Host[] => [...new Set(hosts)];

/** Returns what the caption says before the decision. */
export function beginningOf(caption: BeatCaption, context: Context): Sentence[] {
  const { interlude, causes = [], sentences } = caption;
  if (interlude && sentences.length > 0) return [];
  if (interlude) return [sentence(interludeParts(interlude, context))];

  // The first message on a link names its queue, as DIFF does.
  const isFirstOnLink = (one: MessageFrame): boolean =>
    causes.find(({ from, to }) => from === one.from && to === one.to) === one;
  const kinds = groupBy(causes.filter(isFirstOnLink), ({ kind }) => kind);
  return [...kinds.values()].flatMap((alike) => {
    const [first] = alike;
    if (!first) return [];
    const senders = distinct(alike.map(({ from }) => from));
    const isNamed = first.kind === first.kind.toUpperCase();
    const name = isNamed ? [first.kind] : tParts("word.someMessage");
    const args = { from: groupName(senders, context), count: senders.length, name };
    const parts = tParts(`travel.${caption.areSendersDown ? "earlier" : wordingOf(first)}`, args);
    return sentence(parts, distinct(alike.flatMap(({ from, to }) => [from, to])));
  });
}

type Wording =
  | "vote"
  | "leader"
  | "FOLLOWERINFO"
  | "LEADERINFO"
  | "connect"
  | "connectResponse"
  | "request"
  | "reply"
  | "event"
  | "message";

function wordingOf({ family, kind, state, reply, ballot }: MessageFrame): Wording {
  if (ballot !== null) return state === undefined || state === "Looking" ? "vote" : "leader";
  if (kind === "FOLLOWERINFO" || kind === "LEADERINFO") return kind;
  if (family !== "client" || kind === kind.toUpperCase()) return "message";
  if (kind === "connect" || kind === "connectResponse") return kind;
  if (kind === "watch event") return "event";
  return reply ? "reply" : "request";
}

function interludeParts(interlude: Interlude, context: Context): Part[] {
  switch (interlude.is) {
    case "wait":
    case "fastForward":
      return tParts("caption.waiting");
    case "sessionWait":
      return tParts("caption.sessionWait", { host: hostList([interlude.client], context) });
  }
}
