// Leaves out the clients that a story never names, such as one that only writes its first znodes.
import { sidOf } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import type { Host } from "../../engine/types";

export function withClients(picture: Picture, named: ReadonlySet<Host>): Picture {
  const isShown = (host: Host): boolean => sidOf(host) !== null || named.has(host);
  if (picture.clients.every(({ host }) => isShown(host))) return picture;
  return {
    ...picture,
    clients: picture.clients.filter(({ host }) => isShown(host)),
    flights: picture.flights.filter(({ flight }) => isShown(flight.from) && isShown(flight.to)),
  };
}
