// The conditions for sentences about clients, their sessions and their locks.
import type { ClientFrame } from "../../src/engine/types";
import { about, type Claim, fieldOf, type World } from "./world";

const client = about("client");
const session = about("session");

const isConnected = ({ client, args }: Claim) =>
  client?.state === "Connected" && `S${client.server}` === args.server;
const hasEnded = (world: World, id: string | null) =>
  world.ephemerals(id).length === 0 &&
  !(
    world.hasSession(id) &&
    world
      .earliest(({ servers }) => servers.some(({ up, behind }) => up?.serving && !behind))
      ?.hasSession(id)
  );
const isUnaware = client(
  ({ world, client }) => client.state !== "Expired" && hasEnded(world, client.session),
);
const ownsClaim = (isOwned: boolean) =>
  client(({ world, client }) =>
    client.claims.some(
      ({ held, znode }) =>
        held &&
        (znode === undefined ||
          (world.committed.get(znode)?.ephemeral_owner === client.session) === isOwned),
    ),
  );
const waits = client(({ client }) => client.claims.some(({ held }) => !held));
const isWatching = ({ watches, state, expired_unaware }: ClientFrame) =>
  watches.length > 0 && state !== "Expired" && state !== "Closed" && !expired_unaware;
const isGone = session(({ world, session }) => hasEnded(world, session));
/** A local session is never replicated. */
const exists = session(
  ({ world, session }) =>
    world.hasSession(session) ||
    !world.latest(
      (then) =>
        then.servers.some(
          ({ up }) => up?.serving && up.sessions.some(({ id }) => id === session),
        ) && then.hasSession(session),
    ),
);
const tracks = (world: World, name: unknown, session: string) =>
  !world.isRemoved(name) &&
  world.running(name)?.sessions.some(({ id, expires_us }) => id === session && expires_us !== null);

export const CLIENTS = {
  "explain.client.Connected": client(
    (claim) =>
      isConnected(claim) &&
      [claim.world.up(claim.args.server)].some((up) => up && (up.serving || up.read_only)) &&
      !claim.client.paused &&
      !claim.client.expired_unaware &&
      !claim.world.isCut(claim.client.host, `s${claim.client.server}`),
  ),
  "explain.client.paused": client(
    (claim) => isConnected(claim) && claim.world.hasFault("Pause", claim.client.host),
  ),
  "explain.client.unaware": client(isConnected),
  "explain.client.Disconnected": client(({ client }) => client.state !== "Connected"),
  "explain.client.Expired": client(
    ({ world, client }) =>
      client.state === "Expired" && world.ephemerals(client.session).length === 0,
  ),
  "explain.client.expiring": client(
    ({ world, client }) =>
      client.state === "Expired" && world.ephemerals(client.session).length > 0,
  ),
  "explain.client.Closed": client(({ client }) => client.state === "Closed"),
  "explain.claim.held": ownsClaim(true),
  "explain.claim.registered": ownsClaim(true),
  "explain.claim.lost": ownsClaim(false),
  "explain.claim.waiting": waits,
  "explain.watch.ended": isUnaware,
  "explain.watch": client(({ client }) => isWatching(client)),
  "stage.client.watches": client(({ client }) => isWatching(client)),
  "inspector.watches.notified": about(
    "hosts",
    "path",
  )(({ world, hosts, path }) =>
    hosts.every((host) =>
      world.servers.some(({ sid }) =>
        world
          .delivered(`s${sid}`, host)
          .some((one) => one.kind === "watch event" && fieldOf(one, "path").endsWith(path)),
      ),
    ),
  ),
  "pieces.offline.is": client(({ client }) => client.state !== "Connected"),
  "pieces.crashed.is": client(({ client }) => client.session === null && client.server === null),
  "pieces.expired.is": isUnaware,
  "pieces.holds.is": ownsClaim(true),
  "pieces.waits.is": client(({ world, client }) =>
    client.claims.some(
      ({ held, path, waits_for }) =>
        !held &&
        [...world.committed.values()].some(
          (znode) =>
            znode.owner === waits_for &&
            znode.ephemeral_owner !== client.session &&
            znode.path.startsWith(path),
        ),
    ),
  ),
  "pieces.ephemeral.is": client(({ world, client: { host } }) => {
    const sessionIn = ({ clients }: World) => clients.find((one) => one.host === host)?.session;
    const last = world.latest(sessionIn);
    return last && world.ephemerals(sessionIn(last) ?? null).length > 0;
  }),
  "inspector.client.connected": client(isConnected),
  "inspector.client.moved": client(isConnected),
  "inspector.client.readOnly": client(
    (claim) =>
      isConnected(claim) && claim.world.latest((then) => then.up(claim.args.server)?.read_only),
  ),
  "inspector.client.connecting": client(({ client }) => client.state === "Disconnected"),
  "inspector.client.Expired": client(({ world, client }) => hasEnded(world, client.session)),
  "inspector.client.givenUp": client(({ client }) => client.state === "Expired"),
  "inspector.client.Closed": client(({ client }) => client.state === "Closed"),
  "inspector.client.expiredAt": isUnaware,
  "inspector.client.unaware": isUnaware,
  "inspector.client.paused.text": client(({ world, client }) =>
    world.hasFault("Pause", client.host),
  ),
  "inspector.client.noSession": client(({ client }) => client.session === null),
  "inspector.client.pending": client(({ client }) => client.pending.length > 0),
  "inspector.claim.held": ownsClaim(true),
  "inspector.claim.lost": ownsClaim(false),
  "inspector.claim.believes": ownsClaim(false),
  "inspector.claim.believes.text": ownsClaim(false),
  "inspector.claim.waiting": waits,
  "inspector.claim.waitingFor": waits,
  "inspector.session.active": exists,
  "inspector.session.expiring": exists,
  "inspector.session.expired": isGone,
  "inspector.session.closed": isGone,
  "inspector.session.unaware": isGone,
  "inspector.session.abandoned": session(({ world, session }) =>
    world.clients.every((one) => one.session !== session),
  ),
  "inspector.session.unclaimed": session(
    ({ world, session }) =>
      !world.latest(({ clients }) => clients.some((one) => one.session === session)),
  ),
  "inspector.session.deadline": session(({ world, args, session }) =>
    tracks(world, args.server, session),
  ),
  "inspector.session.untracked": session(({ world, session }) =>
    world.servers.every(({ sid, deposed }) => deposed ?? !tracks(world, sid, session)),
  ),
  "stage.deadline.frozenSession": about("due_us")(({ world, due_us }) =>
    world.servers.some(
      ({ paused, up }) => paused && up?.sessions.some(({ expires_us }) => expires_us === due_us),
    ),
  ),
  "stage.deadline.session": about("due_us")(({ world, due_us }) =>
    world.servers.some(({ sid }) =>
      world.running(sid)?.sessions.some(({ expires_us }) => expires_us === due_us),
    ),
  ),
};
