// The form of an act: a field for each of its arguments, why it cannot be done now, and the line that it becomes. Pure.
import { FORMS } from "../core/acts";
import type { ServerFrame } from "../core/types";
import { called, isUp, scriptHost, scriptName, serverHost } from "../model/hosts";
import type { Picture, Selection } from "../model/picture";
import { zxidWords } from "../pieces/epoch";
import { hasSession, isHarmed, lasts } from "../shell/acts";
import { type Condition, type Offered, OFFERS, type Premise } from "./offers";

type Arg = (typeof FORMS)[Offered]["args"][number];

/** `value` is how a script says it. Without a `label` the catalogue has words for it. */
export type Choice = { value: string; label?: string; leads?: boolean };
export type Unit = "ms" | "s" | "percent";

export type Field = { key: string; name: Arg[1] } & (
  | { is: "servers"; choices: Choice[]; value: string[] }
  | { is: "way"; choices: Choice[]; from: string; to: string }
  | { is: "choice"; choices: Choice[]; value: string }
  | { is: "number"; min: number; max: number; unit: Unit | null; value: number; write: (value: number) => string }
);

/** The longest time that a script can name. */
const HOUR_S = 3600;
const PACKETS = [
  "NOTIFICATION", "FOLLOWERINFO", "LEADERINFO", "ACKEPOCH", "DIFF", "TRUNC", "SNAP", "NEWLEADER", "UPTODATE",
  "REQUEST", "PROPOSAL", "ACK", "COMMIT", "INFORM", "SYNC", "PING",
];
const OF_PAXOS = ["PREPARE", "PROMISE", "ACCEPT", "ACCEPTED", "NACK"];

const isPaxos = ({ servers }: Picture): boolean => servers.some(({ paxos }) => paxos);

const PREMISES: { readonly [P in Premise]: (picture: Picture) => boolean } = {
  zookeeper: (picture) => !isPaxos(picture),
  peers: ({ servers }) => servers.length > 1,
  datagrams: ({ faults }) => faults?.datagrams === true,
  cut: ({ cuts }) => cuts.length > 0,
  harm: isHarmed,
  flight: ({ flights }) => flights.some(({ lost }) => !lost),
  session: ({ clients }) => clients.some(hasSession),
  followers: ({ servers }) => servers.some(({ up }) => up?.role === "Following"),
  trouble: ({ faults }) => faults?.trouble === true,
};

const CONDITIONS: { readonly [C in Condition]: (server: ServerFrame, picture: Picture) => boolean } = {
  up: isUp,
  down: (server) => !isUp(server),
  running: (server, picture) => isUp(server) && !lasts("Pause", server, picture),
  paused: (server, picture) => lasts("Pause", server, picture),
  writing: ({ disk }) => disk === "writing",
  full: (server, picture) => lasts("FillDisk", server, picture),
  copied: (server, picture) => !isUp(server) && lasts("CopyDisk", server, picture),
};

const fitting = (act: Offered, picture: Picture): ServerFrame[] => {
  const { server: condition } = OFFERS[act];
  return picture.servers.filter((server) => !condition || CONDITIONS[condition](server, picture));
};

/** What is missing for an act, whatever its form says. */
export function hindrance(act: Offered, picture: Picture): Premise | Condition | null {
  const { needs = [], server = null } = OFFERS[act];
  return needs.find((premise) => !PREMISES[premise](picture)) ?? (fitting(act, picture).length > 0 ? null : server);
}

/** The hosts that a selection is about, as a script names them. */
function aimedAt(selection: Selection, picture: Picture): string[] {
  const named = (...hosts: string[]): string[] => hosts.map((host) => scriptHost(host, picture));
  if (selection?.kind === "server") return named(serverHost(selection.sid));
  if (selection?.kind === "client") return named(selection.host);
  if (selection?.kind === "way") return named(selection.a, selection.b);
  const flight = picture.flights.find(({ flight }) => flight.id === selection?.id)?.flight;
  return flight ? named(flight.from, flight.to) : [];
}

/** The fields as they are at first: aimed at what is selected, as far as that fits. */
export function fieldsOf(act: Offered, picture: Picture, selection: Selection): Field[] {
  const aimed = aimedAt(selection, picture);
  const asChoice = (server: ServerFrame): Choice =>
    ({ value: scriptName(server), label: called(serverHost(server.sid), picture.servers), leads: server.up?.role === "Leading" });
  const servers = picture.servers.map(asChoice);
  const clients = (only = picture.clients): Choice[] => only.map(({ name }) => ({ value: name, label: name.toUpperCase() }));
  const taken: string[] = [];
  /** One that no earlier field has. */
  const another = (choices: Choice[]): string => {
    const free = choices.map(({ value }) => value).filter((value) => !taken.includes(value));
    const one = aimed.find((value) => free.includes(value)) ?? free[0] ?? choices[0]?.value ?? "";
    taken.push(one);
    return one;
  };
  const records = [...new Map(picture.servers.flatMap(({ log }) => log).map(({ zxid }) => [`(${zxid.epoch},${zxid.counter})`, zxidWords(zxid)]))]
    .map(([value, label]) => ({ value, label })).reverse();

  return FORMS[act].args.map(([key, name, type]): Field => {
    const choice = (choices: Choice[]): Field => ({ key, name, is: "choice", choices, value: another(choices) });
    const way = (choices: Choice[]): Field => ({ key, name, is: "way", choices, from: another(choices), to: another(choices) });
    const number = (min: number, max: number, unit: Unit | null = null, write: (value: number) => string = String): Field =>
      ({ key, name, is: "number", min, max, unit, write, value: OFFERS[act].first?.[name] ?? 1 });
    switch (type) {
      case "ServerSelector": {
        const choices = fitting(act, picture).map(asChoice);
        const others = choices.map(({ value }) => value).filter((value) => name === "named" || !taken.includes(value));
        return { key, name, is: "servers", choices, value: taken.length > 0 ? others : [another(choices)] };
      }
      case "Direction": return way([...servers, ...clients()]);
      case "ServerDirection": return way(servers);
      case "HostName": return choice([...servers, ...clients()]);
      case "ServerId": return choice(servers);
      case "ClientName": return choice(clients(picture.clients.filter(hasSession)));
      case "CrashOutcome": return choice([{ value: "nothing" }, { value: "all" }]);
      case "MessageKind": return choice([{ value: "*" }, ...(isPaxos(picture) ? OF_PAXOS : PACKETS).map((value) => ({ value, label: value }))]);
      case "CorruptionTarget": return choice([
        ...records.map(({ value, label }) => ({ value: `record ${value}`, label })),
        { value: "current-epoch", label: "currentEpoch" }, { value: "accepted-epoch", label: "acceptedEpoch" },
      ]);
      case "Pair": return choice([{ value: "(9,9)", label: "e9·9" }, ...records, { value: "(0,0)", label: "e0·0" }]);
      case "Duration": return number(1, HOUR_S * 1000, "ms", (ms) => `${ms}ms`);
      case "ClockJump": return number(-HOUR_S, HOUR_S, "s", (s) => (s < 0 ? `back ${-s}s` : `${s}s`));
      case "Ppm": return number(-10, 10, "percent", (percent) => String(percent * 10_000));
      case "Percent": return number(0, 99, "percent");
      case "FaultCount": return number(1, 100);
      case "u32":
      case "u64": return number(0, 2 ** 32 - 1);
    }
  });
}

/** What is wrong with what was filled in. */
export function mistake(fields: readonly Field[]): "nobody" | "same" | "number" | null {
  const ends = fields.flatMap((field) => (field.is === "choice" && ["one", "other"].includes(field.name) ? [field.value] : []));
  for (const field of fields) {
    if (field.is === "servers" && field.value.length === 0) return "nobody";
    if (field.is === "way") ends.push(field.from, field.to);
    if (field.is === "number" && !(Number.isInteger(field.value) && field.value >= field.min && field.value <= field.max)) return "number";
  }
  return new Set(ends).size < ends.length ? "same" : null;
}

/** The line of a script. */
export function lineOf(act: Offered, fields: readonly Field[]): string {
  const written = (field: Field): string => {
    switch (field.is) {
      case "servers": return field.value.join(",");
      case "way": return `${field.from}->${field.to}`;
      case "choice": return field.value;
      case "number": return field.write(field.value);
    }
  };
  return [FORMS[act].word, ...fields.flatMap((field) => [field.key, written(field)])].filter(Boolean).join(" ");
}
