// Builds everything on the stage that stays in place during a step: cards, clients, links, boundaries,
// labels and panels. A pure function of the picture and the options.
import type { Host, LogEntry, ServerFrame, Sid } from "../core/types";
import { formatZxid } from "../i18n/format";
import { t } from "../i18n/t.svelte";
import { called, serverHost } from "../model/hosts";
import { alignedLogs } from "../model/logs";
import type { Picture, Selection } from "../model/picture";
import { flag } from "../pieces/chip";
import {
  explained,
  sized,
  type Box,
  type Mark,
  type Piece,
  type Point,
  type Size,
} from "../pieces/marks";
import { fitZxid, label, textWidth } from "../pieces/text";
import { memoized } from "./cache";
import { type CardContent, type CardStyle, logColumns, serverCard } from "./card";
import { clientFigure } from "./client-figure";
import { faultFlags, serverFlags, timeLeft, withTimeLeft } from "./flags";
import { centerOf, lengthInside, moved, segmentsOf, union, type Segment } from "./geometry";
import { layOut, withOverhang, type Layout, type LayoutInput, type SiteLayout } from "./layout";
import { linkLabels, linksOf, type Link } from "./links";
import {
  comparisonForms,
  comparisonOf,
  isVoteField,
  tallyForms,
  tallyOf,
  type Comparison,
  type Tally,
} from "./panels";
import { partitionOf, type Partition } from "./partition";
import { paxosCard, paxosRole } from "./paxos-card";
import { placeLabel, placePanel, type Placed } from "./placement";
import { hasWrongQuorum, statusForms } from "./status";
import { pointBeside, trackBetween } from "./tracks";

/** The size is in sixteenths of a rem. */
export type SceneOptions = Size & {
  reserve: number;
  present: boolean;
  selection: Selection;
  /** The znode whose value the cards show. */
  path: string | null;
  /** The entries that each server removed in its last truncation. */
  truncated?: ReadonlyMap<Sid, readonly LogEntry[]> | undefined;
  /** Without it, the servers of a run with sites stand in a ring like any others. */
  sites?: SiteSupport | undefined;
  overlay?: Overlay | undefined;
  /** The bugs that are injected into the run. */
  bugs?: readonly string[] | undefined;
  /** True while a question is open. The panels would hint at its answer. */
  asking?: boolean;
};

/** The regions of the sites, their marks for the backdrop, and their names and latencies. */
export type SiteDrawing = { regions: { name: string; box: Box }[]; marks: Mark[]; notes: Item[] };

export type SiteSupport = SiteLayout & {
  draw: (layout: Layout, picture: Picture, obstacles: Box[], boundaries: Box[]) => SiteDrawing;
};

/** Lets a lesson or the live page draw other cards, and change the finished scene. */
export type Overlay = {
  card: (content: CardContent, style: CardStyle) => Piece;
  refine: (scene: Scene, picture: Picture) => Scene;
  extraHeight?: LayoutInput["extraHeight"];
};

/** A drawing at `origin`. Its `boxes` are in stage coordinates and overlap no other item. */
export type Item = {
  key: string;
  origin: Point;
  marks: Mark[];
  boxes: Box[];
  /** The outline for pointers and the selection ring. */
  box: Box;
  host?: Host;
  /** The accessible name, unless it follows from `host` or `selects`. */
  name?: string;
  /** Appended to the accessible name of `host`. */
  nameSuffix?: string;
  selects?: NonNullable<Selection>;
};

export type Scene = {
  layout: Layout;
  hosts: Item[];
  /** The status line, the labels of links and boundaries, and the panels. */
  notes: Item[];
  links: Link[];
  partition: Partition | null;
  sites: SiteDrawing | null;
  tally: Tally | null;
  comparison: Comparison | null;
  /** Further highlights, under everything else. */
  spots?: Mark[];
};

// Most steps change one card at most.
const cachedCard = memoized(serverCard);
const cachedComparisonForms = memoized(comparisonForms);

const STATUS_TEXT = { size: 13, weight: 600, fill: "muted" };
const PAXOS_BANDS = [["proposer"], ["acceptor", "peer"], ["learner"]];

function layoutInput(
  { servers, clients, firstServers, faults }: Picture,
  options: SceneOptions,
): LayoutInput {
  const { width, height, reserve, present } = options;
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
    reserve,
    present,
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

export function buildScene(picture: Picture, options: SceneOptions): Scene | null {
  const layout =
    picture.servers.length > 0 ? layOut(layoutInput(picture, options), options.sites) : null;
  if (!layout) return null;
  const partition = partitionOf(layout, picture);
  const tally = options.asking ? null : tallyOf(picture, options.selection);
  const scene: Scene = {
    layout,
    hosts: [...cardItems(layout, picture, options), ...clientItems(layout, picture)],
    notes: statusItems(layout, picture, options),
    links: linksOf(layout, picture, partition),
    partition,
    sites: null,
    tally,
    comparison: options.asking ? null : comparisonOf(picture, tally),
  };
  addNotes(scene, picture, options.sites);
  return options.overlay?.refine(scene, picture) ?? scene;
}

/** Truncated entries stay on a card until its log is empty or ends in another epoch. */
function withTruncated(server: ServerFrame, removed: readonly LogEntry[] = []): ServerFrame {
  const [first] = removed;
  const last = server.log.at(-1);
  if (!first || last?.zxid.epoch !== first.zxid.epoch) return server;
  // Only the first one, so that the remaining log stays in view.
  return { ...server, log: [...server.log, first] };
}

function cardItems(
  layout: Layout,
  picture: Picture,
  { path, truncated, overlay }: SceneOptions,
): Item[] {
  const servers = picture.servers.map((server) =>
    withTruncated(server, truncated?.get(server.sid)),
  );
  const style = { size: layout.cardSize, present: layout.present };
  const tails = alignedLogs(servers, logColumns(servers, style));
  const cardOf = (server: ServerFrame, slot: Box): Piece => {
    const flags = serverFlags(server, picture);
    const { sid, paxos } = server;
    // New entries often replace the truncated ones in the same step.
    const [removed, ...more] = truncated?.get(sid) ?? [];
    const { mark, servers: changed } = picture.frame;
    if (removed && mark === "truncated" && changed.some((one) => one.sid === sid)) {
      const zxid = formatZxid(removed.zxid) + (more.length > 0 ? ` +${more.length}` : "");
      const text = t("stage.flag.truncated", { zxid });
      flags.unshift({ topic: "tile.truncated", text, tone: "neutral", icon: "scissors" });
    }
    if (paxos) return paxosCard({ ...server, paxos }, servers, flags, style.size, slot.height);
    const field = picture.voteSwitches.get(sid)?.field;
    const content = {
      server,
      flags,
      tail: tails.get(sid) ?? { slots: [], lagging: false },
      decisive: isVoteField(field) ? field : null,
      read: path === null ? null : { ...picture.data.read(server, path), path },
    };
    return (overlay?.card ?? cachedCard)(content, style);
  };
  return servers.flatMap((server): Item[] => {
    const host = serverHost(server.sid);
    const slot = layout.servers.get(host)?.box;
    if (!slot) return [];
    const card = cardOf(server, slot);
    const box = moved(card.box, slot);
    const selects = { kind: "server", sid: server.sid } as const;
    return [
      {
        key: host,
        host,
        selects,
        origin: slot,
        marks: card.marks,
        box,
        boxes: [withOverhang(box)],
      },
    ];
  });
}

function clientItems(layout: Layout, picture: Picture): Item[] {
  const { clients } = picture;
  return clients.flatMap((client): Item[] => {
    const { host } = client;
    const origin = layout.clients.get(host)?.anchor;
    if (!origin) return [];
    const figure = clientFigure(client, clients, faultFlags(host, picture), layout.clientSize);
    const boxes = figure.boxes.map((box) => moved(box, origin));
    const selects = { kind: "client", host } as const;
    return [{ key: host, host, selects, origin, marks: figure.marks, boxes, box: union(boxes) }];
  });
}

/** The last committed transaction, or whether Paxos has chosen a value. */
export function progressText({ ensemble }: Picture, zxidWidth = Infinity): string {
  if (ensemble?.phase === "chosen") return t("stage.paxos.chosen");
  const zxid = ensemble?.last_committed;
  return zxid
    ? t("stage.committed", { zxid: fitZxid(formatZxid(zxid), zxidWidth, STATUS_TEXT) })
    : "";
}

function statusItems({ status }: Layout, picture: Picture, { bugs }: SceneOptions): Item[] {
  const fill = picture.faults?.quorum === false && !hasWrongQuorum(bugs) ? "danger" : "muted";
  const [long = "", ...shorter] = statusForms(picture, bugs);
  const short = textWidth(long, STATUS_TEXT) > status.width;
  const style = { ...STATUS_TEXT, size: short ? 12 : 13, fill };
  const fitting = shorter.find((form) => textWidth(form, style) <= status.width) ?? shorter.at(-1);
  const lines = [
    label(short ? (fitting ?? long) : long, status.width, 10, style, "end"),
    label(
      progressText(picture, status.width - 72),
      status.width,
      28,
      { ...style, fill: "muted" },
      "end",
    ),
  ];
  const marks = [
    { ...explained("status", 0, 0, sized(status.width, status.height, lines)), spoiler: true },
  ];
  const width = Math.max(...lines.map((line) => textWidth(line.text, line)));
  const height = lines[1]?.text ? status.height : status.height / 2;
  const box = { x: status.x + status.width - width, y: status.y, width, height };
  return [{ key: "status", origin: status, marks, box, boxes: [status] }];
}

/** Positions along a link, from the middle outwards, and then beside it. */
const LABEL_SHARES = [0.5, 0.44, 0.56, 0.38, 0.62, 0.32, 0.68, 0.26, 0.74, 0.2, 0.8];
const LABEL_OFFSETS = [0, 18, -18];
/** How much hidden link length a larger form of each panel is worth. */
const TALLY_PENALTY = 110;
const COMPARISON_PENALTY = 260;

function addNotes(scene: Scene, picture: Picture, sites?: SiteSupport): void {
  const { layout, partition, tally, comparison } = scene;
  // Notes avoid whole slots, so that they stay in place when a card grows.
  const taken = [
    ...layout.reserved,
    ...[...layout.servers.values()].map(({ box }) => withOverhang(box)),
    ...[...layout.clients.values()].map(({ box }) => box),
  ];
  const add = (
    key: string,
    placed: Placed | null,
    topic?: string,
    selects?: Item["selects"],
  ): void => {
    if (!placed) return;
    const { piece, box } = placed;
    const marks = topic ? [explained(topic, 0, 0, piece)] : piece.marks;
    scene.notes.push({ key, origin: box, marks, box, boxes: [box], ...(selects && { selects }) });
    taken.push(box);
  };

  if (sites && layout.regions.length > 0) {
    scene.sites = sites.draw(layout, picture, taken, partition?.boxes ?? []);
    scene.notes.push(...scene.sites.notes);
    taken.push(...scene.sites.notes.map(({ box }) => box));
  }
  if (partition) {
    const names = partition.sides.map((side) =>
      side.map((host) => called(host, picture.servers)).join(" "),
    );
    const word = t("stage.partition");
    const left = timeLeft(picture, picture.cuts);
    const forms = [`${word} ${names.join(" | ")}`, word]
      .map((text) => withTimeLeft(text, left))
      .concat(left ?? [])
      .map((text) => flag(text, "fault"));
    const points = partition.boxes.map(centerOf).sort((a, b) => a.y - b.y);
    // The sides need naming only if the boundary does not make them obvious.
    const placed = placeLabel(
      layout,
      forms.slice(partition.boundaries.length > 1 ? 0 : 1),
      points,
      taken,
    );
    add("partition", placed, "partition", { kind: "partition" });
  }
  for (const link of scene.links) {
    linkLabels(link, picture).forEach(({ topic, forms }, index) => {
      const points = LABEL_OFFSETS.flatMap((offset) =>
        LABEL_SHARES.map((share) => pointBeside(link.track, share, offset)),
      );
      const selects = { kind: "way", a: link.a, b: link.b } as const;
      // Links that only carry a message do not count, so that labels stay in place.
      const working = linksOf(layout, { ...picture, flights: [] }, partition)
        .filter(({ name, blocked }) => name !== link.name && blocked.includes(false))
        .flatMap(({ track }) => segmentsOf(track.points));
      const placed =
        placeLabel(layout, forms, points, taken, working) ??
        placeLabel(layout, forms, points, taken);
      add(`${link.name} ${index}`, placed, topic, selects);
    });
  }

  const segments = tally || comparison ? expectedLinks(layout, picture, tally) : [];
  const place = (
    forms: Piece[],
    penalty: number,
    keepFree: Box[] = [],
    near?: Box,
  ): Placed | null =>
    placePanel(
      layout,
      forms,
      [...taken, ...keepFree, ...(partition?.boxes ?? [])],
      segments,
      penalty,
      near,
    ) ?? placePanel(layout, forms, [...taken, ...keepFree], segments, penalty, near);
  const electing =
    comparison !== null || (tally?.progress.of === "votes" && !picture.servers[0]?.paxos);
  const keepFree = electing && layout.comparison ? [layout.comparison] : [];
  if (tally) {
    const forms = tallyForms(tally, picture.servers);
    const card = layout.servers.get(serverHost(tally.sid))?.box;
    // In a small ring, the tally stays in one place, unless its pointer would be hidden there.
    const fixed = picture.servers.length > 3 ? null : place(forms, TALLY_PENALTY, keepFree);
    const others = [...layout.servers.values()].flatMap(({ box }) => (box === card ? [] : box));
    const stays =
      fixed &&
      card &&
      [...others, ...keepFree].every(
        (box) => lengthInside(centerOf(fixed.box), centerOf(card), box) === 0,
      );
    add("tally", stays ? fixed : place(forms, TALLY_PENALTY, keepFree, card));
  }
  if (comparison) {
    // The last form lacks the names of its rows, so it is used only if no other fits.
    const forms = cachedComparisonForms(comparison).slice(picture.servers.length > 5 ? 1 : 0);
    add("comparison", place(forms.slice(0, -1), COMPARISON_PENALTY) ?? place(forms.slice(-1), 0));
  }
}

/** The links that will carry messages while a quorum is counted. Panels avoid them. */
function expectedLinks(layout: Layout, picture: Picture, tally: Tally | null): Segment[] {
  const running = picture.servers.filter(({ up }) => up).map(({ sid }) => serverHost(sid));
  const senders = tally && tally.progress.of !== "votes" ? [serverHost(tally.sid)] : running;
  const pairs = [
    ...senders.flatMap((from) =>
      running.filter((to) => senders.length === 1 || from < to).map((to) => ({ from, to })),
    ),
    ...(picture.ensemble?.links ?? []),
    ...picture.clients.map(({ host, server }) => ({ from: host, to: serverHost(server ?? 0) })),
  ];
  return pairs.flatMap(({ from, to }) => segmentsOf(trackBetween(layout, from, to)?.points ?? []));
}
