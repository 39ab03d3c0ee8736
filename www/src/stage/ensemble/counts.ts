// The line under an island: the answers that one of its servers has counted, or else its voters.
import type { Host, ServerFrame } from "../../engine/types";
import { isUp, isVoter, serverHost } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import type { Piece } from "../pieces/marks";
import { countDots, countedIn } from "../pieces/slot";
import type { Count } from "./evidence";
import { inRow, textLine } from "./figure-rows";

/** `text` is the longest form. `isEnough` is null if a number of servers does not decide. */
export type CountLine = { topic: string; text: string; forms: Piece[]; isEnough: boolean | null };

function lineOf(texts: string[], isEnough: boolean | null, size: number, dots?: Piece): Piece[] {
  const style = { size, weight: 700, fill: isEnough ? "ok" : "text" };
  const lines = texts.flatMap((text) =>
    [style, { ...style, size: 12 }].map((one) => textLine(text, one)),
  );
  return dots ? [...lines.map((line) => inRow([dots, line], 5)), ...lines.slice(-1), dots] : lines;
}

const withVerdict = (count: string, isEnough: boolean | null): string =>
  isEnough === null ? count : t(isEnough ? "stage.count.enough" : "stage.count.tooFew", { count });

export const countedServers = ({ tray }: Count): number[] =>
  tray.slots.filter(({ state }) => state === "in").map(({ sid }) => sid);

/** `isBySize` is false if weights or an injected bug decide what a quorum is. */
export function tallyLine(count: Count, isBySize: boolean, size: number): CountLine {
  const { sid, tray, isReached, isFirstFew } = count;
  const { have, need, slots, candidate, zxid } = tray;
  const isEnough = isReached || (isBySize ? false : null);
  const judged = (text: string): string =>
    isEnough === false
      ? t("stage.count.needs", { count: text, need })
      : withVerdict(text, isEnough);
  const of = countedIn(tray);
  const kind = of === "votes" && candidate === null ? "anyVotes" : of;
  const numbers = { have, all: slots.length };
  const long = t(isFirstFew ? "stage.count.acks.first" : `stage.count.${kind}`, {
    ...numbers,
    server: `S${sid}`,
    candidate: `S${candidate}`,
    zxid: zxid ? formatZxid(zxid) : "",
  });
  const short = isFirstFew
    ? t("stage.count.acks.first.short", numbers)
    : t(`stage.count.${kind === "anyVotes" ? "votes" : kind}.short`, numbers);
  const texts = [judged(long), judged(short), short];
  const names = countedServers(count).map(String);
  const dots = countDots(names, isBySize ? need : have, isEnough === true);
  return {
    topic: "tally",
    text: texts[0] ?? "",
    forms: lineOf(texts, isEnough, size, dots),
    isEnough,
  };
}

/** The running voters of a whole ensemble, if they are fewer than its smallest quorum. */
export function shortageLine(
  { ensemble, servers, situation }: Picture,
  size: number,
): CountLine | null {
  if (!ensemble || ensemble.up >= ensemble.quorum) return null;
  const { up, voters, quorum: need } = ensemble;
  const kind = servers.length > voters ? "voters" : "servers";
  // With groups or weights, not every set of that size is a quorum.
  const key = situation?.has_weights ? "stage.count.needsAtLeast" : "stage.count.needs";
  const texts = [
    t(`stage.count.${kind}.up`, { have: up, all: voters }),
    t("stage.count.short", { have: up, all: voters }),
  ].map((count) => t(key, { count, need }));
  return {
    topic: "status",
    text: texts[0] ?? "",
    forms: lineOf(texts, false, size),
    isEnough: false,
  };
}

/** The running voters among the hosts of an island. */
export function votersLine(
  hosts: readonly Host[],
  { servers, faults, ensemble }: Picture,
  hasVerdict: boolean,
  size: number,
): CountLine {
  const votes = (one: ServerFrame): boolean => one.paxos?.acceptor ?? isVoter(one, faults);
  // While servers disagree about the members, no single number is a quorum.
  const isAgreed = servers.every(
    (one) =>
      (one.up?.members?.voters.length ?? ensemble?.voters) === ensemble?.voters &&
      (votes(one) || one.observer || one.up === null || one.up.members !== null),
  );
  const voters = servers.filter((one) => !isAgreed || votes(one));
  const own = voters.filter((one) => hosts.includes(serverHost(one.sid)));
  const have = own.filter((one) => isUp(one) && !one.paused).length;
  // The simulator says whether the voters that reach each other are a quorum, and who they are.
  const { quorum, away } = faults ?? {};
  const isEnough =
    hasVerdict && isAgreed && quorum !== undefined && away
      ? quorum && own.some(({ sid }) => !away.includes(sid))
      : null;
  const kind = servers[0]?.paxos
    ? "acceptors"
    : voters.length < servers.length
      ? "voters"
      : "servers";
  const numbers = { have, all: voters.length };
  const short = t("stage.count.short", numbers);
  // "Up" would suggest that the servers on the other side are down.
  const count = t(have === own.length ? `stage.count.${kind}.all` : `stage.count.${kind}`, numbers);
  const long = withVerdict(count, isEnough);
  const forms = lineOf([long, withVerdict(short, isEnough), short], isEnough, size);
  return { topic: "partition", text: long, forms, isEnough };
}
