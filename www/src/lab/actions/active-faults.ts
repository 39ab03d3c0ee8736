// Lists the faults that are in effect, each with the script lines that clear it.
import { FORMS } from "../../engine/action-definitions";
import type { FaultsFrame, Host } from "../../engine/types";
import { isKey, t } from "../../i18n/t.svelte";
import { PORTS } from "../../engine/model/picture/blocked-ports";
import {
  hostName,
  isUp,
  scriptHost,
  scriptName,
  serverHost,
  sidOf,
} from "../../engine/model/hosts";
import type { Picture, Selection } from "../../engine/model/picture/picture";
import { healLines } from "./available-actions";

export type ActiveFault = {
  kind: string;
  /** The affected host, or both ends of a link. */
  hosts: Host[];
  description: string;
  /** The label of the action that clears the fault. */
  remedy: string;
  lines: string[];
};

/** The divisor that converts each fault's value to the unit in its description. */
const UNITS = {
  Pause: 1,
  SlowDisk: 1e3,
  QuorumPort: 1,
  ElectionPort: 1,
  FillDisk: 1,
  JumpClock: 1e6,
  DriftClock: 1e4,
  Delay: 1e3,
  Jitter: 1e3,
  PacketLoss: 1,
  DuplicateAll: 1,
};
/** The longest duration that a script accepts. */
const HOUR_US = 3_600_000_000;

type Lasting = FaultsFrame["lasting"][number];
/** A fault that is reported with its current value, from which its repair follows. */
type Fault = Lasting & { act: keyof typeof UNITS };

const hasUnit = (fault: Lasting): fault is Fault => Object.hasOwn(UNITS, fault.act);

function clearingLine({ act, host, to, value, usual }: Fault, picture: Picture): string {
  const target = (to === null ? [host] : [host, to])
    .map((end) => scriptHost(end, picture))
    .join("->");
  switch (act) {
    case "Pause":
      return sidOf(host) === null ? `${target}: resume` : `resume ${target}`;
    case "FillDisk":
      return `free-disk ${target}`;
    case "QuorumPort":
    case "ElectionPort":
      return `unblock-port ${target} ${PORTS[act].name}`;
    case "DuplicateAll":
      return "heal";
    case "JumpClock":
      return `jump-clock ${target} ${value > 0 ? "back " : ""}${Math.min(Math.abs(value), HOUR_US)}us`;
    case "DriftClock":
    case "PacketLoss":
      return `${FORMS[act].word} ${target} ${usual}`;
    default:
      return `${FORMS[act].word} ${target} ${usual}us`;
  }
}

function describe(fault: Lasting, picture: Picture): ActiveFault[] {
  const { act, host, to, repair, values = "" } = fault;
  const line = hasUnit(fault) ? clearingLine(fault, picture) : repair?.line;
  // Backups are listed with the faults but are not one.
  if (line === undefined) return [];

  const key = `actions.active.${act}` as const;
  const args = {
    host: hostName(host, picture),
    to: hostName(to ?? "", picture),
    value: hasUnit(fault) ? fault.value / UNITS[fault.act] : values,
  };
  return [
    {
      kind: act,
      hosts: to === null ? [host] : [host, to],
      description: isKey(key) ? t(key, args) : act,
      remedy: remedyOf(act, line),
      lines: [line],
    },
  ];
}

function remedyOf(act: string, line: string): string {
  if (act === "Pause") return t("action.resume");
  return t(line === FORMS.HealAll.word ? "action.healAll" : "actions.active.clear");
}

export function activeFaults(picture: Picture): ActiveFault[] {
  const faults: ActiveFault[] = picture.servers
    .filter((server) => !isUp(server))
    .map((server) => ({
      kind: "Down",
      hosts: [serverHost(server.sid)],
      description: t("actions.active.Down", { host: hostName(serverHost(server.sid), picture) }),
      remedy: t("action.start"),
      lines: [`start ${scriptName(server)}`],
    }));
  const add = (kind: string, description: string, remedy: string, lines: string[]): void => {
    faults.push({ kind, hosts: [], description, remedy, lines });
  };

  const links = new Set(picture.cuts.map(({ from, to }) => [from, to].sort().join())).size;
  if (links > 0)
    add(
      "Blocked",
      t("actions.blockedLinks", { count: links }),
      t("action.heal"),
      healLines(picture.cuts, picture),
    );
  const held = picture.flights.filter((message) => message.held).length;
  if (held > 0)
    add("Held", t("actions.heldMessages", { count: held }), t("action.release"), ["release"]);
  faults.push(...(picture.faults?.lasting ?? []).flatMap((fault) => describe(fault, picture)));
  if (picture.faults?.trouble)
    add("Random", t("actions.active.Random"), t("actions.active.stop"), ["stop-chaos"]);
  return faults;
}

/** Returns the faults of a server or link that the selection's own actions do not clear. */
export function faultsOfSelection(selection: Selection, picture: Picture): ActiveFault[] {
  if (selection?.kind !== "server" && selection?.kind !== "way") return [];
  const hosts =
    selection.kind === "server" ? [serverHost(selection.sid)] : [selection.a, selection.b];
  return activeFaults(picture).filter(
    (fault) =>
      !["Down", "Pause", "DuplicateAll"].includes(fault.kind) &&
      fault.hosts.length === hosts.length &&
      fault.hosts.every((host) => hosts.includes(host)),
  );
}
