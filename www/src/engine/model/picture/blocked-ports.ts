// Which messages the blocked links and ports stop.
import type { FaultsFrame, Host, LinkDirection, MessageFrame } from "../../types";
import { sidOf } from "../hosts";

/** The script name and the conventional number of each port, by the fault that blocks it. */
export const PORTS = {
  QuorumPort: { name: "quorum", number: "2888" },
  ElectionPort: { name: "election", number: "3888" },
} as const;

export type Network = { cuts: readonly LinkDirection[]; faults: FaultsFrame | null };

const isPortFault = (act: string): act is keyof typeof PORTS => Object.hasOwn(PORTS, act);

/** Returns the script names of the blocked ports of one server, or of all servers. */
export const blockedPorts = (faults: FaultsFrame | null, server?: Host): string[] =>
  (faults?.lasting ?? []).flatMap(({ act, host }) =>
    isPortFault(act) && host === (server ?? host) ? [PORTS[act].name] : [],
  );

export function isStopped(
  { from, to, lane, family }: MessageFrame,
  { cuts, faults }: Network,
): boolean {
  if (cuts.some((link) => link.from === from && link.to === to)) return true;
  if (!faults?.lasting.length || sidOf(from) === null || sidOf(to) === null) return false;
  const ports = blockedPorts(faults, lane.endsWith("a") ? to : from);
  return family === "election"
    ? !faults.datagrams && ports.includes("election")
    : ports.includes("quorum");
}
