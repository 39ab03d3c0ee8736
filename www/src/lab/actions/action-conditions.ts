// Questions about the current picture that decide which actions apply.
import type { ClientFrame, Host, MessageFrame, PaxosState } from "../../engine/types";
import { isolate } from "../../i18n/format";
import { blockedPorts } from "../../engine/model/picture/blocked-ports";
import { hostName, serverHost } from "../../engine/model/hosts";
import type { Picture, Selection } from "../../engine/model/picture/picture";

export const isPaxos = ({ servers }: Picture): boolean => servers.some(({ paxos }) => paxos);

/** True if a proposer has a majority of promises, or can send its ACCEPT to further acceptors. */
export const canSendAccept = ({ stage, repeatable_phase }: PaxosState): boolean =>
  stage === "Ready" || repeatable_phase === 2;

/** True if the client has a session that it still considers valid. */
export const hasSession = ({ state, session }: ClientFrame): boolean =>
  session !== null && state !== "Closed" && state !== "Expired";

/** True if the client has no session and is not trying to get one. */
export const needsConnect = (client: ClientFrame): boolean =>
  client.state === "Closed" ||
  client.state === "Expired" ||
  (client.session === null && client.server === null);

export const hasFault = (
  name: "Pause" | "FillDisk" | "BackupDisk" | "StallRequests",
  host: Host,
  { faults }: Picture,
): boolean => faults?.lasting.some((fault) => fault.act === name && fault.host === host) === true;

export const isPaused = (host: Host, picture: Picture): boolean =>
  hasFault("Pause", host, picture) ||
  picture.clients.some((client) => client.paused && client.host === host);

export const isBlocked = (from: Host, to: Host, { cuts }: Picture): boolean =>
  cuts.some((link) => link.from === from && link.to === to);

/** True if the `heal` command would change anything. */
export const canHeal = ({ cuts, flights, faults }: Picture): boolean =>
  cuts.length > 0 ||
  blockedPorts(faults).length > 0 ||
  flights.some(({ held }) => held) ||
  faults?.lasting.some(({ to, repair }) => (repair ? repair.act === "HealAll" : to !== null)) ===
    true;

export const isDatagram = ({ family }: MessageFrame, picture: Picture): boolean =>
  picture.faults?.datagrams === true && (family === "election" || isPaxos(picture));

/** True if two messages to one receiver can swap places. A TCP connection preserves order. */
export const canReorder = (a: MessageFrame, b: MessageFrame, picture: Picture): boolean =>
  a.id !== b.id && a.to === b.to && (a.lane !== b.lane || isDatagram(a, picture));

/** Returns a short name for the selection, or null for a partition, which has none. */
export function selectionName(selection: NonNullable<Selection>, picture: Picture): string | null {
  switch (selection.kind) {
    case "server":
      return hostName(serverHost(selection.sid), picture);
    case "client":
      return hostName(selection.host, picture);
    case "flight":
      return picture.flights.find(({ flight }) => flight.id === selection.id)?.flight.kind ?? null;
    case "way":
      return `${hostName(selection.a, picture)}–${hostName(selection.b, picture)}`;
    case "znode":
      return selection.path;
    case "site":
      return isolate(selection.name);
    case "partition":
      return null;
  }
}

/** With fewer servers, every partition separates a single one from the others. */
export const canSplitIntoGroups = ({ servers }: Picture): boolean => servers.length >= 4;
