// The form of a fault: one field per argument, their validation, and the resulting script line.
import { FORMS } from "../../../engine/action-definitions";
import type { ClientFrame, ServerFrame } from "../../../engine/types";
import { formatZxid, formatZxidPair } from "../../../i18n/format";
import { blockedPorts } from "../../../engine/model/picture/blocked-ports";
import { hostName, isUp, scriptHost, scriptName, serverHost } from "../../../engine/model/hosts";
import type { Picture, Selection } from "../../../engine/model/picture/picture";
import { canHeal, hasFault, hasSession, isPaxos } from "../action-conditions";
import { type FaultName, FAULTS, type Requirement, type ServerCondition } from "./catalog";

type Argument = (typeof FORMS)[FaultName]["args"][number];

/** `value` is the script syntax. A choice without a `label` has a translated one. */
export type Choice = { value: string; label?: string; isLeader?: boolean };
export type Unit = "ms" | "s" | "percent";

/** `prefix` is the keyword that precedes the argument in a script. */
export type Field = { prefix: string; name: Argument[1] } & (
  | { type: "servers"; choices: Choice[]; value: string[] }
  | { type: "link"; choices: Choice[]; from: string; to: string }
  | { type: "choice"; choices: Choice[]; value: string }
  | {
      type: "number";
      min: number;
      max: number;
      unit: Unit | null;
      value: number;
      format: (value: number) => string;
    }
);

/** The longest duration that a script accepts. */
const HOUR_S = 3600;
const ZAB_PACKETS = [
  "NOTIFICATION",
  "FOLLOWERINFO",
  "LEADERINFO",
  "ACKEPOCH",
  "DIFF",
  "TRUNC",
  "SNAP",
  "NEWLEADER",
  "UPTODATE",
  "REQUEST",
  "PROPOSAL",
  "ACK",
  "COMMIT",
  "INFORM",
  "SYNC",
  "PING",
];
const PAXOS_PACKETS = ["PREPARE", "PROMISE", "ACCEPT", "ACCEPTED", "NACK"];

const REQUIREMENTS: Readonly<Record<Requirement, (picture: Picture) => boolean>> = {
  zookeeper: (picture) => !isPaxos(picture),
  peers: ({ servers }) => servers.length > 1,
  datagrams: ({ faults }) => faults?.datagrams === true,
  blockedLink: ({ cuts }) => cuts.length > 0,
  networkFault: canHeal,
  message: ({ flights }) => flights.some(({ lost }) => !lost),
  session: ({ clients }) => clients.some(hasSession),
  followers: ({ servers }) => servers.some(({ up }) => up?.role === "Following"),
  randomFaults: ({ faults }) => faults?.trouble === true,
};

const CONDITIONS: Readonly<
  Record<ServerCondition, (server: ServerFrame, picture: Picture, fault: FaultName) => boolean>
> = {
  up: isUp,
  down: (server) => !isUp(server),
  running: (server, picture) => isUp(server) && !hasFault("Pause", serverHost(server.sid), picture),
  leading: ({ sid, up }, picture) =>
    up?.role === "Leading" && up.serving && !hasFault("StallRequests", serverHost(sid), picture),
  paused: ({ sid }, picture) => hasFault("Pause", serverHost(sid), picture),
  writing: ({ disk }) => disk === "writing",
  full: ({ sid }, picture) => hasFault("FillDisk", serverHost(sid), picture),
  firewalled: ({ sid }, { faults }) => blockedPorts(faults, serverHost(sid)).length > 0,
  backedUp: (server, picture) =>
    !isUp(server) && hasFault("BackupDisk", serverHost(server.sid), picture),
  affected: ({ sid }, { faults }, fault) =>
    faults?.lasting.some(
      ({ host, repair }) => host === serverHost(sid) && repair?.act === fault,
    ) === true,
};

function eligibleServers(fault: FaultName, picture: Picture): ServerFrame[] {
  const condition = FAULTS[fault].server;
  return picture.servers.filter(
    (server) => !condition || CONDITIONS[condition](server, picture, fault),
  );
}

/** Returns what is missing for a fault to be injected now, or null if nothing is. */
export function missingFor(
  fault: FaultName,
  picture: Picture,
): Requirement | ServerCondition | null {
  const { needs, server = null } = FAULTS[fault];
  const unmet = needs.find((requirement) => !REQUIREMENTS[requirement](picture));
  return unmet ?? (eligibleServers(fault, picture).length > 0 ? null : server);
}

/** Returns the script names of the hosts that a selection refers to. */
function selectedHosts(selection: Selection, picture: Picture): string[] {
  const names = (...hosts: string[]): string[] => hosts.map((host) => scriptHost(host, picture));
  if (selection?.kind === "server") return names(serverHost(selection.sid));
  if (selection?.kind === "client") return names(selection.host);
  if (selection?.kind === "way") return names(selection.a, selection.b);
  if (selection?.kind !== "flight") return [];
  const message = picture.flights.find(({ flight }) => flight.id === selection.id)?.flight;
  return message ? names(message.from, message.to) : [];
}

/** Returns the zxids in the servers' logs, newest first. */
function loggedZxids({ servers }: Picture): Choice[] {
  const entries = servers.flatMap(({ log }) => log);
  const labels = new Map(entries.map(({ zxid }) => [formatZxidPair(zxid), formatZxid(zxid)]));
  return [...labels].map(([value, label]) => ({ value, label })).reverse();
}

/** Returns the initial fields of a fault, which target the selection where possible. */
export function fieldsOf(fault: FaultName, picture: Picture, selection: Selection): Field[] {
  const selected = selectedHosts(selection, picture);
  const serverChoice = (server: ServerFrame): Choice => ({
    value: scriptName(server),
    label: hostName(serverHost(server.sid), picture),
    isLeader: server.up?.role === "Leading",
  });
  const clientChoice = ({ name }: ClientFrame): Choice => ({
    value: name,
    label: name.toUpperCase(),
  });
  const servers = picture.servers.map(serverChoice);
  const hosts = [...servers, ...picture.clients.map(clientChoice)];

  const used: string[] = [];
  const pickUnused = (choices: Choice[]): string => {
    const unused = choices.map(({ value }) => value).filter((value) => !used.includes(value));
    const value =
      selected.find((host) => unused.includes(host)) ?? unused[0] ?? choices[0]?.value ?? "";
    used.push(value);
    return value;
  };

  return FORMS[fault].args.map(([prefix, name, type]): Field => {
    const choice = (choices: Choice[]): Field => ({
      prefix,
      name,
      type: "choice",
      choices,
      value: pickUnused(choices),
    });
    const link = (choices: Choice[]): Field => ({
      prefix,
      name,
      type: "link",
      choices,
      from: pickUnused(choices),
      to: pickUnused(choices),
    });
    const number = (
      min: number,
      max: number,
      unit: Unit | null = null,
      format: (value: number) => string = String,
    ): Field => ({
      prefix,
      name,
      type: "number",
      min,
      max,
      unit,
      format,
      value: FAULTS[fault].defaults[name] ?? 1,
    });
    switch (type) {
      case "ServerSelector": {
        const choices = eligibleServers(fault, picture).map(serverChoice);
        const rest = choices
          .map(({ value }) => value)
          .filter((value) => name === "named" || !used.includes(value));
        return {
          prefix,
          name,
          type: "servers",
          choices,
          value: used.length > 0 ? rest : [pickUnused(choices)],
        };
      }
      case "Direction":
        return link(hosts);
      case "ServerDirection":
        return link(servers);
      case "HostName":
        return choice(hosts);
      case "ServerId":
        return choice(servers);
      case "ClientName":
        return choice(picture.clients.filter(hasSession).map(clientChoice));
      case "PeerPort": {
        // The first choice is a port that the preselected server has blocked.
        const blocked = [
          ...blockedPorts(picture.faults, serverHost(Number(used[0]))),
          ...blockedPorts(picture.faults),
        ];
        const ports = fault === "UnblockPort" ? [...new Set(blocked)] : ["quorum", "election"];
        return choice(ports.map((value) => ({ value })));
      }
      case "CrashOutcome":
        return choice([{ value: "nothing" }, { value: "all" }]);
      case "MessageKind":
        return choice([
          { value: "*" },
          ...(isPaxos(picture) ? PAXOS_PACKETS : ZAB_PACKETS).map((value) => ({
            value,
            label: value,
          })),
        ]);
      case "CorruptionTarget":
        return choice([
          ...loggedZxids(picture).map((zxid) => ({ ...zxid, value: `record ${zxid.value}` })),
          { value: "current-epoch", label: "currentEpoch" },
          { value: "accepted-epoch", label: "acceptedEpoch" },
        ]);
      case "Pair":
        return choice([
          { value: "(9,9)", label: "9:9" },
          ...loggedZxids(picture),
          { value: "(0,0)", label: "0:0" },
        ]);
      case "Duration":
        return number(1, HOUR_S * 1000, "ms", (ms) => `${ms}ms`);
      case "ClockJump":
        return number(-HOUR_S, HOUR_S, "s", (s) => (s < 0 ? `back ${-s}s` : `${s}s`));
      case "Ppm":
        return number(-10, 10, "percent", (percent) => String(percent * 10_000));
      case "Percent":
        return number(0, 99, "percent");
      case "FaultCount":
        return number(1, 100);
      case "u32":
      case "u64":
        return number(0, 2 ** 32 - 1);
    }
  });
}

export function validate(fields: readonly Field[]): "noServer" | "sameHost" | "number" | null {
  const ends: string[] = [];
  for (const field of fields) {
    if (field.type === "servers" && field.value.length === 0) return "noServer";
    if (field.type === "link") ends.push(field.from, field.to);
    if (field.type === "choice" && (field.name === "one" || field.name === "other"))
      ends.push(field.value);
    if (
      field.type === "number" &&
      !(Number.isInteger(field.value) && field.value >= field.min && field.value <= field.max)
    )
      return "number";
  }
  return new Set(ends).size < ends.length ? "sameHost" : null;
}

function argumentText(field: Field): string {
  switch (field.type) {
    case "servers":
      return field.value.join(",");
    case "link":
      return `${field.from}->${field.to}`;
    case "choice":
      return field.value;
    case "number":
      return field.format(field.value);
  }
}

export function faultLine(fault: FaultName, fields: readonly Field[]): string {
  const { word } = FORMS[fault];
  const args = fields.flatMap((field) => [field.prefix, argumentText(field)]);
  return [word, ...args].filter(Boolean).join(" ");
}
