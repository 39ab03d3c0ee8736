// What can be done to what is selected, as the picture shows it, and how it is said to the core.
// Pure. Whether the core then does it is the core's affair; a refusal comes back in words.
import type { ClientFrame, MessageFrame, ServerFrame } from "../core/types";
import { called, isUp, scriptHost, scriptName, serverHost } from "../model/hosts";
import type { FlightNow, Picture, Selection } from "../model/picture";
import type { IconName } from "./icons";

/** A line of a script and perhaps one that follows it, exactly one step, another arrival of a message, or something of the
    page: the form in which a client asks, a tool that waits for its second target, or all faults to choose from. */
export type Doing =
  | { line: string; then?: string } | { step: string } | { move: Move; id: string } | { form: Form } | { tool: ActId } | { all: true };

/** Before or behind its neighbour on the way to the same receiver, somewhat later, or to a share of its way. */
export type Move = "ahead" | "behind" | "later" | number;

/** What is asked for in a form: of a client, of a process of Paxos. */
export type Form = "create" | "get" | "propose" | "prepare";

export const ACTS = [
  "crash", "keep", "start", "wipe", "isolate", "wall", "cut", "cutTo", "cutFrom", "double", "heal", "healAll",
  "hold", "release", "drop", "deliver", "duplicate", "later", "ahead", "behind",
  "write", "read", "connect", "elsewhere", "disconnect", "pause", "resume", "expire", "close",
  "propose", "prepare", "accept", "more",
] as const;
export type ActId = (typeof ACTS)[number];

/** Why an act cannot be done now: the end of a message's key. */
export type Hindrance =
  | "isDown" | "isUp" | "isCut" | "notCut" | "isHeld" | "notHeld" | "isLost" | "noServer" | "noMessage" | "noLink"
  | "noClient" | "isAlone" | "notConnected" | "notRunning" | "noSession" | "hasSession" | "notReady"
  | "noDatagram" | "notFirst" | "noOther" | "waits";

export type Possible = { act: ActId; doing: Doing } | { act: ActId; why: Hindrance };

export const ACT_ICONS: { readonly [A in ActId]: IconName } = {
  crash: "crash", keep: "crash", start: "restart", wipe: "wipe", isolate: "wall", cut: "cut", cutTo: "cut",
  cutFrom: "cut", double: "forward", heal: "heal", healAll: "heal", hold: "hold", release: "release", drop: "drop", deliver: "deliver",
  write: "write", read: "list", connect: "heal", elsewhere: "restart", disconnect: "cut", pause: "hold", resume: "release", close: "end",
  propose: "write", prepare: "flag", accept: "tick",
  wall: "wall", duplicate: "copy", later: "slow", ahead: "undo", behind: "redo", expire: "clock", more: "more",
};

type Kind = NonNullable<Selection>["kind"];
/** What an act can be done to; what is missing, if nothing of that kind is selected, is said of the first. */
const NEEDS: { readonly [A in ActId]: readonly [Kind, ...Kind[]] } = {
  crash: ["server", "client"], keep: ["server"], start: ["server"], wipe: ["server"], isolate: ["server"],
  cut: ["way"], cutTo: ["way"], cutFrom: ["way"], double: ["way"], heal: ["way"], healAll: ["way"],
  hold: ["flight"], release: ["flight"], drop: ["flight"], deliver: ["flight"],
  duplicate: ["flight"], later: ["flight"], ahead: ["flight"], behind: ["flight"],
  write: ["client"], read: ["client", "server"], connect: ["client"], elsewhere: ["client"], disconnect: ["client"],
  pause: ["client", "server"], resume: ["client", "server"], expire: ["client"], close: ["client"],
  propose: ["server"], prepare: ["server"], accept: ["server"], wall: ["server"], more: ["server"],
};

const MISSING = { server: "noServer", client: "noClient", flight: "noMessage", way: "noLink" } as const;
/** A client is asked for something more often than it is harmed. */
const CLIENT_ORDER: readonly ActId[] = ["write", "read", "connect", "elsewhere", "disconnect", "pause", "resume", "expire", "close", "crash"];

/** What all servers have in common. */
const SERVER_ORDER: readonly ActId[] = ["crash", "keep", "isolate", "start", "wipe"];
const PROPOSER: readonly ActId[] = ["propose", "prepare", "accept"];

/** The acts that concern a selection, in the order of their menu; with the picture only those that it could need now. */
export const actsFor = (selection: Selection, picture: Picture | null = null): ActId[] => {
  if (selection === null) return [];
  if (selection.kind === "client") {
    const paused = picture?.clients.find(({ host }) => host === selection.host)?.paused;
    return CLIENT_ORDER.filter((act) => paused === undefined || act !== (paused ? "pause" : "resume"));
  }
  if (selection.kind === "server") {
    const server = picture?.servers.find(({ sid }) => sid === selection.sid);
    const paxos = server?.paxos;
    const stands: ActId[] = picture && server ? [lasts("Pause", server, picture) ? "resume" : "pause"] : [];
    return [...(paxos?.proposer ? PROPOSER : []), ...(paxos?.acceptor ? ["read" as const] : []), ...SERVER_ORDER, ...stands];
  }
  // Only datagrams show that they came twice. One wall may stand for many links.
  const hasDatagrams = picture?.faults?.datagrams ?? false;
  const acts = ACTS.filter((act) => NEEDS[act].includes(selection.kind)
    && (act !== "double" || hasDatagrams) && (act !== "healAll" || picture !== null));
  // A script cuts servers from each other both ways at once, and clients one way at a time.
  if (selection.kind !== "way") return acts;
  const ends = [selection.a, selection.b];
  if (ends.some((host) => host.startsWith("c"))) return acts.filter((act) => act !== "cut" && act !== "heal");
  // At a wall one wants to be rid of it.
  const isCut = picture?.cuts.some(({ from, to }) => ends.includes(from) && ends.includes(to));
  return isCut ? acts.toSorted((a, b) => Number(b.startsWith("heal")) - Number(a.startsWith("heal"))) : acts;
};

/** The acts of the bar under the stage. */
export const TOOLS = ["crash", "start", "cut", "wall", "hold", "release", "drop", "deliver"] as const;
export type Tool = (typeof TOOLS)[number];
export const isTool = (act: ActId): act is Tool => (TOOLS as readonly ActId[]).includes(act);

/** Whether there is anything that a tool could be used on now. */
export const hasTarget = (tool: Tool, { servers, flights }: Picture): boolean => {
  switch (tool) {
    case "crash": return servers.some(isUp);
    case "start": return !servers.every(isUp);
    case "cut":
    case "wall": return servers.length > 1;
    case "release": return flights.some(({ held }) => held);
    default: return flights.some(({ lost }) => !lost);
  }
};

/** Whether "heal all" has anything to mend. */
export const isHarmed = (picture: Picture): boolean =>
  picture.cuts.length > 0 || hasTarget("release", picture)
  || picture.faults?.lasting.some(({ act, to }) => to !== null || act === "HoldReads") === true;

/** Whether an act of the core's table still has its effect on a server. */
export const lasts = (act: "Pause" | "FillDisk" | "CopyDisk", { sid }: ServerFrame, { faults }: Picture): boolean =>
  faults?.lasting.some((one) => one.act === act && one.host === serverHost(sid)) === true;

const isDatagram = ({ family }: MessageFrame, { faults, servers }: Picture): boolean =>
  faults?.datagrams === true && (family === "election" || servers.some(({ paxos }) => paxos));

/** Whether two messages to one receiver can change places: a connection keeps its order. */
export const mayPass = (one: MessageFrame, other: MessageFrame, picture: Picture): boolean =>
  one.id !== other.id && one.to === other.to && (one.lane !== other.lane || isDatagram(one, picture));

/** What the words of an act may name: the two ends of a link. */
export const endsOf = (selection: Selection, { servers }: Pick<Picture, "servers"> = { servers: [] }): { a: string; b: string } =>
  selection?.kind === "way" ? { a: called(selection.a, servers), b: called(selection.b, servers) } : { a: "", b: "" };

/** What a selection is called, as short as can be. */
export const nameOf = (selection: NonNullable<Selection>, { servers, flights }: Picture): string => {
  switch (selection.kind) {
    case "server": return called(serverHost(selection.sid), servers);
    case "client": return called(selection.host, servers);
    case "flight": return flights.find(({ flight }) => flight.id === selection.id)?.flight.letters ?? "";
    case "way": return `${called(selection.a, servers)}–${called(selection.b, servers)}`;
  }
};

/** How an act would be done to a selection, or why not. */
export const possible = (act: ActId, selection: Selection, picture: Picture): Possible => {
  const no = (why: Hindrance): Possible => ({ act, why });
  const yes = (doing: Doing): Possible => ({ act, doing });
  if (act === "more") return yes({ all: true });
  if (act === "wall") return picture.servers.length > 1 ? yes({ tool: act }) : no("isAlone");
  if (!selection || !NEEDS[act].includes(selection.kind)) return no(MISSING[NEEDS[act][0]]);
  switch (selection.kind) {
    case "server": {
      const server = picture.servers.find(({ sid }) => sid === selection.sid);
      if (!server) return no("noServer");
      return act === "isolate" ? toIsolate(server, picture, no, yes) : toServer(act, server, no, yes);
    }
    case "flight": {
      const now = picture.flights.find(({ flight }) => flight.id === selection.id);
      return now ? toMessage(act, now, picture, no, yes) : no("noMessage");
    }
    case "client": {
      const client = picture.clients.find(({ host }) => host === selection.host);
      return client ? toClient(act, client, picture, no, yes) : no("noClient");
    }
    case "way":
      return toLink(act, selection.a, selection.b, picture, no, yes);
  }
};

type No = (why: Hindrance) => Possible;
type Yes = (doing: Doing) => Possible;

const toMessage = (act: ActId, now: FlightNow, picture: Picture, no: No, yes: Yes): Possible => {
  const { id, lane } = now.flight;
  if (now.lost) return no("isLost");
  if (act === "hold") return now.held ? no("isHeld") : yes({ step: `hold ${id}` });
  if (act === "release") return now.held ? yes({ step: `release ${lane}` }) : no("notHeld");
  if (act === "drop") return yes({ step: `lose ${id}` });
  if (act === "duplicate") return isDatagram(now.flight, picture) ? yes({ step: `duplicate ${id}` }) : no("noDatagram");
  const isPaused = picture.clients.some(({ host, paused }) => paused && host === now.flight.to)
    || picture.servers.some((server) => serverHost(server.sid) === now.flight.to && lasts("Pause", server, picture));
  if (now.held || now.cut || isPaused) return no("waits");
  if (act === "later") return yes({ move: act, id });
  const alive = picture.flights.filter(({ lost }) => !lost).map(({ flight }) => flight);
  if (act === "ahead" || act === "behind") {
    return alive.some((other) => mayPass(now.flight, other, picture)) ? yes({ move: act, id }) : no("noOther");
  }
  const isFirst = isDatagram(now.flight, picture) || alive.find((other) => other.lane === lane)?.id === id;
  return isFirst ? yes({ step: `deliver ${id}` }) : no("notFirst");
};

const toServer = (act: ActId, server: ServerFrame, no: No, yes: Yes): Possible => {
  const name = scriptName(server);
  const runs = isUp(server);
  switch (act) {
    case "crash":
    case "keep":
      return runs ? yes({ line: `crash ${name}${act === "keep" ? " keep all" : ""}` }) : no("isDown");
    case "start":
    case "wipe":
      return runs ? no("isUp") : yes({ line: `${act} ${name}` });
    case "pause":
    case "resume":
      return runs ? yes({ line: `${act} ${name}` }) : no("isDown");
    case "propose":
    case "prepare":
      return runs ? yes({ form: act }) : no("isDown");
    case "accept":
      return server.paxos?.up?.stage === "Ready" ? yes({ line: `${name}: accept` }) : no(runs ? "notReady" : "isDown");
    default:
      return runs ? yes({ line: `${name}: ${act}` }) : no("isDown");
  }
};

/** Cuts a server off from all others at once, so that no time passes between one cut and the next. */
const toIsolate = (server: ServerFrame, { servers, cuts }: Picture, no: No, yes: Yes): Possible => {
  const host = serverHost(server.sid);
  const others = servers.filter(({ sid }) => sid !== server.sid);
  if (others.length === 0) return no("isAlone");
  const isCut = (from: string, to: string): boolean => cuts.some((way) => way.from === from && way.to === to);
  const reached = others.some(({ sid }) => !isCut(host, serverHost(sid)) || !isCut(serverHost(sid), host));
  return reached ? yes({ line: `cut ${scriptName(server)} from ${others.map(scriptName).join(",")}` }) : no("isCut");
};

const toClient = (act: ActId, client: ClientFrame, picture: Picture, no: No, yes: Yes): Possible => {
  const { name, state, server, session } = client;
  const all = picture.servers.map(({ sid }) => sid);
  switch (act) {
    case "write": return yes({ form: "create" });
    case "read": return yes({ form: "get" });
    case "connect": return hasSession(client) ? no("hasSession") : yes({ tool: act });
    case "elsewhere": {
      // Who is connected has to leave first; it goes on with the next server of its list.
      const then = connecting(name, all[0] ?? 0, all);
      if (!hasSession(client)) return no("noSession");
      return yes(state === "Connected" ? { line: `${name}: disconnect`, then } : { line: then });
    }
    case "disconnect": return state === "Connected" ? yes({ line: `${name}: disconnect` }) : no("notConnected");
    case "expire": return hasSession(client) ? yes({ line: `oversleep ${name}` }) : no("noSession");
    case "close": return hasSession(client) ? yes({ line: `${name}: close` }) : no("noSession");
    // Whether it stands still already is not told: saying it twice changes nothing.
    default: return server !== null || session !== null ? yes({ line: `${name}: ${act}` }) : no("notRunning");
  }
};

/** A session that lives, which keeps the servers that it began with. */
export const hasSession = ({ state, session }: ClientFrame): boolean =>
  session !== null && state !== "Closed" && state !== "Expired";

/** The line with which a client tries this server first, and then the others in their order. */
export const connecting = (client: string, first: number, all: readonly number[]): string => {
  const at = Math.max(0, all.indexOf(first));
  return `${client}: connect ${[...all.slice(at), ...all.slice(0, at)].join(",")}`;
};

const toLink = (
  act: ActId, a: string, b: string, picture: Picture, no: No, yes: Yes,
): Possible => {
  const isCut = (from: string, to: string): boolean =>
    picture.cuts.some((way) => way.from === from && way.to === to);
  const name = (host: string): string => scriptHost(host, picture);
  const there = isCut(a, b);
  const back = isCut(b, a);
  switch (act) {
    case "healAll":
      return picture.cuts.length > 0 ? yes({ line: "heal" }) : no("notCut");
    case "heal":
      return there || back ? yes({ line: `heal ${name(a)} from ${name(b)}` }) : no("notCut");
    case "cutTo":
      return there ? no("isCut") : yes({ line: `cut ${name(a)}->${name(b)}` });
    case "double":
      return yes({ line: `double ${name(a)}->${name(b)}`, then: `double ${name(b)}->${name(a)}` });
    case "cutFrom":
      return back ? no("isCut") : yes({ line: `cut ${name(b)}->${name(a)}` });
    default:
      return there && back ? no("isCut") : yes({ line: `cut ${name(a)} from ${name(b)}` });
  }
};
