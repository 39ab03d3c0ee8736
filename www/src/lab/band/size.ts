// The height of the band. It depends only on which servers exist, so that nothing moves in a run.
import type { ServerFrame } from "../../engine/types";

/** In sixteenths of a rem, like all sizes of the band. */
const LEAST_HEIGHT = 152;
const LEAST_ROW = 18;
const HEADING_AND_PADDING = 36;
/** Makes the smallest text as large as that of the stage in presentation mode. */
export const PRESENT_ZOOM = 1.05;

/** The servers that have a row: in Paxos, only the acceptors. */
export const listedServers = (servers: readonly ServerFrame[]): ServerFrame[] =>
  servers.filter(({ paxos }) => paxos?.acceptor ?? true);

export const bandHeight = (servers: readonly ServerFrame[]): number =>
  Math.max(LEAST_HEIGHT, HEADING_AND_PADDING + LEAST_ROW * listedServers(servers).length);
