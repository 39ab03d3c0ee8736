// The order of the hosts. It keeps the sides of a run's partitions together, and its sites.
import type { Host, LinkDirection, ServerFrame } from "../../../engine/types";
import { serverHost } from "../../../engine/model/hosts";
import type { Picture } from "../../../engine/model/picture/picture";
import type { StageSet } from "../../../engine/model/picture/stage-set";
import { memoized } from "../../../ui/cache";
import { paxosRole } from "../paxos-figure";
import { isCutOff, type Sides, sidesOf } from "../sides";
import { orderKeeping } from "./seat-order";
import type { Seat } from "./types";

/** A long run can have many partitions. Only the first few decide the order. */
const PARTITIONS_MAX = 8;
const STEPS_MAX = 20_000;

/** The partitions of the whole recorded run, also those after the cursor, and of compared runs. */
function partitionsOf(picture: Picture, servers: readonly Host[]): LinkDirection[][] {
  const { history, comparedRuns = history ? [history] : [] } = picture;
  const distinct = new Map<string, LinkDirection[]>();
  const recorded = comparedRuns.flatMap((run) => run.cutsBetween(0, STEPS_MAX));
  for (const cuts of picture.set?.partitions ?? recorded.map(({ state }) => state)) {
    const sides = sidesOf(servers, cuts);
    if (sides.length > 1) distinct.set(sides.join("|"), cuts);
    if (distinct.size === PARTITIONS_MAX) break;
  }
  return [...distinct.values()];
}

/** Gathers the members of each group, and otherwise changes the order as little as possible. */
function gathered(order: readonly Host[], groups: Sides): Host[] {
  const rankOf = (host: Host): number => {
    const members = groups.find((group) => group.includes(host)) ?? [host];
    const places = members.map((member) => order.indexOf(member));
    const middle = places.reduce((sum, place) => sum + place) / places.length;
    // A group whose middle is that of another one follows it if it begins later.
    return middle + Math.min(...places) / (order.length * order.length);
  };
  return [...order].sort((a, b) => rankOf(a) - rankOf(b));
}

/** Observers come last. In Paxos, the acceptors stand between the proposers. */
function byRole(servers: readonly ServerFrame[]): ServerFrame[] {
  const proposers = servers.filter(({ paxos }) => paxos?.proposer && !paxos.acceptor);
  const first = proposers.slice(0, Math.ceil(proposers.length / 2));
  const rankOf = (server: ServerFrame): number => {
    const { paxos, observer } = server;
    if (!paxos) return Number(observer);
    return first.includes(server) ? 0 : paxos.acceptor ? 1 : paxos.proposer ? 2 : 3;
  };
  return [...servers].sort((a, b) => rankOf(a) - rankOf(b));
}

/**
 * The clients at the two ends, each at the end that is nearer to its first server. If the run has a
 * partition, that is the end of the server's own side, so that the link need not cross the gap.
 */
function withClients(servers: readonly Seat[], clients: readonly Seat[], sides: Sides): Seat[] {
  const hosts = servers.map(({ host }) => host);
  const middle = (servers.length - 1) / 2;
  const placeOf = ({ home }: Seat): number => {
    if (home === null) return middle;
    const own = sides.find((side) => side.includes(home)) ?? hosts;
    const ends = [0, hosts.length - 1].filter((end) => own.includes(hosts[end] ?? ""));
    const place = hosts.indexOf(home);
    const [end] = ends;
    // The clients of one side keep the order of their servers.
    return end !== undefined && ends.length === 1 ? end + (place - end) / hosts.length : place;
  };
  const free = clients.filter(({ side }) => side === null).sort((a, b) => placeOf(a) - placeOf(b));
  const half = Math.ceil(free.length / 2);
  const least = Math.min(half + 1, free.filter((one) => placeOf(one) < middle).length);
  const most = Math.max(half - 1, free.filter((one) => placeOf(one) <= middle).length);
  const left = Math.max(least, Math.min(most, half));

  // A client that is cut off stands on its island.
  const inside = servers.flatMap((server, index) => {
    const isLast = servers[index + 1]?.side !== server.side;
    return [server, ...(isLast ? clients.filter(({ side }) => side === server.side) : [])];
  });
  return [...free.slice(0, left), ...inside, ...free.slice(left)];
}

const hostsOf = (servers: readonly ServerFrame[]): Host[] =>
  servers.map(({ sid }) => serverHost(sid));

const sitesOf = ({ faults }: Picture): Host[][] =>
  (faults?.sites ?? []).map((site) => site.servers.map(serverHost));

const clientsOf = ({ set, clients, firstServers }: Picture): StageSet["clients"] =>
  set?.clients ?? clients.map(({ host }) => ({ host, home: firstServers.get(host) }));

const cachedOrder = memoized(orderKeeping);

/** The order of a run's servers. Only a partition that no order suits changes it for a while. */
export function orderOf(picture: Picture): Host[] {
  const hosts = hostsOf(byRole(picture.servers));
  const partitions = partitionsOf(picture, hosts).map((blocked) => sidesOf(hosts, blocked));
  return cachedOrder(hosts, [sitesOf(picture), ...partitions]);
}

/**
 * Returns the seats of a picture, and then those during each partition of its run. `cuts` are the
 * blocked links that the picture may show.
 */
export function seatsOf(picture: Picture, cuts: readonly LinkDirection[]): Seat[][] {
  const servers = byRole(picture.servers);
  const hosts = hostsOf(servers);
  const sites = sitesOf(picture);
  const partitions = partitionsOf(picture, hosts);
  const order = orderOf(picture);

  return [cuts, ...partitions].map((blocked) => {
    const sides = sidesOf(hosts, blocked);
    const seats = gathered(order, sides).map((host): Seat => {
      const site = sites.findIndex((members) => members.includes(host));
      const paxos = servers[hosts.indexOf(host)]?.paxos;
      return {
        host,
        isClient: false,
        side: sides.findIndex((side) => side.includes(host)),
        site: site < 0 ? null : site,
        home: null,
        hasColumn: paxos?.acceptor ?? true,
        paxosRole: paxos && paxosRole(paxos),
      };
    });
    const clients = clientsOf(picture).map(({ host, home: first }): Seat => {
      const home = hosts.find((one) => first !== undefined && one === serverHost(first)) ?? null;
      const side = sides.findIndex((members) => isCutOff(host, members, hosts, blocked));
      return {
        host,
        isClient: true,
        side: side < 0 ? null : side,
        site: null,
        home: sides[side]?.[0] ?? home,
        hasColumn: false,
      };
    });
    return withClients(seats, clients, sidesOf(hosts, partitions[0] ?? cuts));
  });
}
