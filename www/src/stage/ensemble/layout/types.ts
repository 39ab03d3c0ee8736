// What a layout is made from, and what it consists of.
import type { Host } from "../../../engine/types";
import type { Box, Size } from "../../pieces/marks";
import type { Cell } from "./cell";
import type { Metrics } from "./sizes";

/** The ring shows the network, and the line-up compares the state of the servers. */
export const ARRANGEMENTS = ["ring", "line-up"] as const;
export type Arrangement = (typeof ARRANGEMENTS)[number];

/** The line-up is for a small ensemble, because all of its links share the room above it. */
export const LINE_UP_MAX = 5;

/** The widths to keep free at the top left, the top right and the bottom left. */
export type Corners = readonly [number, number, number?];

export type PaxosRole = "proposer" | "acceptor" | "learner" | "peer";

/** A host's place in the order of the picture. */
export type Seat = {
  host: Host;
  isClient: boolean;
  /** The side of the partition, or 0 without one. Null for a client that is not cut off. */
  side: number | null;
  /** The index of a server's site. */
  site: number | null;
  /** The server that a client stands near. */
  home: Host | null;
  /** Whether the cell has a column, if the run has any. */
  hasColumn: boolean;
  paxosRole?: PaxosRole | undefined;
};

export type LayoutInput = Size & {
  arrangement: Arrangement;
  /** From left to right. */
  seats: readonly Seat[];
  /** The seats at other times of the run. The sizes suit them too, so that they need not change. */
  otherSeats: readonly (readonly Seat[])[];
  /** True if a server has two labels at most. Its island then needs little room. */
  isCalm?: boolean;
  /** What the servers' columns hold. */
  column: "log" | "acceptor" | null;
  /** Whether a server may show its vote as a card, which stands above its log. */
  hasVoteCards?: boolean;
  /** The lines of counts under an ensemble that is not partitioned. */
  countLines: number;
  corners: Corners;
  present: boolean;
  /** The space for color buttons at the first clients, as many as the stage's width allows. */
  buttons?: Size | undefined;
  /** The clients that stay if the stage is too small for all. Without it, all stay. */
  keptClients?: readonly Host[] | undefined;
};

/** An island or a site. `caption` is its slot for text. */
export type Frame = { box: Box; caption: Box; hosts: Host[]; index: number };

/** Without a partition, all servers are on one island, whose outline is not drawn. */
export type Placement = {
  servers: ReadonlyMap<Host, Cell>;
  clients: ReadonlyMap<Host, Cell>;
  islands: Frame[];
  sites: Frame[];
  /** How far the widest arc of a line-up leads from the centers of the pieces. */
  arcRoom: number;
  /** In Paxos, the two slots that name the outlined majorities. */
  titles?: Box[] | undefined;
};

/** For a portrait screen, `rows` is the turned line-up, and `paxos-turned` the turned `paxos`. */
export type Shape = Arrangement | "rows" | "paxos" | "paxos-turned";

/** All coordinates are in layout units: the input size divided by `zoom`. */
export type Layout = Size &
  Placement & {
    zoom: number;
    shape: Shape;
    metrics: Metrics;
    /** The strip along the bottom for the key and the status, if there is room for it. */
    key: Box | null;
    /** The areas that nothing else may cover. */
    reserved: Box[];
  };

/** The choices that a shape is drawn with. */
export type Plan = {
  seats: readonly Seat[];
  metrics: Metrics;
  column: LayoutInput["column"];
  hasVoteCards: boolean;
  /** The lines for notes, and the number of log entries that are stacked. */
  lines: number;
  logRows: number;
  /** Whether the arcs of a line-up get room before the pieces do. */
  hasHighArcs?: boolean;
  countLines: number;
  buttons: ReadonlyMap<Host, Size>;
  /** The widths to keep free at the top left and the top right. */
  corners: readonly [number, number];
};

/** Places the hosts around the origin. The two shares of spare room go from 0 to 1. */
export type Arrange = (plan: Plan, spare: { x: number; y: number }) => Placement;
