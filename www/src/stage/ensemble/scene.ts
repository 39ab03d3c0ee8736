// Builds everything on the stage that stays in place during a step: figures, links, vote arrows,
// boundaries and labels. A pure function of the picture and the options.
import type { Host, LogEntry, ServerFrame, Sid } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import { hasStarted, serverHost } from "../../engine/model/hosts";
import type { Picture, Selection } from "../../engine/model/picture/picture";
import type { Box, Point, Size } from "../pieces/marks";
import { memoized } from "./cache";
import { clientFigure } from "./client-figure";
import { figureContent, type FigureContent, serverFigure } from "./server-figure";
import { faultFlags, serverFlags, type Flag } from "./flags";
import { moved } from "./geometry";
import type { Item, Scene, SiteDrawing } from "./scene-items";
import { hostAreas, layOut, type Layout, type LayoutInput, type SiteLayout } from "./layout";
import type { Lines } from "./label-placement";
import { linesOf, linksOf } from "./links";
import { partitionOf } from "./partition-boundary";
import type { StagePart } from "./detail-levels";
import { paxosFigure, paxosRole } from "./paxos-figure";
import { pinFlags } from "./flag-placement";
import { addFaultLabels } from "./fault-labels";
import { pinReasons } from "./reason-labels";
import type { Figure } from "./figure-rows";
import { beliefs, ownPicture } from "./see-as-host";
import { markViolations } from "./violation-marks";
import { voteArrows } from "./vote-arrows";

/** The size is in sixteenths of a rem. */
export type SceneOptions = Size &
  Pick<LayoutInput, "corners" | "present" | "omitsLogs" | "buttons"> & {
    /** The znode whose value the servers show. */
    path: string | null;
    hidden?: readonly StagePart[] | undefined;
    /** Shows the ensemble as this host believes it to be. */
    viewpoint?: Host | null | undefined;
    /** The entries that each server removed in its last truncation. */
    truncated?: ReadonlyMap<Sid, readonly LogEntry[]> | undefined;
    /** Without it, the servers of a run with sites stand in a ring like any others. */
    sites?: SiteSupport | undefined;
    overlay?: Overlay | undefined;
  };

/** What the labels of sites avoid if they can. */
export type SiteHints = { boundaries: Box[]; links: Lines };

export type SiteSupport = SiteLayout & {
  draw: (layout: Layout, picture: Picture, obstacles: Box[], avoided: SiteHints) => SiteDrawing;
};

/** Lets a page choose the layout, change what a figure shows, and change the finished scene. */
export type Overlay = {
  layOut?: (size: Size) => Layout;
  content?: (content: FigureContent, server: ServerFrame) => FigureContent;
  refine: (scene: Scene, picture: Picture) => Scene;
  extraHeight?: number;
};

// Most steps change one figure at most.
const cachedFigure = memoized(serverFigure);

const PAXOS_BANDS = [["proposer"], ["acceptor", "peer"], ["learner"]];

function layoutInput(
  { servers, clients, firstServers, faults }: Picture,
  options: SceneOptions,
): LayoutInput {
  const { width, height, corners, present, omitsLogs, buttons } = options;
  const roles = servers.map(({ paxos }) => paxos && paxosRole(paxos));
  const bands = PAXOS_BANDS.map((band) =>
    servers.filter((_, index) => band.includes(roles[index] ?? "")),
  ).filter((band) => band.length > 0);
  const isPaxos = bands.length > 0;
  const ordered = (isPaxos ? bands.flat() : servers).map(({ sid }) => sid);
  const sites = (options.sites && faults?.sites)?.map((site) => site.servers) ?? [];
  const others = ordered.filter((sid) => !sites.flat().includes(sid));
  const groups = [...sites, others].filter((group) => group.length > 0);
  return {
    ...(sites.length > 0 && { sites: groups.map((group) => group.length) }),
    width,
    height,
    corners,
    present,
    omitsLogs,
    buttons,
    extraHeight: options.overlay?.extraHeight,
    servers: groups.flat().map(serverHost),
    clients: clients.map(({ host }) => {
      const first = firstServers.get(host);
      return { host, home: first === undefined ? null : serverHost(first) };
    }),
    paxos: isPaxos
      ? { groups: bands.map((band) => band.length), peers: roles.includes("peer") }
      : null,
  };
}

export function buildScene(whole: Picture, options: SceneOptions): Scene | null {
  const { hidden = [], viewpoint, overlay } = options;
  if (whole.servers.length === 0) return null;
  const layout = overlay?.layOut?.(options) ?? layOut(layoutInput(whole, options), options.sites);
  if (!layout) return null;
  const picture = viewpoint ? ownPicture(whole, viewpoint) : whole;
  const partition = partitionOf(layout, picture);
  const scene: Scene = {
    layout,
    hidden,
    servers: picture.servers,
    hosts: [
      ...serverItems(layout, picture, whole.servers, options),
      ...clientItems(layout, picture),
    ],
    notes: [],
    links: viewpoint ? [] : linksOf(layout, picture, partition),
    arrows: hidden.includes("votes") ? [] : voteArrows(layout, picture.servers),
    partition,
    sites: null,
    spots: [],
    highlights: [],
  };
  if (viewpoint) {
    const { items, links } = beliefs(layout, whole, viewpoint);
    scene.hosts.push(...items);
    scene.spots.push(...links);
  } else {
    addLabels(scene, picture, options.sites);
  }
  for (const server of picture.servers)
    pinFlags(scene, serverHost(server.sid), flagsOf(server, picture, options));
  // The ice says that a client is paused, but not for how long.
  for (const { host } of picture.clients)
    pinFlags(
      scene,
      host,
      faultFlags(host, picture).filter(({ shorter }) => shorter),
    );
  markViolations(scene, picture);
  pinReasons(scene, picture, Boolean(viewpoint));
  return overlay?.refine(scene, picture) ?? scene;
}

/** Truncated entries stay in view until the log is empty or ends in another epoch. */
function withTruncated(server: ServerFrame, removed: readonly LogEntry[] = []): ServerFrame {
  const [first] = removed;
  const last = server.log.at(-1);
  if (!first || last?.zxid.epoch !== first.zxid.epoch) return server;
  // Only the first one, so that the remaining log stays in view.
  return { ...server, log: [...server.log, first] };
}

function flagsOf(server: ServerFrame, picture: Picture, options: SceneOptions): Flag[] {
  const { path, truncated, hidden = [], viewpoint } = options;
  const flags = serverFlags(
    server,
    picture,
    path !== null && picture.data.read(server, path).stale,
  );
  // New entries often replace the truncated ones in the same step.
  const [removed, ...more] = truncated?.get(server.sid) ?? [];
  const { mark, servers: changed } = picture.frame;
  if (removed && mark === "truncated" && changed.some(({ sid }) => sid === server.sid)) {
    const zxid = formatZxid(removed.zxid) + (more.length > 0 ? ` +${more.length}` : "");
    const text = t("stage.flag.truncated", { zxid });
    flags.unshift({ topic: "tile.truncated", text, tone: "neutral", icon: "scissors" });
  }
  const hides = ({ tone, icon }: Flag): boolean =>
    tone === "viewer"
      ? Boolean(viewpoint) || hidden.includes("beliefs")
      : (icon === "sync" && hidden.includes("phases")) ||
        (icon === "scissors" && hidden.includes("names"));
  return flags.filter((one) => !hides(one));
}

function hostItem(
  selects: NonNullable<Selection>,
  host: Host,
  origin: Point,
  figure: Figure,
): Item {
  const boxes = figure.boxes.map((box) => moved(box, origin));
  return { key: host, host, selects, origin, marks: figure.marks, boxes, box: boxes[0] as Box };
}

function serverItems(
  layout: Layout,
  picture: Picture,
  all: readonly ServerFrame[],
  options: SceneOptions,
): Item[] {
  const { path, truncated, overlay, omitsLogs } = options;
  const hidden = [...(options.hidden ?? []), ...(omitsLogs ? ["logs" as const] : [])];
  return picture.servers.flatMap((server): Item[] => {
    const { sid, paxos } = server;
    const host = serverHost(sid);
    const slot = layout.servers.get(host);
    if (!slot) return [];
    const style = { size: layout.size, metrics: layout.metrics, facing: slot.facing };
    const selects = { kind: "server", sid } as const;
    if (paxos)
      return [hostItem(selects, host, slot.anchor, paxosFigure({ ...server, paxos }, all, style))];
    const read = path === null ? null : { ...picture.data.read(server, path), path };
    const shown = picture.isFromStatus ? server : withTruncated(server, truncated?.get(sid));
    const content = figureContent(shown, read, hasStarted(server, picture), hidden);
    return [
      hostItem(
        selects,
        host,
        slot.anchor,
        cachedFigure(overlay?.content?.(content, server) ?? content, style),
      ),
    ];
  });
}

function clientItems(layout: Layout, picture: Picture): Item[] {
  return picture.clients.flatMap((client): Item[] => {
    const { host } = client;
    const slot = layout.clients.get(host);
    if (!slot) return [];
    // The result of a call in an earlier session would look like one of the current session.
    const isEarlier = client.done.at(-1)?.call === picture.callBeforeSession?.(host);
    const figure = clientFigure(
      isEarlier ? { ...client, done: [] } : client,
      picture.clients,
      picture.running.get(host),
      layout.clientSize,
      slot.buttons?.height,
    );
    const item = hostItem({ kind: "client", host }, host, slot.anchor, figure);
    // Messages must not stop behind the buttons.
    return [slot.buttons ? { ...item, boxes: [...item.boxes, slot.buttons] } : item];
  });
}

/** Adds the labels of sites, boundaries and links. */
function addLabels(scene: Scene, picture: Picture, sites?: SiteSupport): void {
  const { layout, partition } = scene;
  const taken = [...layout.reserved, ...hostAreas(layout)];
  if (sites && layout.regions.length > 0) {
    const links = linesOf({ ...scene, links: scene.links.filter(({ connected }) => connected) });
    scene.sites = sites.draw(layout, picture, taken, { boundaries: partition?.boxes ?? [], links });
    scene.notes.push(...scene.sites.notes);
    taken.push(...scene.sites.notes.map(({ box }) => box));
  }
  addFaultLabels(scene, picture, taken);
}
