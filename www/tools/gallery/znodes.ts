// A card's picture of the data: a few znodes, and the clients that own, watch or wait for them.
import type { ClientFrame } from "../../src/engine/types";
import { t } from "../../src/i18n/t.svelte";
import { mainClaim } from "../../src/stage/ensemble/client-figure";
import { linePath } from "../../src/stage/ensemble/geometry";
import { flag } from "../../src/stage/pieces/chip";
import type { Mark, Piece, Point } from "../../src/stage/pieces/marks";
import { claimText } from "../../src/stage/znodes/labels";
import { clientAt, lastActivity, namedClients } from "./clients";
import type { CoverState } from "./cover-states";
import { CENTER, centeredAt, MARGIN, notesAt, spread } from "./drawing";
import { drawTree } from "./tree";
import { znodeCard } from "./znode-card";

const COLUMNS_MAX = 4;

/** True if a client has claimed or watched a znode. */
export const followsZnode = ({ claims, watches, notifications = [] }: ClientFrame): boolean =>
  claims.length + watches.length + notifications.length > 0;

/** A solid line leads from a client to its ephemeral znode, and a dashed line to one that it watches. */
export function drawZnodes(state: CoverState): Mark[] {
  const { tree } = state;
  const clients = shownClients(state).slice(0, COLUMNS_MAX);
  const paths = [...new Set(shownPaths(clients, state))].slice(0, COLUMNS_MAX);
  if (paths.length === 0 || !clients.some(followsZnode)) return drawTree(state);

  // A single client has its notes beside it.
  const isSingle = clients.length === 1 && paths.length === 1;
  const middle = isSingle ? CENTER.x - 56 : CENTER.x;
  const width = 2 * middle - MARGIN;
  const znodePlace = (path: string): Point => ({
    x: spread(middle, width / paths.length, paths.indexOf(path), paths.length),
    y: 23,
  });
  const pitch = width / clients.length;
  const notes = clients.map((client) => statusOf(client, pitch - 4));
  const lineCount = isSingle ? 0 : Math.max(...notes.map(({ length }) => length));
  const y = 108 - 15 * lineCount;

  const marks = clients.flatMap((client, index) => {
    const place = { x: spread(middle, pitch, index, clients.length), y };
    const linesTo = (targets: string[], dash: string): Mark[] =>
      paths
        .filter((path) => targets.includes(path))
        .map((path) => linePath([{ ...place, y: y - 14 }, znodePlace(path)]))
        .map((d) => ({ d, dash, stroke: "m-client", width: 2 }));
    return [
      ...linesTo(ownedBy(client, state), "none"),
      ...linesTo(watchedBy(client), "5 4"),
      clientAt(place, client, isSingle ? 1 : 0.78, state),
      notesAt(place, 28, isSingle ? "right" : "below", notes[index] ?? []),
    ];
  });
  const cards = paths.map((path) =>
    centeredAt(znodePlace(path), znodeCard(path, tree.get(path), width / paths.length - 4)),
  );
  return [...marks, ...cards];
}

function shownClients(state: CoverState): ClientFrame[] {
  const named = namedClients(state);
  const queuePosition = (client: ClientFrame): number => mainClaim(client)?.position ?? 0;
  return state.picture.clients
    .filter((client) => named.includes(client) || followsZnode(client))
    .sort((a, b) => queuePosition(a) - queuePosition(b));
}

/** The clients' znodes, or else the one that a single client was last notified about. */
function shownPaths(clients: readonly ClientFrame[], state: CoverState): string[] {
  const linked = clients.flatMap((client) => [
    ...watchedBy(client),
    ...ownedBy(client, state),
    ...client.claims.flatMap(({ lost, znode }) => (lost && znode ? znode : [])),
  ]);
  if (linked.length > 0) return linked;

  return clients.length === 1
    ? clients.flatMap(({ notifications }) => notifications?.at(-1)?.path ?? [])
    : [];
}

const ownedBy = ({ host }: ClientFrame, { tree }: CoverState): string[] =>
  tree.all().flatMap(({ owner, path }) => (owner === host ? path : []));

const watchedBy = ({ watches, expired_unaware }: ClientFrame): string[] =>
  expired_unaware ? [] : watches.map(({ path }) => path);

function statusOf(client: ClientFrame, room: number): Piece[] {
  const claim = mainClaim(client);
  if (!claim) return lastActivity(client, room).filter(({ box }) => box.width <= room);
  if (!claim.held) return [flag(t("stage.claim.waiting"), "neutral", "wait")];

  const forms = claim.lost
    ? [flag(t("gallery.believes"), "viewer"), flag(t("stage.claim.lost.short"), "viewer")]
    : [flag(claimText(claim, "holds"), "ok"), flag(claimText(claim, "holder"), "ok")];
  return forms.filter(({ box }) => box.width <= room).slice(0, 1);
}
