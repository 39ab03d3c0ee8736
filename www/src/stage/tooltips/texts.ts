// The tooltip texts of the stage. A topic is a name with arguments, such as `tile 2:3`. Topics
// without a text of their own use their entry in the legend.
import type { ClientFrame, Host, Role, ServerFrame } from "../../engine/types";
import { formatZxid, formatZxidHex } from "../../i18n/format";
import { isKey, t } from "../../i18n/t.svelte";
import { blockedPorts } from "../../engine/model/picture/blocked-ports";
import { called, hostName, isVoter, serverHost } from "../../engine/model/hosts";
import type { Picture, ShownServer } from "../../engine/model/picture/picture";
import { isUncommitted } from "../../engine/model/picture/uncommitted-writes";
import { messageName } from "../pieces/message";
import { roleOf } from "../pieces/server";
import { shownState } from "../pieces/tile";
import { explainMessage } from "./message-texts";

export type Explanation = { name: string; text: string };
export type Context = {
  picture: Picture;
  /** The znode whose value the servers show. */
  path: string | null;
};

function legendEntry(topic: string): Explanation | null {
  const [name, text] = [`pieces.${topic}`, `pieces.${topic}.is`] as const;
  return isKey(name) && isKey(text) ? { name: t(name), text: t(text) } : null;
}

/** Returns null if the topic has no explanation, or no longer exists. */
export function explain(topic: string, host: Host | null, context: Context): Explanation | null {
  const { picture } = context;
  const [kind = "", ...args] = topic.split(" ");
  const nameOf = (one: Host): string => hostName(one, picture);
  const server = picture.servers.find(({ sid }) => serverHost(sid) === host);
  if (server) return explainServer(kind, args[0], server, context) ?? legendEntry(kind);
  const client = picture.clients.find((one) => one.host === host);
  if (client) return explainClient(kind, client, picture) ?? legendEntry(kind);
  switch (kind) {
    case "message": {
      const now = picture.flights.find(({ flight }) => flight.id === args[0]);
      return now ? { name: messageName(now.flight), text: explainMessage(now, nameOf) } : null;
    }
    case "link":
    case "blocked":
    case "slow": {
      const entry = legendEntry(kind);
      return entry && { name: args.map(nameOf).join(" – "), text: entry.text };
    }
    default:
      return legendEntry(kind);
  }
}

/** The main facts about a host, for keyboard and screen reader users. */
export function explainHost(host: Host, context: Context): Explanation[] {
  const topics = ["host", "vote", "value", "claim", "watch"];
  const server = context.picture.servers.find(({ sid }) => serverHost(sid) === host);
  const client = context.picture.clients.find((one) => one.host === host);
  return topics.flatMap(
    (topic) =>
      (server
        ? explainServer(topic, undefined, server, context)
        : client && explainClient(topic, client, context.picture)) ?? [],
  );
}

function explainServer(
  kind: string,
  arg: string | undefined,
  frame: ShownServer,
  { picture, path }: Context,
): Explanation | null {
  if (frame.observation) return kind === "host" ? frame.observation : null;
  const { sid, up, paxos, log, deposed } = frame;
  const server = called(serverHost(sid), picture.servers);
  if (paxos) {
    if (kind !== "host") return null;
    const roles = (["proposer", "acceptor", "learner"] as const).filter((role) => paxos[role]);
    const texts = roles.map((role) => t(`pieces.${role}.is`));
    return {
      name: server,
      text: texts.reduce((first, then) => t("explain.then", { first, then })),
    };
  }
  switch (kind) {
    case "host":
    case "deposed": {
      const role = roleOf(frame);
      const name = role.toUpperCase();
      if (deposed && (kind === "deposed" || !frame.paused)) {
        const args = { server, leader: `S${deposed.by}`, epoch: String(deposed.epoch) };
        return { name, text: t("explain.deposed", args) };
      }
      const key = `explain.role.${activityOf(frame, picture)}` as const;
      return { name, text: t(key, { server, leader: `S${up?.leader}` }) };
    }
    case "tile": {
      const entry = log.findLast(({ zxid }) => formatZxid(zxid) === arg);
      // A tile that is not in the log has been truncated.
      if (!entry) return legendEntry("tile.truncated");
      const name = [arg, entry.op, entry.path].filter(Boolean).join(" ");
      const damaged = frame.damaged && formatZxid(frame.damaged) === arg;
      const state = t(
        damaged ? "pieces.damaged.is" : `pieces.tile.${shownState(frame, entry.state)}.is`,
      );
      return { name, text: t("explain.tile", { state, hex: formatZxidHex(entry.zxid) }) };
    }
    case "vote": {
      if (up?.role !== "Looking" || !up.vote) return null;
      const key = isVoter(frame, picture.faults) ? "explain.vote" : "explain.vote.nonVoter";
      return { name: t("pieces.vote"), text: t(key, { server, leader: `S${up.vote.leader}` }) };
    }
    case "value": {
      if (path === null || !up) return null;
      const { refused, znode } = picture.data.read(frame, path);
      const key = refused
        ? "explain.read.refused"
        : znode
          ? (`explain.read.${isUncommitted(frame, znode) ? "uncommitted" : "value"}` as const)
          : "explain.read.absent";
      return { name: path, text: t(key, { server, value: znode?.data ?? "" }) };
    }
    default:
      return null;
  }
}

/** Returns a server's role, or the reason why it does not do the work of that role. */
function activityOf(
  { sid, up, paused }: ServerFrame,
  { servers, cuts, faults }: Picture,
): Role | "Down" | "paused" | "Leading.early" | "joining" | "orphaned" | "removed" {
  if (!up) return "Down";
  if (paused) return "paused";
  if (up.role === "Leading" && !up.serving) return "Leading.early";
  if (up.role === "Leading" && up.members?.voters.includes(sid) === false) return "removed";
  if (up.role !== "Following" && up.role !== "Observing") return up.role;
  if (!up.serving) return "joining";
  const leader = servers.find((server) => server.sid === up.leader);
  // A server's own viewpoint omits the other servers.
  if (!leader) return up.role;
  const host = serverHost(leader.sid);
  const isBlocked =
    blockedPorts(faults, host).includes("quorum") ||
    cuts.some(({ from, to }) => from === host && to === serverHost(sid));
  return isBlocked || leader.paused || leader.up?.role !== "Leading" ? "orphaned" : up.role;
}

/** A client's state is only its belief. It can learn of an expiry that is not committed. */
function connectionOf(
  { host, state, server, session, paused, expired_unaware }: ClientFrame,
  { servers, cuts, data }: Picture,
): ClientFrame["state"] | "unaware" | "expiring" | "paused" {
  const ends = [host, `s${server}`];
  const isUnreachable =
    servers.some(({ sid, up }) => sid === server && !up?.serving && !up?.read_only) ||
    cuts.some(({ from, to }) => ends.includes(from) && ends.includes(to));
  if (state === "Connected" && (expired_unaware || isUnreachable)) return "unaware";
  if (state === "Connected" && paused) return "paused";
  if (state !== "Expired" || session === null) return state;
  return data.committed.all().some((znode) => znode.ephemeral_owner === session)
    ? "expiring"
    : state;
}

function explainClient(kind: string, frame: ClientFrame, picture: Picture): Explanation | null {
  const { server, watches, claims } = frame;
  const client = frame.name.toUpperCase();
  if (kind === "host") {
    return {
      name: client,
      text: t(`explain.client.${connectionOf(frame, picture)}`, { client, server: `S${server}` }),
    };
  }
  if (kind === "watch" && watches.length > 0) {
    const paths = [...new Set(watches.map(({ path }) => path))].slice(0, 5);
    return {
      name: t("pieces.watch"),
      text: t(frame.expired_unaware ? "explain.watch.ended" : "explain.watch", { client, paths }),
    };
  }
  const claim = claims.find(({ lost }) => lost) ?? claims.find(({ held }) => held) ?? claims[0];
  if (kind !== "claim" || !claim) return null;
  const held = claim.verb === "register" ? "registered" : "held";
  const status = claim.lost ? "lost" : claim.held ? held : "waiting";
  return { name: `${claim.verb} ${claim.path}`, text: t(`explain.claim.${status}`, { client }) };
}
