// Chooses what the picture on a card shows, from the screen's view and from what its text names.
import { formatZxid } from "../../src/i18n/format";
import type { Mark } from "../../src/stage/pieces/marks";
import { drawClients, namedClients } from "./clients";
import type { CoverState } from "./cover-states";
import { drawLogs } from "./logs";
import { drawPaxos } from "./paxos";
import { drawServers, isAboutElection } from "./servers";
import { drawZnodes, followsZnode } from "./znodes";

export function drawCover(state: CoverState): Mark[] {
  const { picture, logs, look, named } = state;
  if (picture.servers.some(({ paxos }) => paxos)) return drawPaxos(state);
  if (look.view === "logs") return drawLogs(state);

  const clients = namedClients(state);
  // An expired session has no znodes or watches left to draw, unless its client still claims one.
  if (clients.some(({ expired_unaware, claims }) => expired_unaware && claims.length === 0))
    return drawClients(state);
  if (look.view === "data" || clients.some(followsZnode)) return drawZnodes(state);
  if (look.evidence?.kind === "election") return drawServers(state);
  if (hasUnreachableServer(state) || isAboutElection(state)) return drawServers(state);
  if (logs.columns.some((zxid) => zxid && named.has(formatZxid(zxid)))) return drawLogs(state);
  return clients.length > 0 && picture.faults?.quorum ? drawClients(state) : drawServers(state);
}

function hasUnreachableServer({ picture: { servers, clients, cuts } }: CoverState): boolean {
  const isServer = (host: string): boolean => clients.every((client) => client.host !== host);
  return (
    servers.some(({ paused }) => paused) ||
    cuts.some(({ from, to }) => isServer(from) && isServer(to))
  );
}
