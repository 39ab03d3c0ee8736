// Chooses what the picture on a card shows, from the moment's view and from what its text names.
import { formatZxid } from "../../src/i18n/format";
import type { Mark } from "../../src/stage/pieces/marks";
import { drawClients, namedClients } from "./clients";
import type { CoverMoment } from "./cover-moments";
import { drawLogs } from "./logs";
import { drawPaxos } from "./paxos";
import { drawServers, isAboutElection } from "./servers";
import { drawZnodes, followsZnode } from "./znodes";

export function drawCover(moment: CoverMoment): Mark[] {
  const { picture, logs, look, named } = moment;
  if (picture.servers.some(({ paxos }) => paxos)) return drawPaxos(moment);
  if (look.view === "logs") return drawLogs(moment);

  const clients = namedClients(moment);
  // An expired session has no znodes or watches left to draw, unless its client still claims one.
  if (clients.some(({ expired_unaware, claims }) => expired_unaware && claims.length === 0))
    return drawClients(moment);
  if (look.view === "data" || clients.some(followsZnode)) return drawZnodes(moment);
  if (look.evidence?.kind === "election") return drawServers(moment);
  if (hasUnreachableServer(moment) || isAboutElection(moment)) return drawServers(moment);
  if (logs.columns.some((zxid) => zxid && named.has(formatZxid(zxid)))) return drawLogs(moment);
  return clients.length > 0 && picture.faults?.quorum ? drawClients(moment) : drawServers(moment);
}

function hasUnreachableServer({ picture: { servers, clients, cuts } }: CoverMoment): boolean {
  const isServer = (host: string): boolean => clients.every((client) => client.host !== host);
  return (
    servers.some(({ paused }) => paused) ||
    cuts.some(({ from, to }) => isServer(from) && isServer(to))
  );
}
