// The blocked links and ports, and the messages on them.
import type { FaultsFrame, Host, LinkDirection, MessageFrame } from "../../types";

/** The script name and the conventional number of each port, by the fault that blocks it. */
export const PORTS = {
  QuorumPort: { name: "quorum", number: "2888" },
  ElectionPort: { name: "election", number: "3888" },
} as const;

export type Network = { cuts: readonly LinkDirection[]; blockedLanes: readonly string[] };

const isPortFault = (act: string): act is keyof typeof PORTS => Object.hasOwn(PORTS, act);

/** Returns the script names of the blocked ports of one server, or of all servers. */
export const blockedPorts = (
  faults: Pick<FaultsFrame, "lasting"> | null,
  server?: Host,
): string[] =>
  (faults?.lasting ?? []).flatMap(({ act, host }) =>
    isPortFault(act) && host === (server ?? host) ? [PORTS[act].name] : [],
  );

export const isStopped = ({ from, to, lane }: MessageFrame, network: Network): boolean =>
  network.blockedLanes.includes(lane) ||
  network.cuts.some((link) => link.from === from && link.to === to);
