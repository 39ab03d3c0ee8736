// Finds the comparison of votes and the tallies that the stage shows. A server discards a tally once
// it is decided, so a text beside the picture can ask for one from an earlier step.
import type { Frame, QuorumProgress, Sid, VoteDecision } from "../../engine/types";
import { serverHost } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import { isDeciding } from "../../engine/model/picture/timer-deadlines";
import { formatZxid } from "../../i18n/format";
import { isEqual } from "../../ui/cache";
import type { Subject } from "../subject";
import { sidesOf } from "./sides";

export type Count = {
  sid: Sid;
  tray: QuorumProgress;
  /** True if the server has found that it has a quorum. */
  isReached: boolean;
  /** True if these are the ACKs that completed a quorum, and further servers have the entry. */
  isFirstFew?: boolean;
};

/** Bound the searches: for what a text asks for, and for the latest change of a vote. */
const EARLIER_STEPS_MAX = 2000;
const RECENT_STEPS_MAX = 60;

export const countedServers = ({ slots }: QuorumProgress): Sid[] =>
  slots.filter(({ state }) => state === "in").map(({ sid }) => sid);

function latest<T>(
  { history, frame }: Picture,
  steps: number,
  find: (frame: Frame) => T | undefined,
  last = frame.position,
): T | undefined {
  const first = Math.max(0, last - steps);
  for (let position = last; position >= first; position -= 1) {
    const earlier = position === frame.position ? frame : history?.frame(position);
    const found = earlier && find(earlier);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The comparison that the text asks for, or else the last change of a vote that still holds. */
export function shownComparison(
  picture: Picture,
  subject: Subject | null,
): VoteDecision | undefined {
  const { servers, voteSwitches } = picture;
  const asked = subject?.evidence;
  if (asked?.kind === "comparison") {
    const isAsked = ({ sid }: VoteDecision): boolean => (asked.server ?? sid) === sid;
    const find = ({ compared }: Frame): VoteDecision | undefined => compared?.find(isAsked);
    return latest(picture, EARLIER_STEPS_MAX, find, asked.position);
  }
  const asksForCount = asked?.kind === "tally" || asked?.kind === "election";
  if (asked?.kind === "none" || asksForCount || voteSwitches.size === 0) return undefined;
  const holds = (one: VoteDecision): boolean =>
    servers.some(({ sid }) => sid === one.sid) && voteSwitches.get(one.sid) === one;
  return latest(picture, RECENT_STEPS_MAX, ({ compared }) => compared?.findLast(holds));
}

function reachedEarlier(
  picture: Picture,
  accepts: (count: Count) => boolean,
  at?: number,
): Count[] {
  const find = ({ filled }: Frame): Count | undefined =>
    filled.map(({ sid, tray }) => ({ sid, tray, isReached: true })).findLast(accepts);
  const found = latest(picture, EARLIER_STEPS_MAX, find, at);
  return found ? [{ ...found, isFirstFew: isLoggedByOthers(found.tray, picture) }] : [];
}

function isLoggedByOthers({ of, zxid, slots }: QuorumProgress, { servers }: Picture): boolean {
  if (of !== "acks" || !zxid) return false;
  const uncounted = slots.filter(({ state }) => state !== "in").map(({ sid }) => sid);
  return servers
    .filter(({ sid }) => uncounted.includes(sid))
    .some(({ log }) => log.some((entry) => formatZxid(entry.zxid) === formatZxid(zxid)));
}

/** The last tally of votes at a server, unless it then joined another leader than that candidate. */
function lastElection(picture: Picture, sid: Sid | null): Count[] {
  const server = picture.servers.find((one) =>
    sid === null ? one.up?.role === "Leading" : one.sid === sid,
  );
  const tray = latest(picture, EARLIER_STEPS_MAX, ({ servers }) => {
    const then = servers.find((one) => one.sid === server?.sid)?.up?.tray;
    return then?.of === "votes" ? then : undefined;
  });
  if (!server?.up || !tray) return [];
  const isOpen = server.up.role === "Looking";
  return isOpen || tray.candidate === server.up.leader
    ? [{ sid: server.sid, tray, isReached: !isOpen || isDeciding(server) }]
    : [];
}

/** The tallies that the servers wait for: those of leaders, then of candidates, and then the rest. */
function openCounts({ servers, frame }: Picture): Count[] {
  const rankOf = ({ sid, tray }: Count): number => {
    if (tray.of !== "votes") return 0;
    return tray.candidate === sid ? 1 : 2;
  };
  return servers
    .flatMap((server) => {
      const { sid, up } = server;
      const isReached = isDeciding(server) || frame.filled.some((one) => one.sid === sid);
      return up?.tray ? { sid, tray: up.tray, isReached } : [];
    })
    .sort((a, b) => rankOf(a) - rankOf(b) || b.tray.have - a.tray.have || b.sid - a.sid);
}

/** The count that the beat is about, or else the most important one on each side of a partition. */
function unaskedCounts(open: readonly Count[], { counter, servers, cuts }: Picture): Count[] {
  if (counter !== undefined) return open.filter(({ sid }) => sid === counter);
  const hosts = servers.map(({ sid }) => serverHost(sid));
  return sidesOf(hosts, cuts).flatMap(
    (side) => open.find(({ sid }) => side.includes(serverHost(sid))) ?? [],
  );
}

/** In order of importance: what the text asks for, and the ACKs of entries that it names. */
export function shownCounts(picture: Picture, subject: Subject | null): Count[] {
  const open = openCounts(picture);
  const asked = subject?.evidence;
  if (!asked) return unaskedCounts(open, picture);
  if (asked.kind === "none" || asked.kind === "comparison") return [];

  const leads = (sid: Sid): boolean =>
    picture.servers.some((server) => server.sid === sid && server.up?.role === "Leading");
  const isAsked = ({ sid }: Count): boolean => (asked.server ?? sid) === sid;
  const find = (accepts: (count: Count) => boolean): Count[] =>
    open.some(accepts) ? open.filter(accepts).slice(0, 1) : reachedEarlier(picture, accepts);

  if (asked.position !== undefined) return reachedEarlier(picture, isAsked, asked.position);

  const own =
    asked.kind === "election"
      ? lastElection(picture, asked.server)
      : asked.kind === "tally"
        ? find(isAsked)
        : [];
  // After an election, the ACKs that a former leader counted show why its write survives.
  const isKnown = (sid: Sid): boolean => leads(sid) || asked.kind === "election";
  const named = subject.zxids.flatMap((zxid) =>
    find(({ sid, tray }) => tray.zxid !== null && formatZxid(tray.zxid) === zxid && isKnown(sid)),
  );
  return [...own, ...named];
}

const isSameTally = (a: QuorumProgress, b: QuorumProgress): boolean =>
  a.of === b.of && a.candidate === b.candidate && a.epoch === b.epoch && isEqual(a.zxid, b.zxid);

/** The counted servers in the order in which they were counted, so that each keeps its seat. */
export function seatingOf(picture: Picture, { sid, tray }: Count): Sid[] {
  const order = countedServers(tray);
  let isFound = false;
  latest(picture, EARLIER_STEPS_MAX, ({ servers }) => {
    const server = servers.find((one) => one.sid === sid);
    if (!server) return undefined;
    const earlier = server.up?.tray;
    // The search ends before the tally began.
    if (!earlier || !isSameTally(earlier, tray)) return isFound ? true : undefined;

    isFound = true;
    const first = countedServers(earlier);
    order.sort((a, b) => Number(first.includes(b)) - Number(first.includes(a)));
    return undefined;
  });
  return order;
}
